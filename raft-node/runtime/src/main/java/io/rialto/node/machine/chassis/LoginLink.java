package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import java.util.function.Predicate;

/**
 * Logs an administrator in once; since storage format 10. It is stored under the SHA-256 of its
 * secret, in hex, and a user has at most one.
 *
 * @param version of the user, so that a new password or role ends it
 * @param endMillis the last millisecond of log time at which it counts
 * @param life the cluster incarnation in which it counts, because a restore forgets its use
 */
public record LoginLink(String user, long version, long endMillis, long life) {

  /** Whom the secret with this hash logs in now; null for nobody. */
  public static User userOf(StateReader reader, String secret, long nowMillis) {
    byte[] row = reader.get(Table.USERS, UserKeys.loginLink(secret));
    if (row == null) {
      return null;
    }
    LoginLink link = decode(row);
    User user = AccessReader.user(reader, link.user);
    boolean counts =
        user.version() == link.version
            && nowMillis <= link.endMillis
            && link.life == ClusterLife.idIn(reader);
    return counts ? user : null;
  }

  /** Replaces the user's earlier link, and clears away those that have expired. */
  static void create(Rows rows, User user, Operation.CreateLink order, long nowMillis) {
    deleteIf(rows, other -> other.user.equals(user.id()) || other.endMillis < nowMillis);
    byte[] row =
        new RowEncoder()
            .text(user.id())
            .number(user.version())
            .number(nowMillis + order.lifeMillis())
            .number(ClusterLife.idIn(rows))
            .toBytes();
    rows.put(Table.USERS, UserKeys.loginLink(order.secret()), row);
  }

  static void deleteIf(Rows rows, Predicate<LoginLink> isOver) {
    rows.scan(
        Table.USERS,
        UserKeys.loginLink(""),
        UserKeys.loginLinksEnd(),
        (key, row) -> {
          if (isOver.test(decode(row))) {
            rows.delete(Table.USERS, key.clone());
          }
          return true;
        });
  }

  private static LoginLink decode(byte[] row) {
    RowDecoder value = new RowDecoder(row);
    LoginLink link = new LoginLink(value.text(), value.number(), value.number(), value.number());
    value.end();
    return link;
  }
}
