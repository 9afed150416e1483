package io.rialto.client.cli;

import io.rialto.client.cli.roster.Choices;
import io.rialto.client.cli.roster.Plan;
import io.rialto.client.cli.roster.Planner;
import io.rialto.client.cli.roster.Roster;
import io.rialto.client.cli.roster.RosterException;
import io.rialto.client.sdk.AccessClient;
import io.rialto.proto.roster.RosterReply;
import io.rialto.proto.roster.StudentChange;
import io.rialto.proto.trading.ResultCode;
import java.util.List;
import java.util.Map;

/**
 * Applies a previewed import in batches. Each batch is planned from the class list as it then is,
 * and names that list's revision, so neither a lost reply nor a second import creates anybody
 * twice.
 *
 * @param agreed {@link Plan#logins} of the preview; nobody else is created or changed
 */
public record RosterImport(Roster roster, Choices choices, Map<Integer, String> agreed) {
  /** The most students that one call of the Roster service takes. */
  static final int BATCH_SIZE_MAX = 100;

  private static final int ATTEMPTS_WITHOUT_PROGRESS_MAX = 5;

  /** The calls that an import makes. */
  interface Nodes {
    Students read() throws CallFailedException;

    RosterReply put(List<StudentChange> changes, long revision);
  }

  /**
   * Blocks until the class list has every row.
   *
   * @throws CallFailedException if it has not; calling this again does the rest. The reason is
   *     {@code PREVIEW_OUTDATED} if the teacher has to see a new preview first.
   */
  public void run(AccessClient access) throws CallFailedException {
    run(
        new Nodes() {
          @Override
          public Students read() throws CallFailedException {
            return Students.read(access);
          }

          @Override
          public RosterReply put(List<StudentChange> changes, long revision) {
            return Students.put(access, changes, revision);
          }
        });
  }

  void run(Nodes nodes) throws CallFailedException {
    int fewestLeft = Integer.MAX_VALUE;
    int attempts = 0;
    boolean mayHaveChanged = false;
    try {
      while (true) {
        Students students = nodes.read();
        List<StudentChange> left = left(students);
        if (left.isEmpty()) {
          return;
        }
        attempts = left.size() < fewestLeft ? 1 : attempts + 1;
        fewestLeft = Math.min(fewestLeft, left.size());
        if (attempts > ATTEMPTS_WITHOUT_PROGRESS_MAX) {
          throw new CallFailedException(ResultCode.UNAVAILABLE, "", "the import makes no progress");
        }
        RosterReply reply =
            nodes.put(left.subList(0, Math.min(left.size(), BATCH_SIZE_MAX)), students.revision());
        if (reply.getCode() == ResultCode.OK || reply.getCode() == ResultCode.UNKNOWN_OUTCOME) {
          mayHaveChanged = true;
        } else if (!reply.getReason().equals("ROSTER_CHANGED")) {
          throw new CallFailedException(reply.getCode(), reply.getReason(), reply.getMessage());
        }
      }
    } catch (CallFailedException failure) {
      throw mayHaveChanged ? partial(failure) : failure;
    }
  }

  private List<StudentChange> left(Students students) throws CallFailedException {
    Plan plan;
    try {
      plan = Planner.plan(roster, students.all(), choices);
    } catch (RosterException overtaken) {
      throw outdated();
    }
    if (plan.count(Plan.Status.UNDECIDED) > 0
        || !agreed.entrySet().containsAll(plan.logins().entrySet())) {
      throw outdated();
    }
    return plan.steps().stream().filter(Plan.Step::writes).map(Plan.Step::change).toList();
  }

  private static CallFailedException outdated() {
    return new CallFailedException(
        ResultCode.RULE_FAILED, "PREVIEW_OUTDATED", "the users have changed since the preview");
  }

  private static CallFailedException partial(CallFailedException failure) {
    return new CallFailedException(
        failure.isRejection() ? failure.code() : ResultCode.UNKNOWN_OUTCOME,
        failure.reason(),
        failure.getMessage()
            + "; some students may be imported, and importing again does the rest");
  }
}
