package io.rialto.node.main;

import io.rialto.files.StandardOutput;
import io.rialto.logging.Logging;
import io.rialto.metrics.LogRotation;
import io.rialto.net.NameLookups;
import io.rialto.node.Node;
import io.rialto.node.application.Application;
import io.rialto.node.lifecycle.NodeConfig;
import io.rialto.node.lifecycle.NodeHooks;
import io.rialto.node.lifecycle.StartChecks;
import io.rialto.node.lifecycle.StartException;
import io.rialto.node.options.NodeOptions;
import io.rialto.node.plugged.CustomApplication;
import io.rialto.node.process.ExitCode;
import io.rialto.node.process.FailStop;
import io.rialto.node.raft.ratis.DeserializationFilter;
import io.rialto.node.repair.ProcessRestart;
import io.rialto.node.repair.RepairOptions;
import io.rialto.node.store.StoreOptions;
import io.rialto.proto.shape.JarDigests;
import io.rialto.proto.shape.SavedText;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * One node in the foreground: serves until it is told to stop, or halts with one of {@link
 * ExitCode}.
 */
@Command(
    name = "node",
    mixinStandardHelpOptions = true,
    description = "Runs one node of a cluster in the foreground. SIGTERM stops it cleanly.",
    footer =
        """

        The node prints "rialto-node ID serving on HOST:PORT" when its client port is open, and \
        logs to standard error. For an example of three nodes, see docs/operating/install.md.

        Addresses: Clients and the other nodes connect to the addresses in --members, so the \
        other nodes must reach both of them. The client port also serves gRPC health and \
        reflection. Host names may contain letters, digits, hyphens and dots, but no underscore. \
        DNS results are cached for 5 seconds (networkaddress.cache.ttl), and HTTP proxy settings \
        are ignored. If nodes do not find each other, read their logs, which say where each \
        listens and why it cannot reach the others. Debian and Ubuntu map a host's own name to \
        127.0.1.1 in /etc/hosts; correct that, or pass --listen. A wildcard address belongs in \
        --listen, never in --members.

        A node that would listen beyond loopback without --tls or --open exits with code 2, at \
        every start and also after a recorded move. Without TLS, everybody who can connect can \
        act as a node. A cluster that listens beyond loopback without TLS therefore refuses to \
        enable authentication.

        An empty data directory: With --bootstrap or --rejoin, the node first asks the other \
        members what they hold, so --members must list all current voters. If every member \
        answers and none has data, they begin a new cluster. If the others have a leader that \
        commits an entry without this node, it joins them and catches up. It also joins the only \
        other voter, unless that voter's log has a membership change. Otherwise it waits, and its \
        log, /ready and cluster status say for what. A node with data ignores these options.

        Remove --bootstrap and --without after the first start, or nodes that have lost their \
        disks can begin an empty cluster. With --rejoin, create bootstrap.signal before or after \
        the start. The node deletes it when it takes part in a cluster or sees a member with \
        data, so you can safely create it again.

        A volume that is not mounted: With --bootstrap or --rejoin, the node rebuilds itself \
        below the mount point and acknowledges commands from there, so the volume then holds an \
        older copy. At the next start on that volume, one of three or more voters rebuilds itself \
        again, which counts towards --repairs-per-day. If the others have no leader for a minute, \
        it exits with code 36: start the voters that are down, or start this one on the files \
        below the mount point. Keep those files until the node is ready. One of two voters \
        catches up, but exits with code 36 and needs a rebuild if a third has tried to join \
        meanwhile. A single voter with --bootstrap has run a new, empty cluster, whose commands \
        the volume lacks; with --rejoin it has only waited.

        Health: /live fails only if Ratis has died. The node then normally halts; restart it if \
        it does not, or if the probe times out. If /ready fails, route clients elsewhere, because \
        a restart does not help. Its JSON gives the reasons, and gRPC health mirrors it. /ready \
        fails while the node:

          - is starting, stopping, bootstrapping, joining or installing a snapshot;
          - knows no leader, or leads but has applied no entry of its own term;
          - has not caught up with the leader since its start;
          - has completed neither an entry nor a custom rule for 5 seconds;
          - is below its vote floor, low on disk, or stuck in a custom rule.

        Disk space: Below the threshold of --disk-free-percent-min (disk: LOW), commands get \
        UNAVAILABLE, while reads, logins, changes to users and backups continue. They are \
        accepted again at 20 percent above the threshold. Below half of it, the state is \
        CRITICAL, and below an eighth, the node halts with code 37. Keep the data directory on \
        one file system, without links or mount points in it: another disk is not watched, a link \
        is not counted in rialto_data_bytes, and a rebuild moves it away. That file system must \
        allow exec, because RocksDB's library is loaded from it.

        If you start the node's jar without the launcher, set LANGUAGE=C. The node recognizes a \
        damaged or missing file by the C library's English message, and otherwise halts instead \
        of repairing it. The launcher also sets LC_ALL=C.UTF-8 if a path needs it, and uses \
        .rialto/tmp if /tmp is mounted noexec, unless you set -Djava.io.tmpdir.

        Exit codes: docs/reference/exit-codes.md.\
        """)
public final class NodeMain implements Callable<Integer> {
  private static final Logger LOG = LoggerFactory.getLogger(NodeMain.class);

  @Mixin private NodeOptions options;

  @Mixin private MachineOption machine;

  @Option(
      names = "--accept-incompatible",
      paramLabel = "DIGEST",
      description =
          "Let the jar with this SHA-256 take over at a halting entry although its schema is"
              + " incompatible with the one in force.")
  private String acceptedDigest;

  @Mixin private RepairOptions repairOptions;

  public static void main(String[] arguments) {
    StandardOutput output = StandardOutput.watch();
    NameLookups.keepShortly();
    Logging.startForServer();
    DeserializationFilter.install();
    LogRotation.start();
    ProcessRestart.allow();
    int status = execute(output, withoutVerb(arguments));
    if (status != ExitCode.OK.number()) {
      System.exit(status);
    }
  }

  private static int execute(StandardOutput output, String[] arguments) {
    CommandLine line =
        new CommandLine(new NodeMain()).setParameterExceptionHandler(NodeMain::refuseOptions);
    try {
      int status = line.execute(SavedText.withOptionFiles(arguments));
      // A node's work is to serve, and its exit code says why that has ended.
      boolean onlyPrints = line.isUsageHelpRequested() || line.isVersionHelpRequested();
      return onlyPrints ? output.exitCode(status, true) : status;
    } catch (IllegalArgumentException unreadable) {
      line.getErr().println(unreadable.getMessage());
      return ExitCode.USAGE.number();
    }
  }

  /** Without the long usage text, because supervisors show only the last lines of a log. */
  private static int refuseOptions(CommandLine.ParameterException wrong, String[] arguments) {
    wrong.getCommandLine().getErr().println(wrong.getMessage() + ". See `rialto node --help`");
    return ExitCode.USAGE.number();
  }

  /** The launcher passes its verb on. */
  private static String[] withoutVerb(String[] arguments) {
    boolean named = arguments.length > 0 && arguments[0].equals("node");
    return named
        ? List.of(arguments).subList(1, arguments.length).toArray(String[]::new)
        : arguments;
  }

  @Override
  public Integer call() throws InterruptedException {
    try {
      serve();
      return ExitCode.OK.number();
    } catch (StartException e) {
      return refuse(e);
    } catch (RuntimeException e) {
      return refuse(StartException.of(e));
    }
  }

  private Application application() {
    Application chosen = machine.application();
    return acceptedDigest != null && chosen instanceof CustomApplication custom
        ? custom.acceptingIncompatible(JarDigests.require(acceptedDigest))
        : chosen;
  }

  private void serve() throws StartException, InterruptedException {
    options.check();
    repairOptions.check();
    NodeConfig config = new NodeConfig(options, repairOptions, application(), NodeHooks.NONE);
    StartChecks.memoryShortage(
            StoreOptions.machineBytes(), Runtime.getRuntime().maxMemory(), config.storeOptions())
        .ifPresent(LOG::warn);
    Node node = Node.open(config, FailStop.process(), new ProcessRestart());
    CountDownLatch stopped = new CountDownLatch(1);
    AtomicBoolean hasStarted = new AtomicBoolean();
    Runnable stop =
        () -> {
          // The reason for a failed start must stay the last line.
          if (hasStarted.get()) {
            LOG.info("stopping: the process was told to exit, as by SIGTERM, SIGINT or SIGHUP");
          }
          node.stop();
          stopped.countDown();
        };
    try {
      Runtime.getRuntime().addShutdownHook(new Thread(stop, "stop"));
    } catch (IllegalStateException exiting) {
      LOG.info("stopped while starting: {}", exiting.getMessage());
      return;
    }
    node.start();
    hasStarted.set(true);
    stopped.await();
  }

  /** In a sentence, which is the last line: where it was thrown is for those who look for it. */
  private static int refuse(StartException failure) {
    ExitCode code = failure.code();
    LOG.debug("the start failed", failure.getCause());
    LOG.error("cannot start, exit code {} ({}): {}", code.number(), code, failure.getMessage());
    return code.number();
  }
}
