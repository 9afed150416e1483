package io.rialto.client.sdk;

import static io.rialto.client.sdk.Commands.add;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("P6")
class CommandDeskTest {

  /** A caller that races with close adds to the inbox and then refuses what it finds there. */
  @Test
  void aTimerThatOutlivesTheCloseLeavesALateCommandToItsCaller() {
    VirtualClients virtual = new VirtualClients();
    virtual.hold();
    Wires wires = virtual.wires(ClientOptions.of(List.of("nobody:1")));
    Inbox inbox = new Inbox();
    List<PendingCommand> ended = new ArrayList<>();
    CommandDesk desk =
        new CommandDesk(wires, inbox, new SeenLog(), (command, result) -> ended.add(command));
    PendingCommand early = command(0);
    inbox.add(early);
    virtual.execute(desk::pump);
    virtual.execute(
        () -> {
          wires.close();
          desk.close("the client was closed");
        });

    PendingCommand late = command(1);
    inbox.add(late);
    virtual.advance(Duration.ofSeconds(1));

    assertThat(ended).containsExactly(early);
    assertThat(inbox.take()).containsExactly(late);
  }

  @Test
  void aCommandThatWaitedForRoomEndsAtItsOwnDeadlineNotAtThatOfTheOneBeforeIt() {
    VirtualClients virtual = new VirtualClients();
    virtual.hold();
    Wires wires = virtual.wires(ClientOptions.of(List.of("nobody:1")));
    Inbox inbox = new Inbox();
    List<PendingCommand> ended = new ArrayList<>();
    CommandDesk desk =
        new CommandDesk(wires, inbox, new SeenLog(), (command, result) -> ended.add(command));
    PendingCommand waited =
        new PendingCommand(
            1, add("bob", 1), Duration.ofSeconds(1).toNanos(), VirtualClients.future(), true);
    inbox.add(command(0));
    inbox.add(waited);

    virtual.execute(desk::pump);
    virtual.advance(Duration.ofMillis(1_100));

    assertThat(ended).containsExactly(waited);
  }

  private static PendingCommand command(long order) {
    return new PendingCommand(
        order, add("alice", 1), Duration.ofMinutes(1).toNanos(), VirtualClients.future(), true);
  }
}
