package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.node.machine.rows.Table;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** The keys that storage format 10 adds to {@link Table#USERS}, behind those of {@link User}. */
final class UserKeys {
  private static final byte STUDENT = 3;
  private static final byte STUDENT_NUMBER = 4;
  private static final byte ROSTER_REVISION = 5;
  private static final byte LOGIN_LINK = 6;

  private UserKeys() {}

  static byte[] student(String user) {
    return new RowEncoder().byte1(STUDENT).rawText(user).toBytes();
  }

  /** Its row names the user who has the number. It is hashed, because tools print keys. */
  static byte[] studentNumber(String number) {
    try {
      byte[] hash =
          MessageDigest.getInstance("SHA-256").digest(number.getBytes(StandardCharsets.UTF_8));
      return new RowEncoder().byte1(STUDENT_NUMBER).raw(hash).toBytes();
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has SHA-256", e);
    }
  }

  static byte[] rosterRevision() {
    return new byte[] {ROSTER_REVISION};
  }

  /** With an empty secret, where all links begin. */
  static byte[] loginLink(String secret) {
    return new RowEncoder().byte1(LOGIN_LINK).rawText(secret).toBytes();
  }

  static byte[] loginLinksEnd() {
    return new byte[] {LOGIN_LINK + 1};
  }
}
