package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import java.util.Locale;

/**
 * Somebody who may log in. The account of the same name is theirs.
 *
 * @param isPremium the tier: premium, or free
 * @param version goes up with each change that ends the user's log-ins
 * @param isDisabled whether the user may not log in
 * @param password as whoever hashed it wants it back; empty for none
 * @param code SHA-256, in hex, of a code with which a password may be set; empty for none
 * @param codeEndMillis the last millisecond of log time at which the code counts
 * @param cardLife if the code is a login card, the cluster incarnation in which it counts, because
 *     a restore forgets its use and revocation; else 0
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

  /** Where the keys of users begin and end; behind them stand what their names look like. */
  static final byte[] KEYS_START = {BY_NAME};

  static final byte[] KEYS_END = {BY_LIKENESS};

  /** Names that differ in case only are one user's. */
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

  /** The same for all names that are taken for one another in many typefaces. */
  static String likeness(String id) {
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

  /** The same with what is no secret changed; log-ins go on only if rights stay as they are. */
  User with(Role newRole, boolean newPremium, boolean newDisabled) {
    long next = newRole == role && newDisabled == isDisabled ? version : version + 1;
    User after =
        new User(
            id, newRole, newPremium, next, newDisabled, password, code, codeEndMillis, cardLife);
    // A card that was printed for a trader must not open an administrator's login.
    return isCodeACard() && newRole != role ? after.withCode("", 0) : after;
  }

  /** The same with a new password, which ends all log-ins and the code. */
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

  /** Whether there is a code that counts at this log time, in this cluster incarnation. */
  public boolean hasCode(long logTimeMillis, long clusterLife) {
    return logTimeMillis <= codeEndMillis && (!isCodeACard() || cardLife == clusterLife);
  }

  public boolean isAdministrator() {
    return role == Role.ADMINISTRATOR && !isDisabled;
  }
}
