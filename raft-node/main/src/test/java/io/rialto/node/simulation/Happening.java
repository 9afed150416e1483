package io.rialto.node.simulation;

/** What a simulation must have met, or it has shown nothing. */
enum Happening {
  LEADER_CHANGE,
  /** Entries of a deposed leader were overwritten. */
  LOST_TAIL,
  /** An entry was committed by a later leader than the one that took it. */
  SURVIVING_TAIL,
  /** A node stopped with kill -9 and started again. */
  RESTART,
  /** All nodes stopped at once and started again. */
  RESTART_OF_ALL,
  /** A log entry was passed over after a restart because its effects were there already. */
  ENTRY_PASSED_OVER,
  SNAPSHOT,
  INSTALL,
  CUT_OFF,
  PAUSE,
  CLOCK_JUMP,
  /** A leader stepped down because a majority's clocks contradict its own. */
  LEADER_WITH_WRONG_CLOCK,
  /** All clocks went far ahead at once, as after a pause of everything. */
  LEAP,
  CONNECTION_BROKEN,
  /** A command that its client had sent on a broken connection arrived all the same, later. */
  LATE_ATTEMPT,
  /** A stream delayed its commands, for up to longer than any client's deadline. */
  STREAM_STALLED,
  /** A caller left an unknown outcome to the SDK. */
  NEVER_RESOLVED,
  /** Another process resolved an outcome, after the user's later commands had had their turn. */
  RESOLVED_ELSEWHERE,
  DUPLICATE_ANSWERED,
  REQUEST_DUPLICATE_ANSWERED,
  SEQUENCE_FORGOTTEN,
  SENT_BACK_AT_LOSS_OF_LEADERSHIP,
  PREDECESSOR_MISSING,
  PRICE_NOT_TO_BE_HAD,
  UNKNOWN_OUTCOME,
  RESOLVED_AS_CANCELLED,
  RESOLVED_WITH_RESULT,
  /** A command arrived after it had been resolved as cancelled, and was not applied. */
  CANCELLED_ARRIVED_LATE,
  GIVEN_UP_AS_RETRY,
  SESSION_ENDED,
  CLIENT_DIED,
  CLIENT_CLOSED,
  /** An entry brought rows into the fifth form, in a cluster that had begun without it. */
  ROWS_UPGRADED,
  STRICT_READ,
  STRICT_READ_REFUSED,
  /** A session read met a node that had not applied what its client had been shown. */
  SESSION_READ_REFUSED,
  ORDER_EXPIRED,
  TRIGGER_FIRED,
  ORDER_FILLED,
  ORDER_CANCELED,
  CLIENT_ID_REPEATED,
  REJECTED_BY_A_RULE,
  /** The log refused an operation without a login, after authentication had been enabled. */
  ANONYMOUS_REFUSED,
  REFUSED_AFTER_LOGOUT,
  REFUSED_AFTER_EXPIRY,
  REFUSED_AFTER_DISABLING,
  REFUSED_AFTER_ROLE_CHANGE,
  /** A user changed between the admission of an operation and its place in the log. */
  REVOKED_IN_FLIGHT,
  /** A command that a node had admitted was applied after its token's logout or expiry. */
  ADMITTED_COMMAND_OUTLIVES_TOKEN,
  /** A command was executed under one token and recognised as a duplicate under another. */
  DUPLICATE_AFTER_NEW_LOGIN,
  /** Without a fault, a call was done by one attempt that took over 5 s. */
  LONG_ATTEMPT_DONE,
  /** Without a fault, a call was refused and done by a later attempt. */
  DONE_AFTER_REFUSAL,
  RETRY_FOR_LACK_OF_A_PRICE,
  RETRY_FOR_COMMAND_LIMIT,
  RETRY_FOR_LOOKUP_LIMIT,
  RETRY_FOR_OVERLOAD,
  RUN_WITH_MODEL,
  RUN_ON_ROCKSDB
}
