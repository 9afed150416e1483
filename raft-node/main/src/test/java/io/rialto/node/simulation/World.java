package io.rialto.node.simulation;

import io.rialto.client.sdk.CommandResult;
import io.rialto.proto.trading.ResultCode;

/**
 * What everything in a run shares.
 *
 * @param beginsOutdated whether the first entry is of storage format 4, which a leader must raise
 * @param authenticates whether authentication is enabled during the run
 * @param weather which faults are on now
 */
record World(
    VirtualTime time,
    Chance chance,
    Trace trace,
    Coverage coverage,
    Examiner examiner,
    boolean beginsOutdated,
    boolean authenticates,
    Weather weather,
    PlantedFault planted) {

  void event(String who, String what) {
    trace.event(who, what);
  }

  void met(Happening happening) {
    coverage.met(happening);
  }

  /** Whether a caller is turned away for who it is; only runs with authentication allow that. */
  boolean isAccessRefusal(ResultCode code) {
    return authenticates
        && (code == ResultCode.NOT_LOGGED_IN || code == ResultCode.PERMISSION_DENIED);
  }

  /** Whether the SDK rejects a command for lack of a login, which means that nothing happened. */
  boolean isLoginRefusal(CommandResult result) {
    return authenticates
        && result.kind() == CommandResult.Kind.REJECTED
        && result.reply().getCode() == ResultCode.NOT_LOGGED_IN;
  }

  /** True wall-clock time: all clocks would show it if none were wrong. */
  long trueMillis() {
    return Weather.START_MILLIS + time.nowMicros() / VirtualTime.MILLIS + weather.leapMillis();
  }
}
