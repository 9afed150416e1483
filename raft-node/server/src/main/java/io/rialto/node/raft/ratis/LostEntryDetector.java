package io.rialto.node.raft.ratis;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;

/**
 * Notices that a follower lacks entries that it has acknowledged to this leader. A refusal is
 * compared with what had been acknowledged when its request was made, so the order of the replies
 * does not matter. Thread-safe.
 */
final class LostEntryDetector {
  /** The reply to an older request is not judged. */
  private static final int REQUESTS_MAX = 256;

  private final Request[] requests = new Request[REQUESTS_MAX];
  private long reportedMatchIndex = -1;

  private record Request(long callId, long previousIndex, long matchIndex) {}

  synchronized void sending(AppendEntriesRequestProto request, long matchIndex) {
    long callId = request.getServerRequest().getCallId();
    requests[Math.floorMod(callId, REQUESTS_MAX)] =
        new Request(callId, request.getPreviousLog().getIndex(), matchIndex);
  }

  /** True once for a loss, and again only after the follower has acknowledged more than before. */
  synchronized boolean showsNewLoss(AppendEntriesReplyProto reply) {
    long callId = reply.getServerReply().getCallId();
    Request request = requests[Math.floorMod(callId, REQUESTS_MAX)];
    if (reply.getResult() != AppendResult.INCONSISTENCY
        || request == null
        || request.callId() != callId) {
      return false;
    }
    // A follower also refuses entries that it has committed, and a previous one that it has purged.
    long next = reply.getNextIndex();
    boolean lacksNext = next <= request.previousIndex() && next > reply.getFollowerCommit();
    if (!lacksNext || next > request.matchIndex() || request.matchIndex() <= reportedMatchIndex) {
      return false;
    }
    reportedMatchIndex = request.matchIndex();
    return true;
  }
}
