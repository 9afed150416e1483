package io.rialto.node.machine.chassis;

/**
 * Whose an operation is.
 *
 * @param user null for whoever came in without a log-in: while the cluster is open, an
 *     administrator
 */
record Actor(User user) {

  static final Actor ANYBODY = new Actor(null);

  /** Whether an operation asks for no log-in, also in a closed cluster. */
  static boolean mayBeAnybody(Operation operation) {
    return operation instanceof Operation.OwnOrder
        || operation instanceof Operation.RecoverAccess
        || operation instanceof Operation.AccessNote
        || operation instanceof ArchiveNote;
  }

  /** To whom sessions belong: a user, or nobody. */
  String id() {
    return user == null ? "" : user.id();
  }

  boolean isAdministrator() {
    return user == null || user.role() == Role.ADMINISTRATOR;
  }

  /**
   * As machines know callers: empty for somebody who may do this for everyone.
   *
   * @param named who the operation says it is of, without a log-in
   */
  String callerOf(MachineCommand command, String named) {
    if (user == null) {
      return named;
    }
    boolean mayForAll =
        user.role() == Role.ADMINISTRATOR || (user.role().seesAll() && command.onlyLooks());
    return mayForAll ? "" : user.id();
  }

  /** Request ids of different users never meet: neither they nor names hold a line's end. */
  String requestId(String given) {
    return user == null ? given : user.id() + "\n" + given;
  }

  /** The {@link #id} of the actor who made a {@link #requestId}. */
  static String ownerOf(String requestId) {
    return requestId.substring(0, Math.max(0, requestId.indexOf('\n')));
  }
}
