package io.rialto.client.cli;

import io.rialto.proto.shape.SavedText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Where a password comes from: never from an argument, which every process can see. */
public final class PasswordOptions {

  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description = "Read the password from the first line of FILE; - is standard input.")
  private Path file;

  /**
   * Asks on the terminal, without showing what is typed, if no file was named.
   *
   * @param isNew asks twice
   * @throws IOException with a message fit for users
   */
  String read(String prompt, boolean isNew) throws IOException {
    if (file != null && !OutputFile.isStandardOutput(file)) {
      return present(SavedText.firstLine(file));
    }
    if (file != null || !Terminal.isConversation() || !Terminal.isStandardOutput()) {
      return present(SavedText.firstLine(System.in));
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

  private static String present(Optional<String> line) throws IOException {
    return line.orElseThrow(() -> new IOException("there is no password to read"));
  }
}
