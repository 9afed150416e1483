package io.rialto.client.browser;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The system's Chromium, driven by what {@code npm install} brings here. Where one is missing the
 * tests are skipped with a line; under {@code .ci/run} they fail.
 */
public final class Chromium implements AutoCloseable {

  /**
   * How long an assertion waits for the page. Playwright's default of five seconds is too short on
   * a busy host, where a console may take longer to reach its first node.
   */
  public static final double PATIENCE_MILLIS = 60_000;

  private static final String DRIVER = "node_modules/playwright-core";

  private final Playwright playwright;
  private final Browser browser;

  private Chromium(Path node, Path program) throws IOException {
    layOutDriver();
    PlaywrightAssertions.setDefaultAssertionTimeout(PATIENCE_MILLIS);
    Map<String, String> environment = Map.of("PLAYWRIGHT_NODEJS_PATH", node.toString());
    playwright = Playwright.create(new Playwright.CreateOptions().setEnv(environment));
    browser =
        playwright
            .chromium()
            .launch(
                new BrowserType.LaunchOptions()
                    .setExecutablePath(program)
                    // Emulating a GPU takes more CPU than drawing without one.
                    .setArgs(List.of("--no-sandbox", "--disable-gpu")));
  }

  /**
   * Playwright looks for its driver once in the life of a process: what it finds then has to stay
   * for all browsers that follow.
   */
  private static synchronized void layOutDriver() throws IOException {
    if (System.getProperty("playwright.cli.dir") == null) {
      Path driver = Files.createTempDirectory(Path.of("target"), "playwright-").toAbsolutePath();
      Path program = driver.resolve("package");
      Files.createSymbolicLink(program, console().resolve(DRIVER));
      driver.toFile().deleteOnExit();
      program.toFile().deleteOnExit();
      System.setProperty("playwright.cli.dir", driver.toString());
    }
  }

  public static Chromium start() throws IOException {
    Optional<Path> node = onPath("node");
    // The same engine without the browser's own user interface, which costs CPU for every page.
    Optional<Path> program = onPath("chromium-headless-shell").or(() -> onPath("chromium"));
    boolean isThere =
        node.isPresent()
            && program.isPresent()
            && Files.exists(console().resolve(DRIVER).resolve("cli.js"));
    require(isThere, "Chromium, Node, and npm install in client/console");
    return new Chromium(node.orElseThrow(), program.orElseThrow());
  }

  /** Node.js alone, for the page's tests that need no browser. It is required in the same way. */
  public static Path node() {
    Optional<Path> node = onPath("node");
    require(node.isPresent(), "Node");
    return node.orElseThrow();
  }

  private static void require(boolean isThere, String what) {
    if (!isThere && "true".equals(System.getenv("RIALTO_CI"))) {
      throw new AssertionError("CI installs " + what);
    }
    assumeTrue(isThere, "needs " + what);
  }

  /** Where {@code npm install} was run, from whichever module's folder a test is. */
  private static Path console() {
    Path root = Path.of("").toAbsolutePath();
    while (root.getParent() != null && !Files.exists(root.resolve("client/console"))) {
      root = root.getParent();
    }
    return root.resolve("client/console");
  }

  /** What axe-core finds wrong for people who see, hear or move differently; empty if nothing. */
  public static List<String> faults(Page page) throws IOException {
    page.evaluate(Files.readString(console().resolve("node_modules/axe-core/axe.min.js")));
    Object found =
        page.evaluate(
            "async () => (await axe.run()).violations.map(({ id, nodes }) =>"
                + " `${id}: ${nodes.map((node) => node.html).join(' ')}`)");
    return ((List<?>) found).stream().map(Object::toString).toList();
  }

  private static Optional<Path> onPath(String program) {
    return Stream.of(System.getenv("PATH").split(":"))
        .map(directory -> Path.of(directory).resolve(program))
        .filter(Files::isExecutable)
        .findFirst();
  }

  public Browser browser() {
    return browser;
  }

  @Override
  public void close() {
    playwright.close();
  }
}
