package io.rialto.node.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.junit.jupiter.api.Test;

class InlineRepliesTest {
  private final List<String> taken = new ArrayList<>();
  private final List<Runnable> otherThread = new ArrayList<>();
  private final ClientCall.Listener<AppendEntriesReplyProto> network =
      new InlineReplies.Dispatcher<>(
          new ClientCall.Listener<>() {
            @Override
            public void onMessage(AppendEntriesReplyProto reply) {
              taken.add(reply.getResult().name());
            }

            @Override
            public void onClose(Status status, Metadata trailers) {
              taken.add("closed");
            }
          },
          otherThread::add);

  @Test
  void onlyAnAcknowledgementIsTakenAtOnceAndItOvertakesNothing() {
    reply(AppendResult.SUCCESS);
    reply(AppendResult.INCONSISTENCY);
    reply(AppendResult.SUCCESS);
    assertThat(taken).containsExactly("SUCCESS");

    otherThread.remove(0).run();
    reply(AppendResult.SUCCESS);
    network.onClose(Status.UNAVAILABLE, new Metadata());
    assertThat(taken).containsExactly("SUCCESS", "INCONSISTENCY", "SUCCESS", "SUCCESS");

    otherThread.remove(0).run();
    assertThat(taken).endsWith("closed");
  }

  private void reply(AppendResult result) {
    network.onMessage(AppendEntriesReplyProto.newBuilder().setResult(result).build());
  }
}
