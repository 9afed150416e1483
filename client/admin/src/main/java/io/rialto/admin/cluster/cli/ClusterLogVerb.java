package io.rialto.admin.cluster.cli;

import io.rialto.admin.ExitCodes;
import io.rialto.admin.cluster.NodeChoice;
import io.rialto.admin.cluster.ProcessCluster;
import io.rialto.client.cli.IgnoresClusterVariables;
import io.rialto.client.cli.ReadOnly;
import io.rialto.client.cli.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code cluster log}. */
@Command(
    name = "log",
    description = "Prints the log output of a cluster process.",
    exitCodeList = {"0:printed", "1:no such process, or it has no log", "2:invalid options"})
@ReadOnly
@IgnoresClusterVariables
final class ClusterLogVerb extends ClusterSubcommand {

  private static final long LOOK_EVERY_MILLIS = 200;
  private static final int BUFFER_BYTES = 64 * 1024;

  @Spec private CommandSpec spec;

  @Parameters(
      paramLabel = "NODE",
      description = "A node (such as 1 or n1), leader, follower, quote-proxy or quote-simulator.")
  private String member;

  @Mixin private ClusterChoice choice;

  @Option(names = "--follow", description = "Keep printing new output until Ctrl-C.")
  private boolean follow;

  @Override
  public Integer call() throws InterruptedException {
    PrintWriter error = spec.commandLine().getErr();
    try {
      ProcessCluster cluster = choice.open(error);
      print(cluster.log(NodeChoice.resolve(member, cluster)));
      return ExitCodes.DONE;
    } catch (IOException e) {
      error.println("cluster log: " + Reason.of(e));
      return ExitCodes.FAILED;
    }
  }

  private void print(Path log) throws IOException, InterruptedException {
    PrintWriter out = spec.commandLine().getOut();
    byte[] buffer = new byte[BUFFER_BYTES];
    try (InputStream in = Files.newInputStream(log)) {
      while (!out.checkError() && !System.out.checkError()) {
        int read = in.read(buffer);
        if (read > 0) {
          out.write(new String(buffer, 0, read, StandardCharsets.UTF_8));
        } else if (follow) {
          TimeUnit.MILLISECONDS.sleep(LOOK_EVERY_MILLIS);
        } else {
          return;
        }
      }
    }
  }
}
