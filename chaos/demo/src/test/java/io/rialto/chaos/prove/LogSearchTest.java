package io.rialto.chaos.prove;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.chaos.audit.AuditLogException;
import io.rialto.chaos.audit.Claim;
import io.rialto.client.sdk.CommandResult;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.Reply;
import io.rialto.workloads.FinishedCommand;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** It finds each way in which a command can have gone wrong. */
class LogSearchTest {

  private static FinishedCommand answered(long number, CommandResult.Kind kind) {
    Reply reply = Reply.newBuilder().setLogIndex(number).build();
    return new FinishedCommand(
        number, Command.getDefaultInstance(), new CommandResult(kind, reply, 1, 1, 1), 0, 1);
  }

  private static String event(String element, long number) {
    return "<"
        + element
        + "><timestamp>1</timestamp><server>n1</server><transactionNum>"
        + number
        + "</transactionNum><command>QUOTE</command><username>a</username></"
        + element
        + ">";
  }

  private static List<Boolean> judged(List<FinishedCommand> commands, String... events)
      throws AuditLogException {
    LogSearch search = new LogSearch();
    String xml = "<log>" + String.join("", events) + "</log>";
    search.read(new ByteArrayInputStream(xml.getBytes(StandardCharsets.UTF_8)));
    return search.judge(commands).stream().map(Claim::holds).toList();
  }

  @Test
  void whatStandsThereOnceAsItWasAnsweredIsFine() throws AuditLogException {
    List<FinishedCommand> commands =
        List.of(answered(1, CommandResult.Kind.DONE), answered(2, CommandResult.Kind.REJECTED));
    assertThat(
            judged(
                commands, event("userCommand", 1), event("userCommand", 2), event("errorEvent", 2)))
        .containsExactly(true, true, true);
  }

  @Test
  void whatIsMissingIsLost() throws AuditLogException {
    assertThat(judged(List.of(answered(1, CommandResult.Kind.DONE)), event("userCommand", 2)))
        .containsExactly(true, false, true);
  }

  @Test
  void whatWasRefusedThoughItWasAnsweredAsDoneIsLost() throws AuditLogException {
    assertThat(
            judged(
                List.of(answered(1, CommandResult.Kind.DONE)),
                event("userCommand", 1),
                event("errorEvent", 1)))
        .containsExactly(true, false, true);
  }

  @Test
  void whatStandsThereTwiceWasDoneTwice() throws AuditLogException {
    assertThat(
            judged(
                List.of(answered(1, CommandResult.Kind.DONE)),
                event("userCommand", 1),
                event("userCommand", 1)))
        .containsExactly(true, true, false);
  }

  @Test
  void aCommandThatWasRejectedBeforeTheLogLeavesNoVerdict() {
    FinishedCommand logged = answered(1, CommandResult.Kind.REJECTED);

    assertThat(LogSearch.doubt(List.of(logged))).isEmpty();
    assertThat(LogSearch.doubt(List.of(logged, answered(0, CommandResult.Kind.REJECTED))))
        .get()
        .asString()
        .startsWith("1 of 2 commands were rejected before they reached the log");
    assertThat(LogSearch.doubt(List.of())).contains("no command was sent");
  }

  @Test
  void aCommandThatWasDoneWithoutALogIndexIsLost() throws AuditLogException {
    assertThat(judged(List.of(answered(0, CommandResult.Kind.DONE))))
        .containsExactly(true, false, true);
  }

  @Test
  void whatHasNoAnswerIsSaid() throws AuditLogException {
    assertThat(judged(List.of(answered(1, CommandResult.Kind.UNKNOWN)), event("userCommand", 1)))
        .containsExactly(false, true, true);
  }
}
