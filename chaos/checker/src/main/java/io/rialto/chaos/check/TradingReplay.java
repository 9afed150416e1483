package io.rialto.chaos.check;

import io.rialto.chaos.audit.AuditLogException;
import io.rialto.chaos.audit.AuditLogReader;
import io.rialto.chaos.audit.AuditReplay;
import io.rialto.chaos.audit.Findings;
import io.rialto.chaos.audit.ReplayedAccount;
import io.rialto.chaos.audit.ReplayedCommand;
import io.rialto.chaos.audit.ReplyComparison;
import io.rialto.client.sdk.CommandResult;
import io.rialto.proto.trading.Reply;
import java.io.InputStream;

/** Replays by the trading rules. */
final class TradingReplay implements Replay {
  private final LogMatch match;
  private final ReplyComparison comparison;
  private final AccountReads reads;
  private final AuditReplay replay;
  private final LogWalk walk;

  TradingReplay(
      Findings findings, HistoryContents history, LogMatch match, int settledPerEntryMax) {
    this.match = match;
    comparison = new ReplyComparison(findings);
    reads = new AccountReads(findings, history.operations);
    boolean simulated = history.began != null && history.began.simulatedQuotes();
    replay = new AuditReplay(findings, simulated, settledPerEntryMax, this::accept);
    walk = new LogWalk(replay, reads, history.byNumber);
  }

  @Override
  public void run(InputStream xml) throws AuditLogException {
    new AuditLogReader().read(xml, walk);
    walk.finish();
  }

  /** While accounts are as right after the command. */
  private void accept(ReplayedCommand replayed) {
    match.accept(
        replayed.command().number(),
        replayed.command().timestampMillis(),
        replayed.refusedBySession(),
        (operation, result) -> compare(operation, result, replayed));
  }

  @SuppressWarnings("ReferenceEquality") // Its own result, and not an equal one of a resolve.
  private void compare(Operation operation, CommandResult result, ReplayedCommand replayed) {
    comparison.compare(operation.command(), result, replayed);
    Reply reply = result.reply();
    ReplayedAccount account = replay.account(replayed.command().user());
    boolean first = result == operation.result() && !reply.getDuplicate();
    if (first && reply.hasSummary() && account != null) {
      reads.compare(operation, reply.getSummary(), account, replayed.command().timestampMillis());
    }
  }

  @Override
  public Counts counts() {
    return new Counts(reads.compared(), walk.events(), replay.quotesSeen(), replay.users().size());
  }
}
