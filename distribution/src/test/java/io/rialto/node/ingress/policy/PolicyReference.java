package io.rialto.node.ingress.policy;

import io.rialto.node.ingress.call.Policy;
import io.rialto.reference.ConstantDoc;
import io.rialto.reference.GeneratedPage;
import io.rialto.reference.Quantity;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Renders the {@link PolicyTable} for the manual, from the package that can read it. */
public final class PolicyReference {
  /** What the methods in one row of the page have in common. */
  private record Shown(String service, String who, String request, String calls, String ofOne) {}

  private PolicyReference() {}

  /** The table of methods, and that of the values in its column "Who". */
  public static String markdown() {
    Map<Shown, List<String>> rows = new LinkedHashMap<>();
    PolicyTable.rows()
        .forEach(
            (fullName, policy) -> {
              String method = fullName.substring(fullName.lastIndexOf('.') + 1);
              rows.computeIfAbsent(shown(method, policy), _ -> new ArrayList<>())
                  .add("`" + method + "`");
            });
    StringBuilder table =
        new StringBuilder(
            GeneratedPage.head("Methods", "Who", "Request", "Calls at once", "Of one caller"));
    rows.forEach(
        (row, methods) ->
            table.append(
                GeneratedPage.row(
                    String.join(", ", methods),
                    row.who(),
                    row.request(),
                    row.calls(),
                    row.ofOne())));
    return table + "\n" + GeneratedPage.legend("Who", ConstantDoc.of(Policy.Audience.class));
  }

  private static Shown shown(String method, Policy policy) {
    return new Shown(
        method.substring(0, method.indexOf('/')),
        GeneratedPage.words(policy.audience().name()),
        Quantity.bytes(policy.requestBytesMax()),
        Quantity.count(policy.callsMax()),
        policy.callsPerCallerMax() == policy.callsMax()
            ? ""
            : Quantity.count(policy.callsPerCallerMax()));
  }
}
