package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.Table;
import java.util.List;

/**
 * Moves the archive's watermark by age alone, in a cluster without an archive.
 *
 * <p>An event's own time is log time, which may have jumped since, so it is never looked at.
 * Instead an entry is marked now and then with the steady time, and the watermark moves to a mark
 * once that is older than the period. Events from before the setting are as old as its first mark.
 */
final class RetentionRules {
  private final Rows rows;
  private final ArchiveRules archive;
  private final Retention state;

  RetentionRules(Rows rows, ArchiveRules archive) {
    this.rows = rows;
    this.archive = archive;
    state = Retention.in(rows);
  }

  Answer set(Operation.SetRetention order, Actor actor, Moment moment) {
    if (!rows.has(Feature.AUDIT_RETENTION)) {
      return Answer.rejected(Outcome.RULE_FAILED, "a retention period needs storage format 10");
    }
    if (order.periodMillis() == state.setting.periodMillis()) {
      return Answer.done();
    }
    if (archive.isUsed()) {
      return Answer.rejected(
          Outcome.RULE_FAILED,
          "a cluster that archives, or has archived, cannot have a retention period");
    }
    state.setting = new Retention.Setting(order.periodMillis(), actor.id(), moment.logTimeMillis());
    state.hasUnmarkedEvents = true;
    List<Retention.Mark> earlier = List.copyOf(state.marks);
    state.marks.clear();
    if (state.isOn()) {
      archive.keepKnownUsers(moment);
      // Dropping a mark only delays a deletion, and keeps their number bounded.
      for (Retention.Mark mark : earlier) {
        if (hasRoomAt(mark.steadyMillis())) {
          state.marks.add(mark);
        }
      }
    }
    store();
    return Answer.done();
  }

  /**
   * To be called after the entry's events are written.
   *
   * @param hasEvents whether it has any, in the audit log or the access log
   */
  void endEntry(boolean hasEvents, AuditIndex index, Moment moment, long steadyMillis) {
    if (!state.isOn() || !archive.knowsAllUsers()) {
      return;
    }
    boolean isChanged = expire(steadyMillis) || (hasEvents && !state.hasUnmarkedEvents);
    state.hasUnmarkedEvents |= hasEvents;
    if (state.hasUnmarkedEvents && hasRoomAt(steadyMillis)) {
      // The open stretch of the index is rebuilt from its rows, so none of those may go.
      index.endStretch(moment.index());
      state.marks.add(new Retention.Mark(moment.index(), steadyMillis, moment.logTimeMillis()));
      state.hasUnmarkedEvents = false;
      isChanged = true;
    }
    if (isChanged) {
      store();
    }
  }

  /** Steady time counts one step of a clock's jump, so a mark is kept for one step more. */
  private boolean expire(long steadyMillis) {
    long endMillis =
        steadyMillis - state.setting.periodMillis() - ChassisLimits.STEADY_STEP_MILLIS_MAX;
    Retention.Mark expired = null;
    while (!state.marks.isEmpty() && state.marks.get(0).steadyMillis() <= endMillis) {
      expired = state.marks.remove(0);
    }
    if (expired != null) {
      archive.deleteUpTo(expired.index());
      state.deletedBy = state.setting;
      state.deletedUpToMillis = expired.logTimeMillis();
    }
    return expired != null;
  }

  private boolean hasRoomAt(long steadyMillis) {
    long spacingMillis =
        Math.max(
            ChassisLimits.RETENTION_STEP_MILLIS_MIN,
            state.setting.periodMillis() / ChassisLimits.RETENTION_STEPS);
    return state.marks.isEmpty()
        || steadyMillis - state.marks.get(state.marks.size() - 1).steadyMillis() >= spacingMillis;
  }

  private void store() {
    rows.put(Table.META, Keys.RETENTION, state.encode());
  }
}
