package io.rialto.client.console.policy;

import static io.rialto.client.console.ops.ConsoleLimits.API_METHOD_BYTES_MAX;
import static io.rialto.client.console.ops.ConsoleLimits.CALL_BYTES_MAX;
import static io.rialto.client.console.ops.ConsoleLimits.LOGINS_MAX;
import static io.rialto.client.console.ops.ConsoleLimits.MACHINES_MAX;
import static io.rialto.client.console.ops.ConsoleLimits.MACHINE_LINE_BYTES_MAX;
import static io.rialto.client.console.ops.ConsoleLimits.ROSTER_CALL_BYTES_MAX;
import static io.rialto.client.console.ops.ConsoleLimits.VIEWERS_MAX;
import static io.rialto.client.console.ops.ConsoleLimits.WATCHES_MAX;

import java.util.List;
import java.util.Optional;

/**
 * The policy table. A row has its paths, who may call them, the largest body in bytes, and how many
 * requests may be in flight: in all, of one caller, and of all anonymous callers together.
 * docs/reference/limits.md shows the rows with their Javadoc.
 */
public enum Route {
  PAGE(
      "/ /*.js /directives/*.js /*.css /icon.svg /forms.json /exit-codes.md /api/v1/openapi.yaml",
      Caller.ANYBODY,
      0,
      1_024,
      128,
      768),
  LIVE("/live", Caller.ANYBODY, 0, VIEWERS_MAX, 32, 100),
  LIVE_POLL("/call/live", Caller.ANYBODY, CALL_BYTES_MAX, VIEWERS_MAX, 32, 100),
  WHO("/call/who", Caller.ANYBODY, CALL_BYTES_MAX, 256, 16, 48),
  HISTORY("/call/history", Caller.ANYBODY, CALL_BYTES_MAX, 64, 8, 16),
  LOG_IN(
      "/call/log-in /call/sign-up /call/join /call/check-invitation /call/use-link /call/password /api/v1/login",
      Caller.ANYBODY,
      CALL_BYTES_MAX,
      LOGINS_MAX,
      4,
      LOGINS_MAX),
  LOG_OUT("/call/log-out /api/v1/logout", Caller.NODE_DECIDES, CALL_BYTES_MAX, 32, 4, 8),
  API_KEYS("/api/v1/keys /api/v1/keys/*", Caller.NODE_DECIDES, CALL_BYTES_MAX, 64, 8, 32),
  COMMAND("/call/command", Caller.NODE_DECIDES, CALL_BYTES_MAX, 512, 64, 128),
  METHOD("/call/method", Caller.NODE_DECIDES, CALL_BYTES_MAX, 1_024, 64, 128),
  RANKING_CSV("/call/ranking-csv", Caller.LOGIN, CALL_BYTES_MAX, 16, 2, 4),
  API(
      "/api/v1/commands /api/v1/summary /api/v1/methods/*",
      Caller.NODE_DECIDES,
      CALL_BYTES_MAX,
      1_024,
      128,
      512),
  /** A custom state machine's query with {@code ?wait=} counts here instead of in the row above. */
  API_WAIT(Route.METHODS, Caller.NODE_DECIDES, CALL_BYTES_MAX, 1_536, 1_024, 1_280),
  /**
   * At API level 2, a request also counts here once more than 16 KiB of its body have arrived. One
   * thread parses such bodies in turn.
   */
  API_LARGE(Route.METHODS, Caller.NODE_DECIDES, API_METHOD_BYTES_MAX, 128, 32, 64),
  /**
   * The same for a query with {@code ?wait=}, so that waits cannot keep large commands out. Large
   * bodies thus total at most 40 MiB.
   */
  API_LARGE_WAIT(Route.METHODS, Caller.NODE_DECIDES, API_METHOD_BYTES_MAX, 32, 8, 16),
  API_HISTORY("/api/v1/history", Caller.NODE_DECIDES, 0, 32, 12, 16),
  API_RESOURCES(
      "/api/v1/orders /api/v1/orders/* /api/v1/transfers /api/v1/quotes/* /api/v1/rules"
          + " /api/v1/companies /api/v1/prices/*",
      Caller.NODE_DECIDES,
      CALL_BYTES_MAX,
      1_024,
      128,
      512),
  API_GROUP(
      "/api/v1/portfolio /api/v1/ranking /api/v1/halts /api/v1/halts/* /api/v1/actions"
          + " /api/v1/closing /api/v1/closing/prices /api/v1/values /api/v1/ranking/corrections",
      Caller.NODE_DECIDES,
      CALL_BYTES_MAX,
      256,
      32,
      128),
  API_RANKING_FILE(
      "/api/v1/ranking.csv /api/v1/trades.csv /api/v1/holdings.csv /trades.csv /holdings.csv",
      Caller.NODE_DECIDES,
      0,
      8,
      2,
      4),
  /** A stream that begins before its token is confirmed counts under its address until it ends. */
  API_EVENTS("/api/v1/events", Caller.NODE_DECIDES, 0, 1_536, 1_024, 1_280),
  ACCOUNT("/account", Caller.NODE_DECIDES, 0, WATCHES_MAX, 32, 100),
  ACCOUNT_POLL("/call/account", Caller.NODE_DECIDES, CALL_BYTES_MAX, WATCHES_MAX, 32, 100),
  /** It returns at most 256 KiB of the audit log. */
  EVENT("/call/event", Caller.LOGIN, CALL_BYTES_MAX, 32, 2, 8),
  /** The limit leaves some of the threads that it shares with {@code /call/event} free. */
  AUDIT_LOG("/audit-log.xml", Caller.LOGIN, 0, 6, 2, 3),
  /** Such a search can read every account. */
  MISSING_PRICES("/call/missing-prices", Caller.LOGIN, CALL_BYTES_MAX, 32, 4, 8),
  ACCOUNTS("/call/accounts", Caller.LOGIN, CALL_BYTES_MAX, 1, 1, 1),
  USERS(
      "/call/users /call/put-user /call/reset-code /call/set-tier /call/setup",
      Caller.ADMINISTRATOR,
      CALL_BYTES_MAX,
      8,
      4,
      4),
  CLASS(
      "/call/class /call/class-csv /call/edit-student",
      Caller.ADMINISTRATOR,
      CALL_BYTES_MAX,
      8,
      4,
      4),
  ROSTER(
      "/call/preview-roster /call/import-roster",
      Caller.ADMINISTRATOR,
      ROSTER_CALL_BYTES_MAX,
      4,
      2,
      2),
  CARDS("/call/make-cards /call/revoke-cards", Caller.ADMINISTRATOR, CALL_BYTES_MAX, 8, 4, 4),
  INVITATIONS(
      "/call/invitations /call/create-invitation /call/revoke-invitation",
      Caller.ADMINISTRATOR,
      CALL_BYTES_MAX,
      8,
      4,
      4),
  ORDER("/call/lead /call/snapshot", Caller.OPERATOR, CALL_BYTES_MAX, 16, 4, 8),
  INVITE("/call/invite", Caller.OPERATOR, CALL_BYTES_MAX, 16, 4, 8),
  BREAK("/call/break", Caller.ADMINISTRATOR, CALL_BYTES_MAX, 32, 8, 16),
  AGENT("/agent/*", Caller.INVITATION_OR_MACHINE_KEY, 0, 64, 8, 32),
  /**
   * Its body never ends, so the size applies to each line. The total leaves room for broken
   * connections, which linger a while.
   */
  MACHINE("/machine", Caller.MACHINE_KEY, MACHINE_LINE_BYTES_MAX, 2 * MACHINES_MAX, 4, 32);

  static final String METHODS = "/api/v1/methods/*";

  @SuppressWarnings("ImmutableEnumChecker") // List.of makes an immutable one.
  private final List<String> patterns;

  final Caller caller;
  final int bodyBytesMax;
  final int inFlightMax;
  final int perCallerMax;
  final int anonymousMax;

  Route(
      String patterns,
      Caller caller,
      int bodyBytesMax,
      int inFlightMax,
      int perCallerMax,
      int anonymousMax) {
    this.patterns = List.of(patterns.split(" "));
    this.caller = caller;
    this.bodyBytesMax = bodyBytesMax;
    this.inFlightMax = inFlightMax;
    this.perCallerMax = perCallerMax;
    this.anonymousMax = anonymousMax;
  }

  /** The first row of a path; empty if it has none. */
  static Optional<Route> of(String path) {
    for (Route route : values()) {
      for (String pattern : route.patterns) {
        if (matches(pattern, path)) {
          return Optional.of(route);
        }
      }
    }
    return Optional.empty();
  }

  List<String> patterns() {
    return patterns;
  }

  /** A star stands for any text without a slash. */
  static boolean matches(String pattern, String path) {
    int star = pattern.indexOf('*');
    return star < 0
        ? pattern.equals(path)
        : path.startsWith(pattern.substring(0, star))
            && path.endsWith(pattern.substring(star + 1))
            && path.indexOf('/', star) < 0;
  }

  boolean isWebSocket() {
    return this == LIVE || this == ACCOUNT;
  }
}
