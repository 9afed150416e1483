package io.rialto.client.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rialto.client.sdk.CallResult;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.trading.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** {@code class list}. It prints nothing until it has all students. */
@Command(
    name = "list",
    description =
        "Lists the students by name, with their results and trades. The results are"
            + " those of the final ranking once it is stored. Ranks are those among all"
            + " accounts, also for one group. A reset erases the count of trades, so save the"
            + " list before it.")
@ReadOnly
final class ClassListVerb extends CallVerb {
  private static final List<String> HEADINGS =
      List.of(
          "name",
          "number",
          "group",
          "login",
          "notes",
          "value",
          "return %",
          "rank",
          "trades",
          "stocks",
          "last trade");
  private static final int TEXT_COLUMNS = 5;

  @Option(names = "--group", paramLabel = "GROUP", description = "Only this group's students.")
  private String group;

  @Option(names = "--csv", description = "Print CSV for a gradebook, in UTF-8.")
  private boolean csv;

  @Mixin private FreshPrices prices;

  @Override
  int run(RialtoClient client) {
    require(!(csv && json), "--csv and --json exclude each other");
    String wanted = filter("--group", group);
    ClassList all;
    try {
      all = ClassList.read(client, () -> prices.await(this, client, ""));
    } catch (CallFailedException failure) {
      return fail(failure.reply());
    }
    ClassList list = wanted.isEmpty() ? all : all.inGroup(wanted);
    if (list.rows().isEmpty() && !wanted.isEmpty()) {
      complain("no student is in that group; class list shows each student's group");
      return ExitCodes.USAGE;
    }
    if (csv) {
      // The locale's encoding may lack the names' letters.
      System.out.writeBytes(GradebookCsv.of(list).getBytes(UTF_8));
    }
    if (!json) {
      ValueText.doubts(list.ranking()).forEach(this::warn);
    }
    return show(
        new CallResult<>(Reply.getDefaultInstance(), Optional.of(list)),
        (object, body) -> object.setAll(ClassJson.of(body)),
        body -> csv ? List.of() : lines(body));
  }

  private static List<String> lines(ClassList list) {
    List<String> lines = new ArrayList<>();
    lines.add(
        (list.isFinal() ? "final" : "current")
            + " results at "
            + Moments.dateTime(list.ranking().getTimeMillis()));
    lines.addAll(
        CallText.figures(
            HEADINGS, list.rows().stream().map(ClassListVerb::cells).toList(), TEXT_COLUMNS));
    return lines;
  }

  private static List<String> cells(ClassList.Row row) {
    JsonNode student = ClassJson.of(row);
    String missing = row.ranked().isPresent() ? "unknown" : "-";
    long lastMillis = row.activity().getLastTradeMillis();
    return List.of(
        student.get("name").asString(),
        student.get("number").asString(),
        student.get("group").asString(),
        student.get("user").asString(),
        notes(row),
        student.get("value").asString(missing),
        student.get("returnPercent").asString(missing),
        student.get("rank").asString(missing),
        student.get("trades").asString("unknown"),
        student.get("stocks").asString(),
        lastMillis == 0 ? "" : Moments.dateTime(lastMillis));
  }

  private static String notes(ClassList.Row row) {
    List<String> notes = new ArrayList<>();
    if (row.student().getIsDisabled()) {
      notes.add("disabled");
    }
    if (!row.student().getHasPassword()) {
      notes.add("not logged in");
    }
    if (row.activity().hasTrades() && row.activity().getTrades() == 0) {
      notes.add("no trades");
    }
    if (row.ranked().isEmpty()) {
      notes.add("not ranked");
    }
    return String.join(", ", notes);
  }
}
