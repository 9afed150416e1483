package io.rialto.node.machine.trading;

import io.rialto.node.machine.rows.StateReader;

/**
 * A typed command on its way through its rule.
 *
 * @param caller empty for an administrator
 * @param account null if the user has none
 * @param number the transaction number, for events in the trail
 */
record Invocation(
    String user,
    String caller,
    Account account,
    long number,
    LogPosition position,
    Trail trail,
    Parts parts) {
  /** The parts of the state machine that rules work with. */
  record Parts(
      StateReader state,
      Accounts accounts,
      OrderRules orders,
      Receipts receipts,
      Settings settings,
      QuoteBoard quotes,
      Halts halts,
      Actions actions,
      Restrictions restrictions,
      Spellings spellings,
      Closings closings) {}

  long timeMillis() {
    return trail.moment().logTimeMillis();
  }

  /** The id of the order or transfer that this command makes. */
  String newId() {
    return position.id(parts.receipts.incarnation());
  }
}
