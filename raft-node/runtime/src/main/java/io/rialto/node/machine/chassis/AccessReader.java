package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads users and logins from a consistent view of the state. Stateless and thread-safe. */
public final class AccessReader {

  private AccessReader() {}

  public static AccessState state(StateReader reader) {
    return AccessState.decode(reader.get(Table.META, Keys.ACCESS));
  }

  /** The user of exactly this name; null if there is none. */
  public static User user(StateReader reader, String id) {
    User user = userLike(reader, id);
    return user == null || !user.id().equals(id) ? null : user;
  }

  /** The user of this name, ignoring case; null if there is none. */
  public static User userLike(StateReader reader, String id) {
    byte[] row = reader.get(Table.USERS, User.key(id));
    return row == null ? null : User.decode(row);
  }

  /** A valid login and its user. */
  public record LoggedIn(User user, LogIn logIn) {}

  /**
   * The user's login with this secret, or null if there is none that is valid at the log time.
   *
   * @param secret the SHA-256 of the login's secret, in hex
   */
  public static LoggedIn loggedIn(
      StateReader reader, String userId, String secret, long logTimeMillis) {
    byte[] row = reader.get(Table.LOG_INS, Keys.logIn(userId, secret));
    User user = row == null ? null : user(reader, userId);
    if (user == null) {
      return null;
    }
    LogIn logIn = LogIn.decode(secret, row);
    return logIn.countsFor(user, logTimeMillis, ClusterLife.idIn(reader))
        ? new LoggedIn(user, logIn)
        : null;
  }

  /** The latest use of any of the user's valid logins, in log time; 0 if there is none. */
  public static long lastUseMillis(StateReader reader, User user, long logTimeMillis) {
    return valid(reader, user, logTimeMillis).mapToLong(LogIn::usedMillis).max().orElse(0);
  }

  /** The user's valid API keys, by name. */
  public static List<LogIn> apiKeys(StateReader reader, User user, long logTimeMillis) {
    return valid(reader, user, logTimeMillis)
        .filter(logIn -> logIn.key() != null)
        .sorted(Comparator.comparing(logIn -> logIn.key().name()))
        .toList();
  }

  private static Stream<LogIn> valid(StateReader reader, User user, long logTimeMillis) {
    long life = ClusterLife.idIn(reader);
    return logIns(reader, user.id()).stream()
        .filter(logIn -> logIn.countsFor(user, logTimeMillis, life));
  }

  /** Visits all users, by name in lower case, until the visitor returns false. */
  public static void users(StateReader reader, Predicate<User> visitor) {
    usersAfter(reader, "", visitor);
  }

  /** Like {@link #users}, but begins after this name. */
  public static void usersAfter(StateReader reader, String id, Predicate<User> visitor) {
    reader.scan(
        Table.USERS,
        new RowEncoder().raw(User.key(id)).byte1(0).toBytes(),
        User.KEYS_END,
        (key, value) -> visitor.test(User.decode(value.clone())));
  }

  /** Whether a user has this name, or one that looks like it. */
  static boolean isTaken(StateReader reader, String id) {
    return lookAlike(reader, id) != null;
  }

  /** A user who has this name, or one that looks like it; null if there is none. */
  public static User similarUser(StateReader reader, String id) {
    User user = userLike(reader, id);
    String other = user == null ? lookAlike(reader, id) : null;
    return other == null ? user : userLike(reader, other);
  }

  /** The first user name that looks like this one, in lower case; null if there is none. */
  private static String lookAlike(StateReader reader, String id) {
    String[] found = {null};
    int prefix = User.likenessStart(id).length;
    reader.scan(
        Table.USERS,
        User.likenessStart(id),
        User.likenessEnd(id),
        (key, value) -> {
          found[0] = new String(key, prefix, key.length - prefix, StandardCharsets.US_ASCII);
          return false;
        });
    return found[0];
  }

  /** Visits the access log in order, from a log index on, until the visitor returns false. */
  public static void events(StateReader reader, long fromLogIndex, Predicate<AccessEvent> visitor) {
    reader.scan(
        Table.ACCESS_LOG,
        Keys.audit(fromLogIndex),
        null,
        (key, value) ->
            AccessEvent.decode(new RowDecoder(key).fixed8(), value.clone()).stream()
                .allMatch(visitor));
  }

  /** A user's stored logins and API keys, including those that are no longer valid. */
  static List<LogIn> logIns(StateReader reader, String userId) {
    List<LogIn> found = new ArrayList<>();
    int prefix = Keys.userStart(userId).length;
    reader.scan(
        Table.LOG_INS,
        Keys.userStart(userId),
        Keys.userEnd(userId),
        (key, value) -> {
          String secret = new String(key, prefix, key.length - prefix, StandardCharsets.UTF_8);
          return found.add(LogIn.decode(secret, value));
        });
    return found;
  }
}
