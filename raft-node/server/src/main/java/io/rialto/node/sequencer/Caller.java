package io.rialto.node.sequencer;

import io.rialto.proto.log.LoggedOperation;

/**
 * Whose an operation is, as the node has found out.
 *
 * @param user empty for whoever has not logged in
 * @param version of the user, which the machine compares; 0 without a log-in
 * @param change of the call that asks for the operation
 */
public record Caller(String user, long version, ChangeAttempt change) {

  public static final Caller NOBODY = new Caller("", 0);

  public Caller(String user, long version) {
    this(user, version, ChangeAttempt.NONE);
  }

  public Caller in(ChangeAttempt attempt) {
    return new Caller(user, version, attempt);
  }

  LoggedOperation.Builder operation() {
    LoggedOperation.Builder operation = LoggedOperation.newBuilder();
    return version == 0 ? operation : operation.setCaller(user).setCallerVersion(version);
  }

  /** What tells this caller's requests from others' of the same id. */
  public String request(String id) {
    return version == 0 ? id : user + "\n" + id;
  }
}
