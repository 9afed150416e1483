package io.rialto.metrics;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/**
 * Which build a program is. Builds of different commits share a version number.
 *
 * @param version of the jar; null when run from classes
 * @param commit abbreviated, with {@code -dirty} if the checkout had changes; empty if it was not
 *     built in a Git checkout
 */
public record Build(String version, String commit) {

  /** Of the program that a class belongs to; Maven writes {@code commit.properties} beside it. */
  public static Build of(Class<?> type) {
    Properties git = new Properties();
    try (InputStream file = type.getResourceAsStream("commit.properties")) {
      if (file != null) {
        git.load(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new Build(type.getPackage().getImplementationVersion(), commitIn(git));
  }

  private static String commitIn(Properties git) {
    String commit = git.getProperty("git.commit.id.abbrev", "");
    return Boolean.parseBoolean(git.getProperty("git.dirty")) ? commit + "-dirty" : commit;
  }

  /** As {@code --version} prints it. */
  public String line() {
    return "rialto "
        + (version == null ? "(not packaged)" : version)
        + (commit.isEmpty() ? "" : " (" + commit + ")");
  }
}
