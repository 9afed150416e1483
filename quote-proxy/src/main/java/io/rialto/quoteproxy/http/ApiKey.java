package io.rialto.quoteproxy.http;

import io.rialto.proto.shape.SavedText;
import io.rialto.quoteproxy.Limits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A provider's API key, from a file or the environment. It has no {@code toString}. Any thread. */
public final class ApiKey {
  private static final Logger LOG = LoggerFactory.getLogger(ApiKey.class);

  private final Optional<Path> file;
  private volatile String value;

  private ApiKey(Optional<Path> file, String value) {
    this.file = file;
    this.value = value;
  }

  /**
   * The key of an API: the first line of the file if one is named, else one of its variables.
   *
   * @throws IllegalArgumentException if it is needed and missing, or cannot be a key
   */
  public static ApiKey of(HttpApi api, Optional<Path> file, Map<String, String> environment) {
    List<String> variables = api.provider().keyVariables();
    Optional<String> found =
        file.map(ApiKey::read)
            .or(
                () ->
                    variables.stream()
                        .filter(name -> !environment.getOrDefault(name, "").isBlank())
                        .findFirst()
                        .map(name -> checked(environment.get(name), name)));
    if (found.isEmpty() && api.request().needsKey()) {
      throw new IllegalArgumentException(
          "--prices "
              + api.provider().word()
              + " needs an API key: set "
              + variables.get(0)
              + ", or give --prices-key-file");
    }
    if (found.isPresent() && !api.request().needsKey()) {
      throw new IllegalArgumentException(
          "there is an API key, but no {key} in --prices-url or --prices-header. Write {key} there,"
              + " and never the key itself");
    }
    return new ApiKey(file, found.orElse(""));
  }

  String value() {
    return value;
  }

  /** Reads the file again, and says whether it has another key now. */
  boolean reload() {
    try {
      String before = value;
      value = file.filter(Files::isRegularFile).map(ApiKey::read).orElse(before);
      return !value.equals(before);
    } catch (IllegalArgumentException unusable) {
      LOG.debug("the previous API key stays", unusable);
      return false;
    }
  }

  private static String read(Path file) {
    try {
      return checked(SavedText.firstLine(file).orElse(""), "the first line of --prices-key-file");
    } catch (IOException e) {
      // Somebody may have given the key itself instead of a file's name.
      String why = e.getMessage().replace(file + ": ", "").replace(file.toString(), "it");
      throw new IllegalArgumentException("--prices-key-file cannot be read: " + why);
    }
  }

  private static String checked(String text, String where) {
    String key = text.strip();
    if (key.length() > Limits.API_KEY_LENGTH_MAX || !key.matches("[!-~]+")) {
      throw new IllegalArgumentException(
          where
              + " is no API key: 1 to "
              + Limits.API_KEY_LENGTH_MAX
              + " printable ASCII characters without blanks");
    }
    return key;
  }
}
