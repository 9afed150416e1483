import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Rewrites the packages' copy of the manual, in the folder that its argument names. A link to a
 * file that the copy lacks becomes its text and the file's path in the sources.
 */
final class UnlinkSources {
  /** The groups are the text, which may hold one level of brackets, and a relative path. */
  private static final Pattern LINK =
      Pattern.compile("\\[((?:[^\\[\\]]++|\\[[^\\[\\]]*+])*+)]\\(([^)#:\\s]+)(?:#[^)\\s]*)?\\)");

  private UnlinkSources() {}

  public static void main(String[] arguments) throws IOException {
    Path manual = Path.of(arguments[0]);
    List<Path> pages;
    try (Stream<Path> files = Files.walk(manual)) {
      pages = files.filter(file -> file.toString().endsWith(".md")).toList();
    }
    for (Path page : pages) {
      Matcher links = LINK.matcher(Files.readString(page));
      Files.writeString(
          page, links.replaceAll(link -> Matcher.quoteReplacement(shipped(manual, page, link))));
    }
  }

  private static String shipped(Path manual, Path page, MatchResult link) {
    Path target = page.resolveSibling(link.group(2)).normalize();
    if (Files.exists(target)) {
      return link.group();
    }
    String text = link.group(1);
    String path = "`" + manual.relativize(target) + "`";
    return text + " (" + (text.equals(path) ? "" : path + " ") + "in the sources)";
  }
}
