package io.rialto.node.raft.safety;

import io.rialto.proto.cluster.KnownAddresses;
import io.rialto.proto.cluster.MemberMove;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.Message;
import org.apache.ratis.util.JavaUtils;

/** Reads Ratis' requests and replies. */
final class Messages {
  /** The field of a request in which {@code MoveGossip} sends the moves. */
  private static final int MOVES_FIELD = 1_002;

  private Messages() {}

  /** Those that the sender knows. */
  static List<MemberMove> moves(Object request) {
    return ((Message) request)
        .getUnknownFields().getField(MOVES_FIELD).getLengthDelimitedList().stream()
            .map(
                told ->
                    JavaUtils.callAsUnchecked(() -> KnownAddresses.parseFrom(told.toByteArray())))
            .flatMap(known -> known.getMovesList().stream())
            .toList();
  }

  static String sender(Object request) {
    return ((RaftRpcRequestProto) header(request)).getRequestorId().toStringUtf8();
  }

  static boolean isSuccess(Object reply) {
    return ((RaftRpcReplyProto) header(reply)).getSuccess();
  }

  private static Object header(Object message) {
    return ((Message) message)
        .getField(((Message) message).getDescriptorForType().findFieldByNumber(1));
  }

  static List<String> ids(List<RaftPeerProto> peers) {
    return peers.stream().map(peer -> peer.getId().toStringUtf8()).sorted().toList();
  }

  static TermIndex lastEntry(AppendEntriesRequestProto append) {
    return TermIndex.valueOf(append.getEntries(append.getEntriesCount() - 1));
  }

  static boolean answers(Object reply, Object request) {
    return !(reply instanceof AppendEntriesReplyProto append)
        || append.getServerReply().getCallId()
            == ((RaftRpcRequestProto) header(request)).getCallId();
  }

  static String describe(Object message) {
    if (message instanceof AppendEntriesRequestProto append) {
      return "append of "
          + sender(append)
          + " in term "
          + append.getLeaderTerm()
          + ", commit "
          + append.getLeaderCommit()
          + ", after "
          + TermIndex.valueOf(append.getPreviousLog())
          + (append.getEntriesCount() == 0 ? "" : " to " + lastEntry(append));
    }
    if (message instanceof RequestVoteRequestProto vote) {
      return (vote.getPreVote() ? "pre-vote" : "vote")
          + " for "
          + sender(vote)
          + " in term "
          + vote.getCandidateTerm()
          + " with "
          + TermIndex.valueOf(vote.getCandidateLastEntry());
    }
    if (message instanceof InstallSnapshotRequestProto install) {
      SnapshotChunkProto chunk = install.getSnapshotChunk();
      return (chunk.getDone() ? "last chunk " : "chunk ")
          + chunk.getRequestIndex()
          + " of "
          + sender(install)
          + " in term "
          + install.getLeaderTerm()
          + ", snapshot "
          + TermIndex.valueOf(chunk.getTermIndex());
    }
    if (message instanceof StartLeaderElectionRequestProto) {
      return "leadership transfer from " + sender(message);
    }
    if (message instanceof AppendEntriesReplyProto reply) {
      return reply.getResult() + ", next " + reply.getNextIndex();
    }
    if (message instanceof InstallSnapshotReplyProto reply) {
      return reply.getResult().toString();
    }
    return isSuccess(message) ? "granted" : "refused";
  }
}
