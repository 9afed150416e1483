package io.rialto.node.machine.chassis;

/**
 * The caller of an operation.
 *
 * @param user null for an anonymous caller, who has an administrator's rights while authentication
 *     is disabled
 */
record Actor(User user) {

  static final Actor ANYBODY = new Actor(null);

  /** Whether the operation needs no login, even if authentication is enabled. */
  static boolean mayBeAnybody(Operation operation) {
    if (operation instanceof Operation.RequestChange change) {
      return mayBeAnybody(change.order());
    }
    return operation instanceof Operation.OwnOrder
        || operation instanceof Operation.RecoverAccess
        || operation instanceof Operation.AccessNote
        || operation instanceof ArchiveNote;
  }

  /** The owner of this caller's sessions: the user's name, or empty for an anonymous caller. */
  String id() {
    return user == null ? "" : user.id();
  }

  boolean isAdministrator() {
    return user == null || user.role() == Role.ADMINISTRATOR;
  }

  /** Quotas change results, so they begin with storage format 6. */
  boolean hasQuotas(Rows rows) {
    return !isAdministrator() && rows.has(Feature.QUOTAS);
  }

  /**
   * The caller as the state machine sees it: empty if the caller may run this command for any user.
   *
   * @param named the caller that the operation names, which counts only for an anonymous actor
   */
  String callerOf(MachineCommand command, String named) {
    if (user == null) {
      return named;
    }
    boolean mayForAll =
        user.role() == Role.ADMINISTRATOR || (user.role().seesAll() && command.onlyLooks());
    return mayForAll ? "" : user.id();
  }

  /** Scopes a request id to its user. Neither an id nor a name can contain a line break. */
  String requestId(String given) {
    return user == null ? given : user.id() + "\n" + given;
  }

  /** The {@link #id} of the actor who made a {@link #requestId}. */
  static String ownerOf(String requestId) {
    return requestId.substring(0, Math.max(0, requestId.indexOf('\n')));
  }
}
