package io.rialto.node.plugged;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.machine.chassis.AccessReader;
import io.rialto.node.machine.chassis.ArchiveNote;
import io.rialto.node.machine.chassis.ArchiveState;
import io.rialto.node.machine.chassis.AuditIndex;
import io.rialto.node.machine.chassis.Blueprint;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.ChassisLimits;
import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.InMemoryState;
import io.rialto.node.machine.chassis.Keys;
import io.rialto.node.machine.chassis.LogClock;
import io.rialto.node.machine.chassis.LogRanges;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.chassis.Retention;
import io.rialto.node.machine.chassis.Role;
import io.rialto.node.machine.chassis.Segment;
import io.rialto.node.machine.chassis.Segments;
import io.rialto.node.machine.rows.Table;
import io.rialto.node.machine.trading.Command;
import io.rialto.node.machine.trading.CommandKind;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.trading.HostedTrading;
import io.rialto.proto.shape.MachineCalls;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a retention period moves the watermark, and that no rule misses what is below it. */
class RetentionRulesTest {
  private static final long MINUTE = 60_000;
  private static final long YEAR = 365 * 24 * 60 * MINUTE;
  private static final Operation ARCHIVE =
      new Operation.SetArchive(new ArchiveState.Store("/archive", "", ""), 1_000);
  private static final Operation ARCHIVE_OFF =
      new Operation.SetArchive(new ArchiveState.Store("", "", ""), 0);

  private final InMemoryState state = new InMemoryState();
  private Blueprint blueprint = Board.plugged(1);
  private Chassis chassis;
  private long millis = 50 * YEAR;

  /** The board cannot be rewound. */
  private void beginTrading() {
    blueprint = new HostedTrading(MachineLimits.standard());
    begin(10);
  }

  private void begin(int format) {
    chassis = new Chassis(state, blueprint);
    ClusterLife life = new ClusterLife(7, ClusterLife.FIRST_SESSION_MIN, false);
    apply(new Entry(1, 1, life, format, blueprint.mark(), "n1", millis, List.of(), List.of()));
  }

  private Operation command(String user) {
    return new Operation.RequestCommand(
        "",
        "",
        blueprint instanceof HostedTrading
            ? new Command(CommandKind.ADD, user, "", 1, "", 0)
            : new PluggedCommand(user, 0, MachineCalls.of(Board.note(user))));
  }

  private Operation by(String user, Operation operation) {
    return new Operation.ByUser(user, AccessReader.user(state, user).version(), operation);
  }

  private static Operation keep(long periodMillis) {
    return new Operation.SetRetention(periodMillis);
  }

  private long nextIndex() {
    return chassis.applied().index() + 1;
  }

  private Entry next(Operation... operations) {
    return new Entry(nextIndex(), 1, "n1", millis, List.of(), List.of(operations));
  }

  /** A replica that has just restarted, and deleted all that it may, must agree on every entry. */
  private EntryResult apply(Entry entry) {
    byte[] hash =
        new Chassis(Segments.withoutArchived(state), blueprint).apply(entry, false).hash();
    EntryResult result = chassis.apply(entry, false);
    assertThat(hash).isEqualTo(result.hash());
    state.write(result.changes());
    return result;
  }

  private Outcome outcome(Operation operation) {
    return apply(next(operation)).results().get(0).reply().outcome();
  }

  private long write(String user) {
    return apply(next(command(user))).index();
  }

  /** Ticks of a quiet cluster. */
  private void pass(long seconds) {
    for (long left = seconds; left > 0; left -= 5) {
      millis += 1_000 * Math.min(5, left);
      apply(next());
    }
  }

  private void rewind(long byMillis) {
    millis -= byMillis;
    apply(
        new Entry(nextIndex(), 1, "n1", millis, List.of(new LogClock.RewindRequest()), List.of()));
    assertThat(chassis.applied().logTimeMillis()).isEqualTo(millis);
  }

  private long deletedUpTo() {
    return ArchiveState.in(state).deletedUpTo();
  }

  @Test
  void itIsOffByDefaultAndNeedsFormat10AndAnAdministrator() {
    begin(9);
    assertThat(outcome(keep(MINUTE))).isEqualTo(Outcome.RULE_FAILED);
    apply(new Entry(nextIndex(), 1, null, 10, null, "n1", millis, List.of(), List.of()));
    outcome(new Operation.PutUser("otto", true, Role.OPERATOR, null, null));
    assertThat(outcome(by("otto", keep(MINUTE)))).isEqualTo(Outcome.PERMISSION_DENIED);

    pass(200);

    assertThat(deletedUpTo()).isZero();
    assertThat(state.get(Table.META, Keys.ARCHIVE)).isNull();
  }

  @Test
  void aQuietClusterDeletesInTimeAndThenRests() {
    begin(10);
    outcome(keep(MINUTE));
    pass(1);
    long index = write("ann");
    pass(60);
    assertThat(deletedUpTo()).isLessThan(index);

    pass(20);
    long watermark = deletedUpTo();
    assertThat(watermark).isGreaterThanOrEqualTo(index);
    pass(200);
    assertThat(deletedUpTo()).isEqualTo(watermark);
  }

  @Test
  void eventsFromBeforeSteadyTimeAgeFromTheSettingOn() {
    begin(6);
    long index = write("ann");
    millis += YEAR;
    apply(new Entry(nextIndex(), 1, null, 10, null, "n1", millis, List.of(), List.of()));
    outcome(keep(MINUTE));

    pass(60);
    assertThat(deletedUpTo()).isZero();
    pass(10);
    assertThat(deletedUpTo()).isGreaterThan(index);
  }

  /** To the rules, an outage and the restore of an old backup are such jumps too. */
  @Test
  void aJumpAndItsRewindEraseNothingEarlyAndKeepNothingForGood() {
    beginTrading();
    outcome(keep(MINUTE));
    pass(30);
    millis += YEAR;
    long future = write("ann");
    rewind(YEAR);
    pass(29);
    assertThat(deletedUpTo()).isZero();

    pass(31);
    assertThat(deletedUpTo()).isPositive().isLessThan(future);
    pass(10);
    assertThat(deletedUpTo()).isGreaterThanOrEqualTo(future);
  }

  @Test
  void aLongerPeriodHoldsAndAShorterOneActsAtOnce() {
    begin(10);
    long index = write("ann");
    outcome(keep(MINUTE));
    pass(65);
    outcome(keep(10 * MINUTE));
    pass(100);
    assertThat(deletedUpTo()).isZero();

    outcome(keep(2 * MINUTE));
    assertThat(deletedUpTo()).isGreaterThan(index);
  }

  @Test
  void offStopsTheWatermarkAndRemembersWhatMovedIt() {
    begin(10);
    outcome(new Operation.PutUser("root", true, Role.ADMINISTRATOR, null, null));
    outcome(by("root", keep(MINUTE)));
    Retention.Setting setting = new Retention.Setting(MINUTE, "root", millis);
    pass(70);
    long index = write("ann");
    outcome(keep(0));
    pass(200);

    assertThat(deletedUpTo()).isPositive().isLessThan(index);
    assertThat(Retention.in(state).isOn()).isFalse();
    assertThat(Retention.in(state).deletedBy()).isEqualTo(setting);
  }

  @Test
  void anArchiveAndARetentionPeriodExcludeEachOther() {
    begin(10);
    outcome(keep(MINUTE));
    assertThat(outcome(ARCHIVE)).isEqualTo(Outcome.RULE_FAILED);
    outcome(keep(0));
    assertThat(outcome(ARCHIVE)).isEqualTo(Outcome.OK);
    assertThat(outcome(keep(MINUTE))).isEqualTo(Outcome.RULE_FAILED);
    outcome(ARCHIVE_OFF);
    assertThat(outcome(keep(MINUTE))).isEqualTo(Outcome.OK);
    pass(70);
    outcome(keep(0));

    assertThat(outcome(ARCHIVE)).isEqualTo(Outcome.RULE_FAILED);
    assertThat(outcome(new Operation.DeclareLost(new LogRanges.Range(1, 3))))
        .isEqualTo(Outcome.RULE_FAILED);
  }

  @Test
  void aSegmentThatWasOnlyProposedCountsAsAnArchive() {
    begin(10);
    outcome(ARCHIVE);
    pass(5);
    Segment.Content content = new Segment.Content(1, 2, 0, 0, 1, "aa", "bb");
    outcome(new ArchiveNote.Propose(new Segment(content, 0, "name", 1, 1)));
    outcome(ARCHIVE_OFF);

    assertThat(outcome(keep(MINUTE))).isEqualTo(Outcome.RULE_FAILED);
  }

  @Test
  void namesStayTakenAndAnUpgradeToPremiumRestoresNothing() {
    begin(10);
    write("early");
    outcome(new Operation.SetAccess(false, true));
    outcome(keep(MINUTE));
    long index = write("late");
    pass(80);
    assertThat(deletedUpTo()).isGreaterThanOrEqualTo(index);

    assertThat(List.of("early", "late", "other"))
        .map(name -> outcome(new Operation.SignUp(name, "hash")))
        .containsExactly(Outcome.USER_EXISTS, Outcome.USER_EXISTS, Outcome.OK);
    outcome(new Operation.PutUser("other", false, null, true, null));
    assertThat(state.get(Table.RESTORES, Keys.userStart("other"))).isNull();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void whateverHappensNoEventGoesBeforeItsPeriodIsOver(long seed) {
    Random random = new Random(seed);
    TreeMap<Long, Long> steadyByIndex = new TreeMap<>();
    long period = MINUTE;
    beginTrading();
    outcome(keep(period));
    steadyByIndex.put(chassis.applied().index(), chassis.standing().steadyMillis());
    for (int step = 0; step < 600; step++) {
      long before = deletedUpTo();
      switch (random.nextInt(40)) {
        case 0 -> {
          period = random.nextInt(4) * MINUTE;
          outcome(keep(period));
        }
        case 1 -> {
          millis += random.nextLong(YEAR / 12);
          apply(next());
        }
        case 2 -> rewind(1 + random.nextLong(YEAR / 12));
        case 3, 4, 5, 6, 7, 8, 9, 10, 11, 12 -> write("user" + random.nextInt(9));
        default -> pass(1 + random.nextInt(5));
      }
      long now = chassis.standing().steadyMillis();
      steadyByIndex.put(chassis.applied().index(), now);
      if (deletedUpTo() != before) {
        assertThat(period).isPositive();
        assertThat(deletedUpTo()).isBetween(before, AuditIndex.indexedUpTo(state));
        assertThat(now - steadyByIndex.ceilingEntry(deletedUpTo()).getValue())
            .isGreaterThanOrEqualTo(period + ChassisLimits.STEADY_STEP_MILLIS_MAX);
      }
    }
    assertThat(deletedUpTo()).isPositive();
  }
}
