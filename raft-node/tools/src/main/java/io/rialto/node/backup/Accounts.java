package io.rialto.node.backup;

import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.trading.AccountReader;
import io.rialto.node.raft.StateView;
import io.rialto.node.raft.apply.ReplayedState;
import io.rialto.node.trading.TradingReplies;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SummaryReply;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;

/** Writes every account of a state down, as a node answers who reads them all. */
final class Accounts {

  private Accounts() {}

  /** First a message that says which state it is, then one for each user, each after its length. */
  static void write(ReplayedState state, OutputStream out) throws IOException {
    try (StateView view = state.view()) {
      SummaryReply moment =
          SummaryReply.newBuilder()
              .setCode(ResultCode.OK)
              .setLogIndex(state.index())
              .setLogTimeMillis(view.applied().logTimeMillis())
              .setClusterLife(ClusterLife.idIn(view))
              .build();
      moment.writeDelimitedTo(out);
      AccountReader.users(
          view,
          user -> {
            write(
                moment.toBuilder()
                    .setSummary(TradingReplies.summary(AccountReader.summary(view, user)))
                    .build(),
                out);
            return true;
          });
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private static void write(SummaryReply account, OutputStream out) {
    try {
      account.writeDelimitedTo(out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
