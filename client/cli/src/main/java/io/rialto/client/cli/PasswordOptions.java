package io.rialto.client.cli;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** Where a password comes from: never from an argument, which every process can see. */
public final class PasswordOptions {

  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description = "Whose first line is the password; - is standard input.")
  private Path file;

  /**
   * Asks on the terminal, without showing what is typed, if no file was named.
   *
   * @param isNew asks twice
   * @throws IOException with a message fit for users
   */
  String read(String prompt, boolean isNew) throws IOException {
    if (file != null && !OutputFile.isStandardOutput(file)) {
      try (BufferedReader lines = Files.newBufferedReader(file, Charset.defaultCharset())) {
        return line(lines);
      }
    }
    if (file != null || !Terminal.isConversation() || !Terminal.isStandardOutput()) {
      return line(new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset())));
    }
    String typed = typed(prompt);
    if (isNew && !typed.equals(typed("Again"))) {
      throw new IOException("these are two different passwords");
    }
    return typed;
  }

  /** The password in a file, read as {@code --password-file} is. */
  public static String in(Path file) throws IOException {
    PasswordOptions named = new PasswordOptions();
    named.file = file;
    return named.read("Password", false);
  }

  private static String typed(String prompt) throws IOException {
    char[] typed = System.console().readPassword("%s: ", prompt);
    if (typed == null) {
      throw new IOException("no password was given");
    }
    return new String(typed);
  }

  private static String line(BufferedReader lines) throws IOException {
    String line = lines.readLine();
    if (line == null) {
      throw new IOException("there is no password to read");
    }
    return line;
  }
}
