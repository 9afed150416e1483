package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import java.util.Locale;

/**
 * A user, who owns the account of the same name.
 *
 * @param isPremium whether the tier is premium rather than free
 * @param version increases with each change that ends the user's logins
 * @param isDisabled whether the user may not log in
 * @param password the encoded password hash, which is opaque to the runtime; empty for none
 * @param code the SHA-256, in hex, of a one-time code for setting a password; empty for none
 * @param codeEndMillis the last millisecond of log time at which the code is valid
 * @param cardLife if the code is a login card, the cluster incarnation in which it is valid,
 *     because a restore forgets its use and revocation; else 0
 */
public record User(
    String id,
    Role role,
    boolean isPremium,
    long version,
    boolean isDisabled,
    String password,
    String code,
    long codeEndMillis,
    long cardLife) {

  private static final byte BY_NAME = 1;
  private static final byte BY_LIKENESS = 2;

  /** The start of the users' key range. The index of look-alike names follows that range. */
  static final byte[] KEYS_START = {BY_NAME};

  static final byte[] KEYS_END = {BY_LIKENESS};

  /** Names that differ only in case have the same key. */
  static byte[] key(String id) {
    return new RowEncoder().byte1(BY_NAME).rawText(lowerCase(id)).toBytes();
  }

  /** A second key, by which names that look alike are found. */
  static byte[] likenessKey(String id) {
    return new RowEncoder().raw(likenessStart(id)).rawText(lowerCase(id)).toBytes();
  }

  static byte[] likenessStart(String id) {
    return new RowEncoder().byte1(BY_LIKENESS).rawText(likeness(id)).byte1(0).toBytes();
  }

  static byte[] likenessEnd(String id) {
    return new RowEncoder().byte1(BY_LIKENESS).rawText(likeness(id)).byte1(1).toBytes();
  }

  /** Maps names that look alike in many typefaces, such as "bill" and "b1ll", to one string. */
  public static String likeness(String id) {
    return lowerCase(id)
        .replaceAll("[i1|!]", "l")
        .replace('0', 'o')
        .replace("rn", "m")
        .replace("vv", "w");
  }

  private static String lowerCase(String id) {
    return id.toLowerCase(Locale.ROOT);
  }

  static User made(String id, Role role, String password) {
    return new User(id, role, false, 1, false, password, "", 0, 0);
  }

  static User decode(byte[] row) {
    RowDecoder value = new RowDecoder(row);
    User user =
        new User(
            value.text(),
            Role.of(value.byte1()),
            value.byte1() != 0,
            value.number(),
            value.byte1() != 0,
            value.text(),
            value.text(),
            value.number(),
            value.isAtEnd() ? 0 : value.number());
    value.end();
    return user;
  }

  byte[] encode() {
    RowEncoder row =
        new RowEncoder()
            .text(id)
            .byte1(role.number())
            .byte1(isPremium ? 1 : 0)
            .number(version)
            .byte1(isDisabled ? 1 : 0)
            .text(password)
            .text(code)
            .number(codeEndMillis);
    return (isCodeACard() ? row.number(cardLife) : row).toBytes();
  }

  /** A copy with these settings. Changing the role or {@code isDisabled} ends the user's logins. */
  User with(Role newRole, boolean newPremium, boolean newDisabled) {
    long next = newRole == role && newDisabled == isDisabled ? version : version + 1;
    User after =
        new User(
            id, newRole, newPremium, next, newDisabled, password, code, codeEndMillis, cardLife);
    // A card that was printed for a trader must not open an administrator's login.
    return isCodeACard() && newRole != role ? after.withCode("", 0) : after;
  }

  /** A copy with a new password hash, which ends all logins and the one-time code. */
  User withPassword(String newPassword) {
    return new User(id, role, isPremium, version + 1, isDisabled, newPassword, "", 0, 0);
  }

  User withCode(String newCode, long newEndMillis) {
    return withCard(newCode, newEndMillis, 0);
  }

  User withCard(String newCode, long newEndMillis, long life) {
    return new User(
        id, role, isPremium, version, isDisabled, password, newCode, newEndMillis, life);
  }

  public boolean isCodeACard() {
    return cardLife != 0;
  }

  /** Whether the user has a code that is valid at this log time, in this cluster incarnation. */
  public boolean hasCode(long logTimeMillis, long clusterLife) {
    return logTimeMillis <= codeEndMillis && (!isCodeACard() || cardLife == clusterLife);
  }

  public boolean isAdministrator() {
    return role == Role.ADMINISTRATOR && !isDisabled;
  }
}
