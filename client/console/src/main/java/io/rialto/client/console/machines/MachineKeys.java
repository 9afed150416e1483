package io.rialto.client.console.machines;

import io.rialto.client.console.ops.ConsoleLimits;
import io.rialto.files.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Invitations, which are good for ten minutes and a few machines, and the keys that come of them,
 * which are good for a year unless they are revoked. Both are signed with a secret that all
 * consoles of a cluster share, so none keeps a list, and a machine that one has let in is known to
 * the others. Thread-safe.
 */
public final class MachineKeys {

  private static final Logger LOG = LoggerFactory.getLogger(MachineKeys.class);

  /** Stands between a key's id and its expiry. Keys without one last until they are revoked. */
  private static final char EXPIRY = '~';

  private static final int SECRET_BYTES = 32;
  private static final int ID_BYTES = 9;
  private static final String SIGNATURE = "HmacSHA256";
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final Base64.Encoder TEXT = Base64.getUrlEncoder().withoutPadding();

  private final SecretKeySpec secret;
  private final Path revoked;

  /** How many machines have come by an invitation. Guarded by this. */
  private final Map<String, Integer> uses = new HashMap<>();

  /**
   * @param revoked a file with a machine id on each line; it need not exist
   */
  MachineKeys(byte[] secret, Path revoked) {
    this.revoked = revoked;
    this.secret = new SecretKeySpec(secret, SIGNATURE);
  }

  /**
   * With the secret of a file, which is made if it is not there.
   *
   * @throws IOException if it can be neither read nor made
   */
  public static MachineKeys of(Path file) throws IOException {
    if (!Files.exists(file)) {
      DurableFiles.writePrivate(file, random(SECRET_BYTES) + "\n");
    }
    String secret = Files.readString(file).strip();
    if (secret.isEmpty()) {
      throw new IOException(
          file + " is empty: copy it from another console, or delete it and add the hosts again");
    }
    return new MachineKeys(secret.getBytes(StandardCharsets.US_ASCII), Path.of(file + ".revoked"));
  }

  private static String random(int bytes) {
    byte[] random = new byte[bytes];
    RANDOM.nextBytes(random);
    return TEXT.encodeToString(random);
  }

  private String signed(String purpose, String text) {
    return text + "." + signature(purpose, text);
  }

  /** Of an ASCII text. It is worthless for any other purpose, which is one word. */
  public String signature(String purpose, String text) {
    try {
      Mac mac = Mac.getInstance(SIGNATURE);
      mac.init(secret);
      byte[] signature = mac.doFinal((purpose + " " + text).getBytes(StandardCharsets.US_ASCII));
      return TEXT.encodeToString(signature);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JDK has no " + SIGNATURE, e);
    }
  }

  /** What was signed; empty if that was not here, or for something else. */
  private Optional<String> checked(String purpose, String shown) {
    String text = shown.substring(0, Math.max(0, shown.indexOf('.')));
    boolean isOurs =
        MessageDigest.isEqual(
            signed(purpose, text).getBytes(StandardCharsets.US_ASCII),
            shown.getBytes(StandardCharsets.UTF_8));
    return isOurs && !text.isEmpty() ? Optional.of(text) : Optional.empty();
  }

  /** What stands in a line that is pasted on a machine. */
  String invitation(long nowMillis) {
    return signed(
        "invitation", nowMillis + ConsoleLimits.INVITATION_MILLIS + "-" + random(ID_BYTES));
  }

  /** The key of one more machine; empty if the invitation does not count any more. */
  synchronized Optional<String> accept(String invitation, long nowMillis) {
    Optional<String> text = checked("invitation", invitation);
    boolean counts =
        text.isPresent()
            && Long.parseLong(text.get().substring(0, text.get().indexOf('-'))) >= nowMillis
            && uses.merge(invitation, 1, Integer::sum) <= ConsoleLimits.INVITED_MAX;
    long endMillis = nowMillis + TimeUnit.DAYS.toMillis(ConsoleLimits.MACHINE_KEY_DAYS);
    return counts
        ? Optional.of(signed("machine", random(ID_BYTES) + EXPIRY + endMillis))
        : Optional.empty();
  }

  /** The id of the machine that has this key; empty if it is none, expired or revoked. */
  Optional<String> machine(String key, long nowMillis) {
    return checked("machine", key)
        .flatMap(text -> unexpiredId(text, nowMillis))
        .filter(id -> !isRevoked(id));
  }

  private static Optional<String> unexpiredId(String text, long nowMillis) {
    int mark = text.indexOf(EXPIRY);
    if (mark < 0) {
      return Optional.of(text);
    }
    boolean hasExpired = Long.parseLong(text.substring(mark + 1)) < nowMillis;
    return hasExpired ? Optional.empty() : Optional.of(text.substring(0, mark));
  }

  /** A list that cannot be read may name any machine. */
  private boolean isRevoked(String id) {
    try {
      return !Files.notExists(revoked) && Files.readString(revoked).contains(id);
    } catch (IOException failure) {
      LOG.warn("host keys are refused: cannot read {}: {}", revoked, failure.toString());
      return true;
    }
  }
}
