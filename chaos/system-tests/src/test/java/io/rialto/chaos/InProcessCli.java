package io.rialto.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.admin.certificates.CertsVerb;
import io.rialto.admin.cluster.cli.ClusterVerb;
import io.rialto.client.cli.TradingCommands;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Properties;
import picocli.CommandLine;

/**
 * Runs subcommands in this JVM, on the cluster and the logins of a checkout: {@code ./rialto} costs
 * a JVM start each time. Paths must be absolute. One at a time, since it sets system properties.
 */
final class InProcessCli {
  private final String root;

  InProcessCli(LinkedCheckout checkout) {
    root = checkout.path("").getParent().toString();
  }

  LinkedCheckout.Ended run(String... arguments) {
    StringWriter said = new StringWriter();
    PrintWriter out = new PrintWriter(said, true);
    CommandLine line = new CommandLine(CommandLine.Model.CommandSpec.create().name("rialto"));
    line.addSubcommand(new ClusterVerb()).addSubcommand(new CertsVerb());
    TradingCommands.all().forEach(line::addSubcommand);
    line.setCaseInsensitiveEnumValuesAllowed(true).setOut(out).setErr(out);

    Properties before = (Properties) System.getProperties().clone();
    System.setProperty("rialto.root", root);
    System.setProperty("rialto.home", root);
    try {
      return new LinkedCheckout.Ended(line.execute(arguments), said.toString());
    } finally {
      System.setProperties(before);
    }
  }

  /** What it prints; fails unless it ends well. */
  String ok(String... arguments) {
    LinkedCheckout.Ended ended = run(arguments);
    assertThat(ended.exitCode()).as(ended.words()).isZero();
    return ended.words();
  }
}
