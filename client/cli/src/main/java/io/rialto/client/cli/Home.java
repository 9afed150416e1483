package io.rialto.client.cli;

import java.nio.file.Path;

/** Where a user's own files are that belong to no checkout. */
public final class Home {

  private Home() {}

  /**
   * A folder below the home directory, which may not be there yet. The system property {@code
   * rialto.home} overrides {@code HOME}.
   */
  public static Path folder() {
    String named = System.getProperty("rialto.home", System.getenv("HOME"));
    return Path.of(named == null ? System.getProperty("user.home") : named).resolve(".rialto");
  }
}
