package io.rialto.launcher;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.TextTable;
import picocli.CommandLine.Model.CommandSpec;

/** The top-level help: each subcommand with the first sentence of its own description. */
final class Overview {
  private static final int NAME_WIDTH = 22;
  private static final int SUMMARY_WIDTH = 96;

  private record Section(String heading, List<String> subcommands) {
    Section(String heading, String... subcommands) {
      this(heading, List.of(subcommands));
    }
  }

  private static final List<Section> SECTIONS =
      List.of(
          new Section("See it work", "demo", "prove", "chaos"),
          new Section(
              "Run a cluster", "cluster", "console", "backup", "restore", "archive", "inspect"),
          new Section(
              "Run a contest",
              "rules",
              "ranking",
              "halt",
              "resume",
              "halts",
              "split",
              "settle",
              "reset",
              "actions"),
          new Section(
              "Authentication and TLS",
              "access",
              "users",
              "invitations",
              "tiers",
              "keys",
              "login",
              "logout",
              "certs"),
          new Section(
              "Workloads and benchmarks", "replay", "generate", "bench", "experiments", "capacity"),
          new Section("Verification", "check", "simulate"),
          new Section("One process in the foreground", "node", "quote-proxy", "quote-simulator"),
          new Section("This installation", "train", "completion"));

  private Overview() {}

  static String of(CommandLine all) {
    Map<String, CommandLine> left = new LinkedHashMap<>(all.getSubcommands());
    List<String> sections = new ArrayList<>();
    for (Section section : SECTIONS) {
      List<CommandLine> members = section.subcommands().stream().map(left::remove).toList();
      sections.add(section.heading() + "\n" + table(members));
    }
    // What has no section is listed all the same.
    sections.add(2, "Trade\n" + table(List.copyOf(left.values())));
    return "Rialto, a replicated trading service.\n"
        + "Usage: ./rialto SUBCOMMAND [OPTIONS]   (each subcommand has --help)\n\n"
        + String.join("\n", sections)
        + "\nA custom state machine (cluster up --machine JAR) replaces the trading subcommands with"
        + " its own.\n";
  }

  private static TextTable table(List<CommandLine> subcommands) {
    TextTable table =
        TextTable.forColumns(
            Help.defaultColorScheme(Help.Ansi.OFF),
            new Column(NAME_WIDTH, 2, Column.Overflow.SPAN),
            new Column(SUMMARY_WIDTH, 1, Column.Overflow.WRAP));
    table.indentWrappedLines = 0;
    subcommands.forEach(subcommand -> addRows(table, "", subcommand.getCommandSpec()));
    return table;
  }

  private static void addRows(TextTable table, String parent, CommandSpec spec) {
    if (spec.usageMessage().hidden()) {
      return;
    }
    String name = parent + spec.name();
    if (spec.subcommands().isEmpty()) {
      String description = spec.usageMessage().description()[0];
      table.addRowValues(name, description.split("(?<=\\.) ", 2)[0]);
    }
    spec.subcommands().values().forEach(each -> addRows(table, name + " ", each.getCommandSpec()));
  }
}
