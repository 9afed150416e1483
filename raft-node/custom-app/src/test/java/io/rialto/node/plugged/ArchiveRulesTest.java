package io.rialto.node.plugged;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.machine.chassis.ArchiveNote;
import io.rialto.node.machine.chassis.ArchiveState;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.InMemoryState;
import io.rialto.node.machine.chassis.MachineMark;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.chassis.Segment;
import io.rialto.node.machine.chassis.Segments;
import io.rialto.proto.shape.MachineCalls;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The watermark, on a custom state machine, whose sign-up needs the audit log's names. */
class ArchiveRulesTest {
  private static final List<String> VOTERS = List.of("n1", "n2", "n3");
  private static final Operation POLICY =
      new Operation.SetArchive(new ArchiveState.Store("/archive", "", ""), 1_000);

  private final InMemoryState state = new InMemoryState();
  private Chassis chassis = new Chassis(state, Board.plugged(1));
  private long millis;
  private Segment segment;

  @BeforeEach
  void archiveAClosedStretch() {
    ClusterLife life = new ClusterLife(7, ClusterLife.FIRST_SESSION_MIN, false);
    apply(new Entry(1, 1, life, 6, new MachineMark("board", 1), "n1", 0, List.of(), List.of()));
    apply(pin("early"), new Operation.SetAccess(false, true));
    apply(POLICY);
    apply(pin("late"));
    millis = 5_000;
    apply();
    segment = segment(1, chassis.applied().index());
  }

  private static Segment segment(long first, long last) {
    return new Segment(new Segment.Content(first, last, 0, 0, 1, "aa", "bb"), 0, "name", 1, 1);
  }

  private static Operation pin(String user) {
    return new Operation.RequestCommand(
        "", "", new PluggedCommand(user, 0, MachineCalls.of(Board.note(user))));
  }

  private Entry next(Operation... operations) {
    return new Entry(
        chassis.applied().index() + 1, 1, "n1", millis, List.of(), List.of(operations));
  }

  private void apply(Operation... operations) {
    apply(next(operations));
  }

  private EntryResult apply(Entry entry) {
    EntryResult result = chassis.apply(entry, false);
    state.write(result.changes());
    return result;
  }

  private long confirm(String... nodes) {
    for (String node : nodes) {
      apply(new ArchiveNote.Confirm(node, 0, "name", VOTERS));
    }
    return ArchiveState.in(state).watermark();
  }

  @Test
  void theWatermarkWaitsForEveryVoter() {
    apply(new ArchiveNote.Propose(segment));

    assertThat(confirm("n1", "n2", "n2", "n9")).isZero();
    chassis = new Chassis(state, Board.plugged(1));
    assertThat(confirm("n3")).isEqualTo(segment.content().lastIndex());
  }

  @Test
  void noSegmentLeavesAGapOrReachesIntoTheOpenStretch() {
    apply(pin("open"));
    apply(
        new ArchiveNote.Propose(segment(2, 3)),
        new ArchiveNote.Propose(segment(1, chassis.applied().index())));

    assertThat(confirm("n1", "n2", "n3")).isZero();
  }

  @Test
  void aRestoredClusterTrustsNoConfirmationOfItsPredecessor() {
    apply(new ArchiveNote.Propose(segment));
    confirm("n1", "n2");
    ClusterLife life = new ClusterLife(8, ClusterLife.FIRST_SESSION_MIN, true);
    apply(new Entry(chassis.applied().index() + 1, 1, life, "n1", millis, List.of(), List.of()));

    assertThat(confirm("n3")).isZero();
  }

  @Test
  void aRestartedReplicaWithoutTheArchivedRowsDecidesSignUpsAlike() {
    apply(new ArchiveNote.Propose(segment));
    confirm("n1", "n2", "n3");
    Chassis pruned = new Chassis(Segments.withoutArchived(state.copy()), Board.plugged(1));
    Entry signUps =
        next(
            new Operation.SignUp("early", "hash"),
            new Operation.SignUp("late", "hash"),
            new Operation.SignUp("other", "hash"),
            pin("third"));

    EntryResult result = pruned.apply(signUps, false);

    assertThat(result.results())
        .extracting(each -> each.reply().outcome())
        .containsExactly(Outcome.USER_EXISTS, Outcome.USER_EXISTS, Outcome.OK, Outcome.OK);
    assertThat(result.hash()).isEqualTo(apply(signUps).hash());
  }
}
