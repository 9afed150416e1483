package io.rialto.node.raft.safety;

import io.rialto.node.recovery.RecoverMain;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;

/**
 * An episode: all nodes stop, and the voters start on restored directories. {@code cluster recover}
 * writes those, with the code that {@code restore} uses too. It keeps every deposit, so the
 * clients' history goes on.
 */
record Restore(WholeCluster cluster, Operator operator, Clients clients) {
  private static final Pattern CLUSTER_ID = Pattern.compile("cluster id (\\S+), ");

  /** Needs a cluster that serves, without faults and with no procedure in progress. */
  void run() throws IOException {
    Trace trace = cluster.testbed.trace;
    // A restore ends the sessions, and with them the means to learn an unknown outcome.
    long settled = clients.settle();
    List<WholeNode> voters = cluster.voters();
    WholeNode source = voters.get(0);
    trace.await(
        source + " has applied every deposit",
        () -> source.raft().filter(raft -> raft.monitor().appliedIndex() >= settled).isPresent());
    cluster.nodes.forEach(Host::kill);

    Path restored = Files.createTempDirectory(cluster.testbed.directory, "restored");
    cluster.id = recover(source, settled, restored);
    trace.add("the cluster is restored as " + cluster.id);
    cluster.testbed.invariants.beginIncarnation(settled);
    voters.forEach(voter -> voter.disk.replaceWith(restored.resolve(voter.name)));
    operator.startRestored(voters);
  }

  /** Returns the new cluster id. */
  private static String recover(WholeNode source, long index, Path to) throws IOException {
    StringWriter said = new StringWriter();
    PrintWriter out = new PrintWriter(said, true);
    int code =
        new CommandLine(new RecoverMain())
            .setOut(out)
            .setErr(out)
            .execute("--from=" + source.disk.directory(), "--at=" + index, "--to=" + to);
    Matcher id = CLUSTER_ID.matcher(said.toString());
    if (code != 0 || !id.find()) {
      throw new IOException("the recovery fails: " + said);
    }
    return id.group(1);
  }
}
