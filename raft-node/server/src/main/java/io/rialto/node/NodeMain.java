package io.rialto.node;

import io.rialto.files.StandardOutput;
import io.rialto.logging.Logging;
import io.rialto.metrics.LogRotation;
import io.rialto.net.NameLookups;
import io.rialto.node.hosting.HostedMachine;
import io.rialto.node.ops.ExitCode;
import io.rialto.node.ops.FailStop;
import io.rialto.node.ops.NodeOptions;
import io.rialto.node.plugged.MachineOption;
import io.rialto.node.plugged.Plugged;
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
    footer = {"", "Exit codes: docs/operating/exit-codes.md."})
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

  private HostedMachine hosted() {
    HostedMachine hosted = machine.blueprint();
    return acceptedDigest != null && hosted instanceof Plugged custom
        ? custom.acceptingIncompatible(JarDigests.require(acceptedDigest))
        : hosted;
  }

  private void serve() throws StartException, InterruptedException {
    options.check();
    repairOptions.check();
    NodeConfig config = new NodeConfig(options, repairOptions, hosted(), NodeHooks.NONE);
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
