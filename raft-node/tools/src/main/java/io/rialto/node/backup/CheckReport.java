package io.rialto.node.backup;

import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** What {@code backup --verify} prints. */
final class CheckReport {

  private CheckReport() {}

  static void text(FolderCheck check, PrintWriter out) {
    check.findings().forEach(finding -> out.println("damage: " + finding));
    check.known().forEach(known -> out.println("known damage: " + known));
    Inventory inventory = check.inventory();
    if (check.restorable().isEmpty()) {
      out.println("restorable: nothing");
    }
    check.restorable().list().forEach(one -> out.println("restorable: " + inventory.describe(one)));
    check.lost().list().forEach(one -> out.println("not restorable: " + inventory.describe(one)));
    int backups = inventory.backups().size();
    if (check.findings().isEmpty()) {
      out.println(backups + (backups == 1 ? " backup" : " backups") + " verified");
    } else if (check.findings().stream().allMatch(finding -> finding.contains("archive object"))) {
      out.println(
          "No backup holds archived events. Put the objects back from a copy of the store; if the"
              + " archive has been moved, take a new backup.");
    } else if (backups > 0) {
      out.println(
          "The next backup into this folder fetches again what the nodes still have. Files can also"
              + " be put back from a copy of the folder.");
    }
  }

  static void json(FolderCheck check, PrintWriter out) {
    out.printf(
        Locale.ROOT,
        "{\"backups\":%d,\"restorable\":%s,\"lost\":%s,\"damage\":%s,\"knownDamage\":%s}%n",
        check.inventory().backups().size(),
        check.restorable().json(),
        check.lost().json(),
        array(check.findings()),
        array(check.known()));
  }

  private static String array(List<String> texts) {
    return texts.stream().map(CheckReport::quoted).collect(Collectors.joining(",", "[", "]"));
  }

  private static String quoted(String text) {
    return text.chars()
        .mapToObj(
            c ->
                c < ' ' || c > '~' || c == '"' || c == '\\'
                    ? String.format(Locale.ROOT, "\\u%04x", c)
                    : Character.toString(c))
        .collect(Collectors.joining("", "\"", "\""));
  }
}
