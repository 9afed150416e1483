package io.rialto.reference;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.client.console.policy.RouteReference;
import io.rialto.node.ingress.policy.PolicyReference;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Renders the generated part of docs/reference/limits.md.
 *
 * <p>A Java constant is listed if its Javadoc has {@code @see "Limits: HEADING"}, which is a
 * standard tag and so needs no dependency and no option of the Javadoc tool. A constant of the
 * Python client is listed if its line ends with the comment {@code # Limits: Python client}.
 */
final class LimitsReference {
  private static final String MARK = "Limits: ";

  /** A product of numbers, the mark and a docstring. Reading them so needs no Python. */
  private static final Pattern PYTHON_LIMIT =
      Pattern.compile("(?m)^(\\w+) = ([0-9_.* ]+?) +# " + MARK + "(.+)\\R\"\"\"((?s:.+?))\"\"\"$");

  private static final String POLICY =
      """
      A node checks each gRPC call against its method's row: who may call it, how large a request may be, and how many calls
      may be in flight. For example, a node takes calls of `Trading/Execute` from the account's owner or an administrator.

      * The limits apply to each method on each node separately. An oversized request gets `INVALID_ARGUMENT`.
      * A caller is a user or, without a login, an address. Administrators have no limit per caller, and an empty cell means that
        only the total applies.
      * A method of `TradingCalls`, or of a custom state machine, counts as `Trading/Execute` or `Trading/Query`.
      * An API key can call only the `Trading` methods within its scope, `WhoAmI`, `Status` and the public methods.
      """;

  private static final String ROUTES =
      """
      The console checks each request against its path's row before it queues the request or reads its body. Three columns limit
      the concurrent requests of a row:

      * **In flight** is the limit for all callers together. With authentication disabled, everyone has every role and only this
        limit applies.
      * **Per caller** is the limit for a user whose token a node has confirmed, or for a monitored host with its machine key.
        Under `/api/`, a token is confirmed once a request with it has succeeded. Any other request counts under its IP address, or
        its /64 for IPv6, so visitors behind a NAT or an untrusted proxy count as one caller.
      * **Anonymous** is the limit for all those addresses together.

      A path without a row gets 404, and a body that is too large gets 413. A missing login, invitation or role gets 403, and a missing
      machine key 401. With too many requests in flight, the answer is 503, and a WebSocket is closed with code 1013. Under `/api/`,
      the body of a refusal is JSON.
      """;

  private record Limit(String heading, String name, Object value, String meaning) {}

  private LimitsReference() {}

  /** The sections in order, each with the paragraph that precedes its table, if any. */
  private static Map<String, String> sections() {
    Map<String, String> sections = new LinkedHashMap<>();
    sections.put("Values", "");
    sections.put("Orders and accounts", "");
    sections.put("Contests and classes", "");
    sections.put("Prices", "");
    sections.put("Sessions, request ids and logins", "");
    sections.put(
        "Custom state machines",
        """
        A command or query whose key, row or reply is too large is rejected. `timePassed` and `upgrade` have no request to reject, so an
        oversized key or row there halts the nodes: validate the parts of a key in the command that introduces them. Only the heap bounds
        how much those two methods change.
        """);
    sections.put("Nodes", "These limits apply to each node separately.\n");
    sections.put("Members, backups and the archive", "");
    sections.put("Console and HTTP API", "These limits apply to each console or gateway.\n");
    sections.put("Command-line tools", "");
    sections.put("Java SDK", "");
    sections.put("Python client", "");
    return sections;
  }

  static String markdown() throws IOException {
    List<Limit> limits = new ArrayList<>(ofJava());
    limits.addAll(ofPython());
    Map<String, String> sections = sections();
    assertThat(limits)
        .allSatisfy(limit -> assertThat(sections).containsKey(limit.heading()))
        .allSatisfy(limit -> assertThat(limit.meaning()).as(limit.name()).endsWith("."));

    StringBuilder page = new StringBuilder();
    sections.forEach(
        (heading, introduction) -> {
          page.append("## " + heading + "\n" + introduction + (introduction.isEmpty() ? "" : "\n"));
          page.append(GeneratedPage.head("Limit", "Value", "What it applies to"));
          limits.stream()
              .filter(limit -> limit.heading().equals(heading))
              .forEach(limit -> page.append(row(limit)));
          page.append("\n");
        });
    page.append("## Policy table\n" + POLICY + "\n" + PolicyReference.markdown());
    page.append("\n## Route policy\n" + ROUTES + "\n" + RouteReference.markdown());
    return page.toString();
  }

  private static String row(Limit limit) {
    return GeneratedPage.row(
        "`" + limit.name() + "`", Quantity.of(limit.name(), limit.value()), limit.meaning());
  }

  private static List<Limit> ofJava() throws IOException {
    List<Path> marked = new ArrayList<>();
    for (Path source : Checkout.mainSources()) {
      if (Files.readString(source).contains("@see \"" + MARK)) {
        marked.add(source);
      }
    }
    List<Limit> limits = new ArrayList<>();
    for (ConstantDoc constant : ConstantDoc.in(marked)) {
      constant.seeAlso().stream()
          .filter(text -> text.startsWith(MARK))
          .map(text -> text.substring(MARK.length()))
          .map(
              heading -> new Limit(heading, constant.name(), constant.value(), constant.markdown()))
          .forEach(limits::add);
    }
    return limits;
  }

  private static List<Limit> ofPython() throws IOException {
    String source = Files.readString(Checkout.ROOT.resolve("client/python/src/rialto/_limits.py"));
    List<Limit> limits =
        PYTHON_LIMIT
            .matcher(source)
            .results()
            .map(
                found ->
                    new Limit(
                        found.group(3),
                        found.group(1),
                        product(found.group(2)),
                        found.group(4).strip()))
            .toList();
    assertThat(source.lines().filter(line -> line.contains("  # " + MARK)))
        .as("a marked constant of _limits.py must be a product of numbers, with a docstring")
        .hasSameSizeAs(limits);
    return limits;
  }

  private static BigDecimal product(String expression) {
    return Arrays.stream(expression.replace("_", "").split("\\*"))
        .map(factor -> new BigDecimal(factor.strip()))
        .reduce(BigDecimal.ONE, BigDecimal::multiply);
  }
}
