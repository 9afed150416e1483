package io.rialto.node.plugged;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Message;
import io.rialto.client.sdk.Commands;
import io.rialto.machine.Context;
import io.rialto.machine.RowReader;
import io.rialto.node.clock.NodeClock;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.machine.chassis.Body;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.Code;
import io.rialto.node.machine.chassis.CodePart;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.InMemoryState;
import io.rialto.node.machine.chassis.MachineMark;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.plugged.BoardProto.Note;
import io.rialto.node.plugged.BoardProto.Notes;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.shape.MachineCalls;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Outages, restores and deadlines. The state is opened again before each entry, as after a
 * snapshot.
 */
class CallbacksTest {
  private static final ClusterLife RESTORED =
      new ClusterLife(8, ClusterLife.FIRST_SESSION_MIN, true);
  private static final MachineMark BOARD = new MachineMark("board", 1);

  private final Plugged machine = new Plugged(new Mailbox());
  private final InMemoryState state = new InMemoryState();
  private long index;

  @BeforeEach
  void begin() {
    apply(10_000, new ClusterLife(7, ClusterLife.FIRST_SESSION_MIN, false), null);
  }

  @Test
  void onlyAGapOfMoreThanTwoSecondsIsAnOutage() {
    apply(12_000, null, null);
    apply(14_001, null, null);
    apply(14_002, null, null);

    assertThat(callbacks()).containsExactly("callback 14001 resumed 12000");
  }

  @Test
  void aJarThatArrivesInPartsHidesNoRestoreAndNoOutage() {
    Code jar = Edition.jar(Mailbox.class, 3_000);
    apply(11_000, RESTORED, jar.part(0, 1_000));
    apply(12_000, null, jar.part(1_000, 1_000));
    apply(13_000, null, jar.part(2_000, 9_000));
    apply(14_000, null, null);

    assertThat(callbacks())
        .containsExactly("callback 13000 restored", "callback 13000 resumed 10000");
  }

  @Test
  void queriesSeeNoTimePassWhileAJarArrives() {
    Plugged telling =
        new Plugged(
            new Mailbox() {
              @Override
              public Message query(Message query, Context context, RowReader rows) {
                return Notes.newBuilder().addTexts("at " + context.timeMillis()).build();
              }
            });
    apply(15_000, null, Edition.jar(Mailbox.class, 3_000).part(0, 1_000));

    Body reply =
        telling
            .query(MachineCalls.of(Mailbox.prefix("")), new Context(15_000, "", true, 1), state)
            .body();

    assertThat(Mailbox.texts(PluggedReply.bytesOf(reply))).containsExactly("at 10000");
  }

  @Test
  void workThatIsDueNowAndMakesNoProgressAsksForNoEntry() {
    apply(10_000, null, null, due("due stuck", 10_100));

    assertThat(apply(10_100, null, null).nextDueMillis()).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void overdueWorkAsksForEntriesOnlyWhileItMakesProgress() {
    assertThat(
            apply(10_000, null, null, due("due a", 10_100), due("due stuck", 10_100))
                .nextDueMillis())
        .isEqualTo(10_100);
    assertThat(apply(10_200, null, null).nextDueMillis()).isEqualTo(10_200);
    assertThat(apply(10_210, null, null).nextDueMillis()).isEqualTo(Long.MAX_VALUE);
  }

  /** The clock moves by less than a tick in all. */
  @Test
  void theLeaderWritesAnEntryAtTheDeadlineAndPausesBeforeTheNext() {
    AtomicLong millis = new AtomicLong(1_000_000);
    NodeClock clock =
        new NodeClock() {
          @Override
          public long millis() {
            return millis.get();
          }

          @Override
          public long nanos() {
            return TimeUnit.MILLISECONDS.toNanos(millis.get());
          }
        };
    try (TestNode node = new TestNode(machine, clock)) {
      node.execute(Commands.call("alice", due("due a", 1_000_100)));
      node.execute(Commands.call("alice", due("due b", 1_000_100)));

      for (long now : new long[] {1_000_100, 1_000_110}) {
        millis.set(now);
        await()
            .atMost(TestNode.PATIENCE)
            .until(() -> node.machine.standing().applied().logTimeMillis() == now);
      }

      assertThat(node.machine.log())
          .extracting(LogEntry::getStampMillis)
          .endsWith(1_000_000L, 1_000_100L, 1_000_110L);
    }
  }

  @Test
  void format5DoesNotRunItAsTheConfiguredJar() {
    Entry first = new Entry(1, 1, RESTORED, 0, BOARD, "n1", 0, List.of(), List.of());

    assertThatThrownBy(() -> new Chassis(new InMemoryState(), machine).apply(first, false))
        .hasMessageContaining("needs storage format 8");
  }

  private static Note due(String text, long millis) {
    return Note.newBuilder().setText(text).setUntilMillis(millis).build();
  }

  private EntryResult apply(long millis, ClusterLife life, CodePart part, Note... notes) {
    List<Operation> commands =
        Stream.of(notes)
            .<Operation>map(
                note ->
                    new Operation.RequestCommand(
                        "", "", new PluggedCommand("alice", 0, MachineCalls.of(note))))
            .toList();
    EntryResult result =
        new Chassis(state, machine)
            .apply(
                new Entry(++index, 1, life, 8, BOARD, part, "n1", millis, List.of(), commands),
                false);
    state.write(result.changes());
    return result;
  }

  private List<String> callbacks() {
    return new PluggedRows(state)
        .list("callback", Note.parser()).stream().map(Note::getText).toList();
  }
}
