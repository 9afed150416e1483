package io.rialto.node.recovery;

import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.ops.Identity;
import io.rialto.node.raft.ratis.StoredReplica;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * Makes data directories for a new life of a cluster from the best one that is left. The new life
 * has another cluster id: a node of before, should its disk be found later, is no member of it.
 */
@Command(
    name = "recover",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "Makes data directories for all nodes of a cluster from the best that is left.",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:they are made",
      "1:no data is left, nothing is lost for good, or a directory cannot be read or written",
      "2:bad options"
    })
public final class RecoverMain implements Callable<Integer> {
  private static final int DONE = 0;
  private static final int FAILED = 1;
  private static final Pattern NUMBERED = Pattern.compile("(.*)-life-(\\d+)");

  @Spec private CommandSpec spec;

  @Option(
      names = "--from",
      paramLabel = "DIR",
      required = true,
      arity = "1..*",
      description = "The data directories that are left, of nodes that are stopped.")
  private List<Path> from;

  @Option(
      names = "--to",
      paramLabel = "DIR",
      required = true,
      description = "Where a directory for each node is made.")
  private Path to;

  @Option(
      names = "--cluster-id",
      paramLabel = "NAME",
      description = "The cluster's new id (default: the old one with -life-2, -life-3, …).")
  private String clusterId;

  public static void main(String[] arguments) {
    System.exit(new CommandLine(new RecoverMain()).execute(arguments));
  }

  @Override
  public Integer call() {
    PrintWriter out = spec.commandLine().getOut();
    List<SurvivingDisk> disks = from.stream().map(SurvivingDisk::look).toList();
    disks.forEach(disk -> out.println(disk.name() + ": " + disk.remark()));
    try {
      recover(disks, out);
      return DONE;
    } catch (IOException | IllegalStateException e) {
      spec.commandLine().getErr().println("recover: " + e.getMessage());
      return FAILED;
    } finally {
      out.flush();
    }
  }

  private void recover(List<SurvivingDisk> disks, PrintWriter out) throws IOException {
    List<SurvivingDisk> whole = disks.stream().filter(disk -> disk.replica().isPresent()).toList();
    SurvivingDisk best =
        whole.stream()
            .max(Comparator.comparing(disk -> disk.replica().get(), StoredReplica.BY_LAST_ENTRY))
            .orElseThrow(() -> new IllegalStateException("there is nothing to recover from"));
    Identity old = best.identity().get();
    StoredReplica replica = best.replica().get();
    Set<String> members = new TreeSet<>(replica.members());
    whole.forEach(disk -> members.add(disk.name()));
    requireOneCluster(whole);
    requireLoss(whole, members);
    if (Files.exists(to) && !isEmpty(to)) {
      throw new IllegalStateException(to + " is not empty");
    }
    String next = clusterId == null ? next(old.clusterId()) : clusterId;
    long life = new SecureRandom().nextLong(1, ClusterLife.ID_MAX);
    for (String member : members) {
      Path directory = Files.createDirectories(to.resolve(member));
      replica.copyTo(directory, next);
      new Identity(next, member, UUID.randomUUID(), life).write(directory);
    }
    out.println(
        "all nodes go on from "
            + best.name()
            + "'s data. What was acknowledged after its last entry was on the lost disks alone, and is"
            + " missing");
    out.println("cluster id " + next + ", data directories in " + to);
  }

  private static void requireOneCluster(List<SurvivingDisk> disks) {
    Set<String> clusters =
        disks.stream()
            .map(disk -> disk.identity().get().clusterId())
            .collect(Collectors.toCollection(TreeSet::new));
    if (clusters.size() > 1) {
      throw new IllegalStateException(
          "these are of several clusters: " + String.join(", ", clusters));
    }
  }

  /** A majority that is there needs no new life: its nodes know all that was acknowledged. */
  private static void requireLoss(List<SurvivingDisk> disks, Set<String> members) {
    if (disks.size() > members.size() / 2) {
      throw new IllegalStateException(
          "a majority is here ("
              + disks.stream().map(SurvivingDisk::name).sorted().collect(Collectors.joining(", "))
              + " of "
              + String.join(", ", members)
              + ") and holds all that was acknowledged: start it, and the others on empty directories"
              + " with --bootstrap");
    }
  }

  private static boolean isEmpty(Path directory) throws IOException {
    try (Stream<Path> inside = Files.list(directory)) {
      return inside.findAny().isEmpty();
    }
  }

  private static String next(String clusterId) {
    Matcher numbered = NUMBERED.matcher(clusterId);
    return numbered.matches()
        ? numbered.group(1) + "-life-" + (Long.parseLong(numbered.group(2)) + 1)
        : clusterId + "-life-2";
  }
}
