package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Lets a number of people sign up as traders. Times are milliseconds of log time.
 *
 * @param secret the SHA-256 of the invitation's secret, in hex
 * @param endMillis the last millisecond at which it is valid
 * @param life the cluster incarnation in which it is valid, because a restore forgets revocations
 *     and taken seats; 0 once it is revoked
 * @param group the group of those who accept it; empty for none, as always before storage format 10
 */
public record Invitation(
    String secret,
    int seats,
    int seatsTaken,
    String createdBy,
    long createdMillis,
    long endMillis,
    long life,
    String group)
    implements Body {

  /** The id is this many leading digits of the secret's hash. */
  public static final int ID_LENGTH = 12;

  /** Clients see these names. */
  public enum Status {
    ACTIVE,
    FULL,
    EXPIRED,
    REVOKED
  }

  /** Clients see these names. */
  public enum Rejection implements Body {
    UNKNOWN_INVITATION("there is no such invitation; check that it was copied whole"),
    INVITATION_FULL("all seats of this invitation are taken"),
    INVITATION_EXPIRED("this invitation has expired"),
    INVITATION_REVOKED("this invitation was revoked"),
    INVITATION_LIMIT(ChassisLimits.INVITATIONS_MAX + " invitations are active; revoke one");

    private final String message;

    Rejection(String message) {
      this.message = message;
    }

    Answer answer() {
      return Answer.rejected(Outcome.RULE_FAILED, message, this);
    }
  }

  static String idOf(String secret) {
    return secret.substring(0, Math.min(secret.length(), ID_LENGTH));
  }

  /** Null if there is none. */
  static Invitation find(StateReader reader, String id) {
    byte[] row = reader.get(Table.META, Keys.invitation(id));
    return row == null ? null : decode(row);
  }

  /** Newest first. */
  public static List<Invitation> all(StateReader reader) {
    List<Invitation> all = new ArrayList<>();
    reader.scan(
        Table.META, Keys.invitation(""), Keys.invitation("~"), (key, row) -> all.add(decode(row)));
    all.sort(Comparator.comparingLong(Invitation::createdMillis).reversed());
    return all;
  }

  /** Whether the secret with this hash admits one more user, or why not. */
  public static Answer check(StateReader reader, String secret, long nowMillis) {
    Invitation found = find(reader, idOf(secret));
    if (found == null || !found.secret.equals(secret)) {
      return Rejection.UNKNOWN_INVITATION.answer();
    }
    return switch (found.status(ClusterLife.idIn(reader), nowMillis)) {
      case ACTIVE -> Answer.done();
      case FULL -> Rejection.INVITATION_FULL.answer();
      case EXPIRED -> Rejection.INVITATION_EXPIRED.answer();
      case REVOKED -> Rejection.INVITATION_REVOKED.answer();
    };
  }

  public String id() {
    return idOf(secret);
  }

  public Status status(long clusterLife, long nowMillis) {
    if (life != clusterLife) {
      return Status.REVOKED;
    }
    if (seatsTaken >= seats) {
      return Status.FULL;
    }
    return nowMillis > endMillis ? Status.EXPIRED : Status.ACTIVE;
  }

  Invitation withSeatTaken() {
    return new Invitation(
        secret, seats, seatsTaken + 1, createdBy, createdMillis, endMillis, life, group);
  }

  Invitation revoked() {
    return new Invitation(secret, seats, seatsTaken, createdBy, createdMillis, endMillis, 0, group);
  }

  private static Invitation decode(byte[] row) {
    return read(new RowDecoder(row));
  }

  /** Reads to the end of the row. */
  static Invitation read(RowDecoder value) {
    Invitation invitation =
        new Invitation(
            value.text(),
            (int) value.number(),
            (int) value.number(),
            value.text(),
            value.number(),
            value.number(),
            value.number(),
            value.isAtEnd() ? "" : value.text());
    value.end();
    return invitation;
  }

  byte[] encode() {
    return writeTo(new RowEncoder()).toBytes();
  }

  RowEncoder writeTo(RowEncoder row) {
    row.text(secret)
        .number(seats)
        .number(seatsTaken)
        .text(createdBy)
        .number(createdMillis)
        .number(endMillis)
        .number(life);
    return group.isEmpty() ? row : row.text(group);
  }
}
