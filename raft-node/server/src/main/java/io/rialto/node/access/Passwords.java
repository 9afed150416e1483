package io.rialto.node.access;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Passwords as the state keeps them, and the codes with which they are set. Thread-safe. */
public final class Passwords {
  /**
   * The shortest password.
   *
   * @see "Limits: Values"
   */
  private static final int PASSWORD_LENGTH_MIN = 8;

  /**
   * The longest password.
   *
   * @see "Limits: Values"
   */
  private static final int PASSWORD_LENGTH_MAX = 1_024;

  private static final int SALT_BYTES = 16;
  private static final int CODE_LENGTH = 12;
  private static final int CARD_CODE_LENGTH = 16;
  private static final String CODE_LETTERS = "ABCDEFGHJKLMNPQRSTUVWXYZ23456789";
  private static final String FORM =
      "$argon2id$v=19$m=" + PasswordThread.KILOBYTES + ",t=" + PasswordThread.ROUNDS + ",p=1$";

  private final Hashing hashing;
  private final SecureRandom random = new SecureRandom();
  private final Set<String> common = common();

  public Passwords(Hashing hashing) {
    this.hashing = hashing;
  }

  private static Set<String> common() {
    try (BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(
                Passwords.class.getResourceAsStream("common-passwords.txt"),
                StandardCharsets.UTF_8))) {
      return lines.lines().filter(line -> !line.startsWith("#")).collect(Collectors.toSet());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** What is wrong with a new password. */
  public Optional<String> fault(String password) {
    int length = password.codePointCount(0, password.length());
    if (length < PASSWORD_LENGTH_MIN || length > PASSWORD_LENGTH_MAX) {
      return Optional.of(
          "a password has "
              + PASSWORD_LENGTH_MIN
              + " to "
              + PASSWORD_LENGTH_MAX
              + " characters, not "
              + length);
    }
    return common.contains(password)
        ? Optional.of("that password is among the 3,000 commonest")
        : Optional.empty();
  }

  /** What the state keeps of a new password. */
  public CompletableFuture<String> hash(String password) {
    byte[] salt = salt();
    return hashing.hash(password, salt).thenApply(hash -> FORM + text(salt) + "$" + text(hash));
  }

  private byte[] salt() {
    byte[] salt = new byte[SALT_BYTES];
    random.nextBytes(salt);
    return salt;
  }

  /**
   * Whether this is the password of which the state keeps something.
   *
   * @param kept empty if there is none: false, after the usual time
   */
  public CompletableFuture<Boolean> matches(String password, String kept) {
    if (password.length() > 2 * PASSWORD_LENGTH_MAX) {
      return matches("", "");
    }
    if (kept.isEmpty()) {
      return hashing.hash(password, salt()).thenApply(hash -> false);
    }
    if (!kept.startsWith(FORM)) {
      throw new IllegalStateException("a password was hashed in another way than " + FORM);
    }
    int border = kept.indexOf('$', FORM.length());
    byte[] salt = Base64.getDecoder().decode(kept.substring(FORM.length(), border));
    byte[] expected = Base64.getDecoder().decode(kept.substring(border + 1));
    return hashing.hash(password, salt).thenApply(hash -> MessageDigest.isEqual(hash, expected));
  }

  private static String text(byte[] bytes) {
    return Base64.getEncoder().withoutPadding().encodeToString(bytes);
  }

  /** To be typed by people: 60 bits, in letters and digits that nobody takes for one another. */
  public String newCode() {
    return newCode(CODE_LENGTH);
  }

  /** The same with 80 bits, since a card lasts for days. */
  public String newCardCode() {
    return newCode(CARD_CODE_LENGTH);
  }

  private String newCode(int length) {
    StringBuilder code = new StringBuilder();
    for (int place = 0; place < length; place++) {
      code.append(place > 0 && place % 4 == 0 ? "-" : "");
      code.append(CODE_LETTERS.charAt(random.nextInt(CODE_LETTERS.length())));
    }
    return code.toString();
  }

  /** What the state keeps of a code, which may be typed in any case, with blanks or hyphens. */
  public static String hashOfCode(String code) {
    String letters = code.replaceAll("[\\s-]", "").toUpperCase(Locale.ROOT);
    return Token.sha256(letters.getBytes(StandardCharsets.UTF_8));
  }
}
