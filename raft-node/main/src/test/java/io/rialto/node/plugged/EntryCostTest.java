package io.rialto.node.plugged;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.Message;
import io.rialto.client.sdk.Commands;
import io.rialto.machine.Context;
import io.rialto.machine.RowReader;
import io.rialto.machine.RowWriter;
import io.rialto.machine.Service;
import io.rialto.machine.ServiceV2;
import io.rialto.machine.plugin.RuleLimits;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.ingress.TestStream;
import io.rialto.node.machine.chassis.Cost;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.plugged.BoardProto.Note;
import io.rialto.node.plugged.BoardProto.Notes;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SessionCommand;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Small commands that cost much: what the leader and the state machine put into one entry. */
@Tag("P7")
class EntryCostTest {
  private static final int POSTER_BYTES = 250_000;

  private final AtomicInteger posters = new AtomicInteger();
  private final List<Long> entryBytes = new CopyOnWriteArrayList<>();
  private final List<EntryResult> overflowed = new CopyOnWriteArrayList<>();
  private TestNode node;

  /** A note's text says what to do, and its time how often. */
  private class Room implements Service {
    @Override
    public ServiceDescriptor contract() {
      return BoardProto.getDescriptor().findServiceByName("Board");
    }

    @Override
    public Message execute(Message command, Context context, RowWriter rows) {
      Note note = (Note) command;
      for (int row = 0; row < note.getUntilMillis(); row++) {
        switch (note.getText()) {
          case "rewrite" -> rows.put("unread/".repeat(30) + row, Note.getDefaultInstance());
          case "read" -> rows.get("missing", Note.parser());
          default ->
              rows.put("poster" + posters.incrementAndGet(), Board.note("x".repeat(POSTER_BYTES)));
        }
      }
      return Notes.getDefaultInstance();
    }

    @Override
    public Message query(Message query, Context context, RowReader rows) {
      return Notes.getDefaultInstance();
    }
  }

  private final class RoomAtLevel2 extends Room implements ServiceV2 {}

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void anEntryRecordsAChangedKeyOnce() {
    start(2);
    seemCheap();

    List<Reply> replies = send(Collections.nCopies(16, command("alice", "rewrite", 1_000)));

    assertThat(replies).extracting(Reply::getLogIndex).containsOnly(replies.get(0).getLogIndex());
    assertThat(Collections.max(entryBytes)).as("each key twice").isBetween(420_000L, 450_000L);
  }

  @ParameterizedTest
  @CsvSource({"1, post, 24", "2, post, 24", "1, read, 50000", "2, read, 50000"})
  void commandsThatSuddenlyCostMoreGoIntoLaterEntriesInOrder(int level, String work, int count) {
    start(level);
    seemCheap();
    List<Command> commands = new ArrayList<>(Collections.nCopies(8, command("alice", work, count)));
    commands.add(command("bob", work, 0));

    List<Reply> replies = send(commands);

    assertThat(replies).extracting(Reply::getCode).containsOnly(ResultCode.OK);
    assertThat(replies.subList(0, 8)).extracting(Reply::getNumber).isSorted();
    assertThat(overflowed.get(0).costs().fitting()).isEqualTo(3);
    assertThat(overflowed.get(0).costs().each().subList(3, 9)).containsOnly(Cost.NONE);
    assertThat(replies.get(8).getNumber())
        .as("bob's turn is next")
        .isEqualTo(replies.get(2).getNumber() + 1);
    assertThat(Collections.max(entryBytes)).isLessThan(4L * 24 * POSTER_BYTES);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void anEntrysFirstCommandAlwaysRuns(int level) {
    start(level);
    seemCheap();

    List<Reply> replies = send(Collections.nCopies(2, command("alice", "post", 68)));

    assertThat(replies).extracting(Reply::getCode).containsOnly(ResultCode.OK);
    assertThat(replies).extracting(Reply::getLogIndex).doesNotHaveDuplicates();
  }

  @Test
  void aCommandOverTheLimitIsRejectedBeforeItHasFilledTheHeap() {
    start(2);

    Reply reply = node.execute(command("alice", "post", 1_000_000));

    assertThat(reply.getCode()).isEqualTo(ResultCode.RULE_FAILED);
    assertThat(reply.getMessage()).contains("over the limit of 33554432 bytes");
    assertThat((long) posters.get() * POSTER_BYTES).isLessThan(40_000_000);
    assertThat(node.execute(command("alice", "post", 1)).getCode()).isEqualTo(ResultCode.OK);
  }

  @Test
  void whatDidNotFitGoesBackToItsCallerIfTheLeaderHasChanged() {
    start(2);
    seemCheap();
    TestStream stream = node.openStream();
    node.machine.hold();
    Command costly = command("alice", "read", RuleLimits.ENTRY_FULL_ROW_ACCESSES);
    stream.send(stream.command(1, 0, costly), stream.command(2, 1, costly));
    await().atMost(TestNode.PATIENCE).until(() -> node.machine.heldEntries() > 0);

    node.machine.elect("n2", false);
    node.machine.release();

    assertThat(stream.reply(2).getCode()).isIn(ResultCode.OVERLOADED, ResultCode.NOT_LEADER);
  }

  private Plugged room(int level) {
    // No time passes in these rules, so that the host's speed does not size the entries.
    return new Plugged(level == 1 ? new Room() : new RoomAtLevel2(), new RuleWatch(() -> 0));
  }

  private void start(int level) {
    node = new TestNode(room(level), List.of());
    node.machine.onApplied(
        result -> {
          long[] bytes = {0};
          result
              .changes()
              .forEach(
                  (table, key, value) ->
                      bytes[0] += key.length + (value == null ? 0 : value.length));
          entryBytes.add(bytes[0]);
          if (result.costs().fitting() < result.results().size()) {
            overflowed.add(result);
          }
        });
  }

  /** After these, the leader puts a window of 16 commands into an entry. */
  private void seemCheap() {
    for (int entry = 0; entry < 5; entry++) {
      node.execute(command("alice", "read", 0));
    }
  }

  /** In one batch and without predecessors, so that only the leader keeps their order. */
  private List<Reply> send(List<Command> commands) {
    TestStream stream = node.openStream();
    stream.send(
        IntStream.range(0, commands.size())
            .mapToObj(at -> stream.command(at + 1, 0, commands.get(at)))
            .toArray(SessionCommand[]::new));
    return IntStream.rangeClosed(1, commands.size()).mapToObj(stream::reply).toList();
  }

  private static Command command(String user, String work, int count) {
    return Commands.call(user, Note.newBuilder().setText(work).setUntilMillis(count).build());
  }
}
