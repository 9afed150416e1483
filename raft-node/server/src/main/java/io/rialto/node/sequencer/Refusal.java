package io.rialto.node.sequencer;

import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.raft.HashDispute;
import io.rialto.proto.shape.FormatRefusal;
import io.rialto.proto.shape.SchemaFingerprint;
import io.rialto.proto.shape.Throttling;
import io.rialto.proto.trading.Leader;
import io.rialto.proto.trading.ResultCode;

/**
 * An answer that the ingress gives by itself, without a result from the log.
 *
 * @param retryAfterMillis when to send again; 0 for at once, or not at all
 * @param leader who leads, for NOT_LEADER; null if that is not known
 * @param clusterTimeMillis log time, for a request whose timestamp is too far from it; else 0
 * @param reason as {@code Reply.reason}; empty for none
 */
public record Refusal(
    ResultCode code,
    String message,
    int retryAfterMillis,
    Leader leader,
    long clusterTimeMillis,
    String reason)
    implements Verdict {

  private static final String THROTTLED = Throttling.LOGIN;

  public Refusal(
      ResultCode code,
      String message,
      int retryAfterMillis,
      Leader leader,
      long clusterTimeMillis) {
    this(code, message, retryAfterMillis, leader, clusterTimeMillis, "");
  }

  private Refusal(ResultCode code, String message, int retryAfterMillis, Leader leader) {
    this(code, message, retryAfterMillis, leader, 0);
  }

  public static Refusal invalid(String fault) {
    return new Refusal(ResultCode.INVALID_ARGUMENT, fault, 0, null);
  }

  /** The caller and the jar in force would read this field or value differently. */
  public static Refusal incompatibleSchema(String field) {
    return new Refusal(
        ResultCode.INVALID_ARGUMENT,
        "the call was encoded for another schema than that of the jar in force: "
            + field
            + " has another number, name or type there",
        0,
        null,
        0,
        SchemaFingerprint.REASON);
  }

  /** Points to the leader, which is null if none is known. */
  public static Refusal notLeader(Leader leader) {
    return leader == null
        ? new Refusal(
            ResultCode.NOT_LEADER, "no leader is known", SequencerLimits.RETRY_SOON_MILLIS, null)
        : new Refusal(
            ResultCode.NOT_LEADER,
            "the leader is " + leader.getNodeId() + " at " + leader.getEndpoint(),
            SequencerLimits.RETRY_SOON_MILLIS,
            leader);
  }

  public static Refusal overloaded(String message) {
    return new Refusal(
        ResultCode.OVERLOADED, message, SequencerLimits.RETRY_OVERLOADED_MILLIS, null);
  }

  /** The caller has reached a limit of their tier. */
  public static Refusal overTier(int limit, String thing, String period, int retryAfterMillis) {
    String rate = limit + " " + thing + (limit == 1 ? "" : "s") + " a " + period;
    return new Refusal(
        ResultCode.OVERLOADED,
        Throttling.TIER + rate,
        retryAfterMillis,
        null,
        0,
        Throttling.REASON);
  }

  /** A typed call needs a newer storage format. */
  public static Refusal needsUpgrade(String message) {
    return new Refusal(
        ResultCode.OVERLOADED,
        message,
        SequencerLimits.RETRY_OVERLOADED_MILLIS,
        null,
        0,
        FormatRefusal.REASON);
  }

  public static Refusal unavailable(String message) {
    return new Refusal(ResultCode.UNAVAILABLE, message, SequencerLimits.RETRY_SOON_MILLIS, null);
  }

  static Refusal outdated(int format) {
    return unavailable(
        "the data has storage format %d, and is served once the leader has raised it to %d"
            .formatted(format, Chassis.OLDEST_SERVED_FORM));
  }

  static Refusal untimely(long sentMillis, long logTimeMillis) {
    return new Refusal(
        ResultCode.UNAVAILABLE,
        "the request was sent at "
            + sentMillis
            + " and log time is "
            + logTimeMillis
            + ": it was held up, or its sender's clock is off",
        SequencerLimits.RETRY_SOON_MILLIS,
        null,
        logTimeMillis);
  }

  static Refusal diskLow(String message) {
    return new Refusal(ResultCode.UNAVAILABLE, message, SequencerLimits.RETRY_DISK_MILLIS, null);
  }

  public static Refusal disputed(HashDispute dispute) {
    return new Refusal(
        ResultCode.UNAVAILABLE, dispute.reason(), SequencerLimits.RETRY_DISPUTE_MILLIS, null);
  }

  /** For what stood behind a command of the same user that was sent back. */
  static Refusal predecessorSentBack(Refusal predecessors) {
    return new Refusal(
        ResultCode.PREDECESSOR_MISSING,
        "the user's previous command was sent back; send that one first: " + predecessors.message,
        predecessors.retryAfterMillis,
        null);
  }

  /** For a command that was held up by the one that gets this refusal. */
  Refusal forThoseBehind() {
    return new Refusal(
        code,
        "it waited behind an earlier command of the same user: " + message,
        retryAfterMillis,
        null);
  }

  /** Nothing happened: the call has no log-in that counts. */
  public static Refusal notLoggedIn(String why) {
    return new Refusal(ResultCode.NOT_LOGGED_IN, why + ": log in", 0, null);
  }

  /** The caller may not do this. */
  public static Refusal denied(String why) {
    return new Refusal(ResultCode.PERMISSION_DENIED, why, 0, null);
  }

  /** In the same words whether there is such a user or not. */
  public static Refusal wrongPassword() {
    return new Refusal(
        ResultCode.WRONG_PASSWORD, "no user has this name and this password", 0, null);
  }

  /** After wrong passwords; says nothing about the next one. */
  public static Refusal tryLater(int retryAfterMillis) {
    return new Refusal(ResultCode.OVERLOADED, THROTTLED, retryAfterMillis, null);
  }

  /**
   * Whether wrong credentials are the cause, this call's or earlier ones, and not load or a fault.
   */
  public boolean blamesCredentials() {
    return code == ResultCode.WRONG_PASSWORD || THROTTLED.equals(message);
  }

  /** For the repeat of a change that was applied, and whose reply had a secret. */
  public static Refusal secretLost(long logIndex, String advice) {
    return new Refusal(
        ResultCode.SECRET_LOST,
        "it was applied at log index "
            + logIndex
            + ", but only its first reply had the secret: "
            + advice,
        0,
        null);
  }

  public static Refusal wrongLink() {
    return new Refusal(
        ResultCode.WRONG_PASSWORD, "this login link is unknown, was used or has expired", 0, null);
  }

  public static Refusal noCertificate() {
    return new Refusal(
        ResultCode.WRONG_PASSWORD, "the connection has shown no user's certificate", 0, null);
  }

  public static Refusal unknown(String message) {
    return new Refusal(ResultCode.UNKNOWN_OUTCOME, message, 0, null);
  }
}
