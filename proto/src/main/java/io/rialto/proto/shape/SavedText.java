package io.rialto.proto.shape;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.StreamTokenizer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Password files and option files as editors save them: with a byte order mark, in UTF-16, with any
 * line ends.
 */
public final class SavedText {

  private static final int FIRST_BYTES_MAX = 64 * 1024;

  private SavedText() {}

  /**
   * The first line of a file; empty if it has none.
   *
   * @throws IOException with a message that names the file
   */
  public static Optional<String> firstLine(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return firstLine(in);
    } catch (NoSuchFileException missing) {
      throw new IOException(file + ": no such file", missing);
    } catch (AccessDeniedException denied) {
      throw new IOException(file + ": permission denied", denied);
    } catch (IOException e) {
      throw new IOException(file + ": " + e.getMessage(), e);
    }
  }

  /** The first line of a stream, which need not end there and stays open. */
  public static Optional<String> firstLine(InputStream in) throws IOException {
    BufferedInputStream bytes = new BufferedInputStream(in);
    Charset charset = announced(bytes).orElse(Charset.defaultCharset());
    try {
      return Optional.ofNullable(reader(bytes, charset).readLine());
    } catch (CharacterCodingException undecodable) {
      throw new IOException("the text is not valid " + charset + ": save it so", undecodable);
    }
  }

  /**
   * A program's arguments, with each {@code @FILE} that picocli would misread replaced by its
   * options. All others are left to picocli, which also reports those that cannot be read.
   */
  public static String[] withOptionFiles(String... arguments) {
    List<String> all = new ArrayList<>();
    for (String argument : arguments) {
      all.addAll(optionsOf(argument).orElse(List.of(argument)));
    }
    return all.toArray(String[]::new);
  }

  private static Optional<List<String>> optionsOf(String argument) {
    if (!argument.startsWith("@") || argument.startsWith("@@")) {
      return Optional.empty();
    }
    try {
      Path file = Path.of(argument.substring(1));
      if (!Files.isRegularFile(file)) {
        return Optional.empty();
      }
      try (BufferedInputStream bytes = new BufferedInputStream(Files.newInputStream(file))) {
        Optional<Charset> charset = announced(bytes);
        return charset.isEmpty()
            ? Optional.empty()
            : Optional.of(words(reader(bytes, charset.get())));
      }
    } catch (IOException | InvalidPathException unreadable) {
      return Optional.empty();
    }
  }

  /** The words in the first 64 KB of what may be an option file; empty if it cannot be read. */
  public static Optional<List<String>> firstWords(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      BufferedInputStream bytes =
          new BufferedInputStream(new ByteArrayInputStream(in.readNBytes(FIRST_BYTES_MAX)));
      Charset charset = announced(bytes).orElse(UTF_8);
      return Optional.of(words(new BufferedReader(new InputStreamReader(bytes, charset))));
    } catch (IOException unreadable) {
      return Optional.empty();
    }
  }

  /** The syntax of picocli's argument files. */
  private static List<String> words(BufferedReader text) throws IOException {
    StreamTokenizer tokens = new StreamTokenizer(text);
    tokens.resetSyntax();
    tokens.wordChars('!', 0xff);
    tokens.whitespaceChars(0, ' ');
    tokens.quoteChar('"');
    tokens.quoteChar('\'');
    tokens.commentChar('#');
    List<String> words = new ArrayList<>();
    while (tokens.nextToken() != StreamTokenizer.TT_EOF) {
      words.add(tokens.sval);
    }
    return words;
  }

  private static BufferedReader reader(InputStream bytes, Charset charset) {
    return new BufferedReader(new InputStreamReader(bytes, charset.newDecoder()));
  }

  /** The charset that the first bytes show. A byte order mark is not read as text. */
  private static Optional<Charset> announced(BufferedInputStream bytes) throws IOException {
    bytes.mark(3);
    int first = bytes.read();
    // Somebody at a terminal has typed all that there is.
    int second = first == '\n' ? '\n' : bytes.read();
    if (first == 0xef && second == 0xbb && bytes.read() == 0xbf) {
      return Optional.of(UTF_8);
    }
    bytes.reset();
    if ((first == 0xff && second == 0xfe) || (first == 0xfe && second == 0xff)) {
      return Optional.of(UTF_16);
    }
    if (first > 0 && second == 0) {
      return Optional.of(UTF_16LE);
    }
    return first == 0 && second > 0 ? Optional.of(UTF_16BE) : Optional.empty();
  }
}
