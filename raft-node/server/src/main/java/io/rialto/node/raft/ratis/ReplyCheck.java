package io.rialto.node.raft.ratis;

import io.rialto.node.process.ExitCode;
import io.rialto.node.process.FailStop;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;

/**
 * The last line of defence: withholds a reply that would break a Raft rule, and halts the node.
 * State hashes cannot show such a fault, because after a lost entry all replicas agree. It compares
 * a few numbers and does no I/O. Thread-safe.
 */
final class ReplyCheck implements ServerInterceptor {
  private final LongSupplier syncedIndex;
  private final FailStop failStop;

  // Guarded by this.
  private long truncatedInTerm;
  private long acknowledgedInTerm;
  private TermIndex acknowledged = TermIndex.INITIAL_VALUE;
  private RequestVoteRequestProto vote = RequestVoteRequestProto.getDefaultInstance();

  ReplyCheck(LongSupplier syncedIndex, FailStop failStop) {
    this.syncedIndex = syncedIndex;
    this.failStop = failStop;
  }

  /** A leader may remove what this node has acknowledged, or is about to, to earlier leaders. */
  synchronized void truncating(long leaderTerm) {
    truncatedInTerm = leaderTerm;
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    // Ratis answers a stream's requests in order, except for heartbeats.
    Queue<Object> unanswered = new ConcurrentLinkedQueue<>();
    ServerCall<Q, R> checked =
        new SimpleForwardingServerCall<>(call) {
          @Override
          public void sendMessage(R reply) {
            Optional<String> violation = check(reply, unanswered);
            if (violation.isEmpty()) {
              super.sendMessage(reply);
            } else {
              failStop.halt(
                  ExitCode.ENGINE,
                  "a reply that breaks a Raft rule was withheld: " + violation.get(),
                  null);
            }
          }
        };
    return new SimpleForwardingServerCallListener<>(next.startCall(checked, headers)) {
      @Override
      public void onMessage(Q request) {
        if (request instanceof RequestVoteRequestProto
            || request instanceof InstallSnapshotRequestProto
            || (request instanceof AppendEntriesRequestProto append
                && append.getEntriesCount() > 0)) {
          unanswered.add(request);
        }
        super.onMessage(request);
      }
    };
  }

  private Optional<String> check(Object reply, Queue<Object> unanswered) {
    if (reply instanceof AppendEntriesReplyProto append && !append.getIsHearbeat()) {
      AppendEntriesRequestProto request = (AppendEntriesRequestProto) unanswered.remove();
      if (append.getResult() == AppendResult.SUCCESS) {
        return acknowledge(
            request.getLeaderTerm(),
            TermIndex.valueOf(request.getEntries(request.getEntriesCount() - 1)));
      }
    } else if (reply instanceof InstallSnapshotReplyProto answer) {
      InstallSnapshotRequestProto request = (InstallSnapshotRequestProto) unanswered.remove();
      if (answer.getServerReply().getSuccess() && request.getSnapshotChunk().getDone()) {
        return acknowledge(
            request.getLeaderTerm(), TermIndex.valueOf(request.getSnapshotChunk().getTermIndex()));
      }
    } else if (reply instanceof RequestVoteReplyProto answer) {
      RequestVoteRequestProto request = (RequestVoteRequestProto) unanswered.remove();
      if (answer.getServerReply().getSuccess() && !request.getPreVote()) {
        return grant(request);
      }
    }
    return Optional.empty();
  }

  synchronized Optional<String> acknowledge(long leaderTerm, TermIndex entry) {
    if (leaderTerm >= truncatedInTerm && entry.getIndex() > syncedIndex.getAsLong()) {
      return Optional.of("entry " + entry + " is acknowledged before its fsync");
    }
    if (leaderTerm >= truncatedInTerm
        && (acknowledgedInTerm < truncatedInTerm || entry.compareTo(acknowledged) > 0)) {
      acknowledgedInTerm = leaderTerm;
      acknowledged = entry;
    }
    return contradiction(leaderTerm, entry, vote);
  }

  synchronized Optional<String> grant(RequestVoteRequestProto request) {
    if (request.getCandidateTerm() > vote.getCandidateTerm()) {
      vote = request;
    } else if (request.getCandidateTerm() == vote.getCandidateTerm()
        && !candidate(request).equals(candidate(vote))) {
      return Optional.of(
          candidate(vote)
              + " and "
              + candidate(request)
              + " both get the vote of term "
              + vote.getCandidateTerm());
    }
    return contradiction(acknowledgedInTerm, acknowledged, request);
  }

  private Optional<String> contradiction(
      long leaderTerm, TermIndex entry, RequestVoteRequestProto granted) {
    TermIndex candidateLast = TermIndex.valueOf(granted.getCandidateLastEntry());
    return truncatedInTerm <= leaderTerm
            && leaderTerm < granted.getCandidateTerm()
            && candidateLast.compareTo(entry) < 0
        ? Optional.of(
            "entry "
                + entry
                + " is acknowledged, but "
                + candidate(granted)
                + " gets a later vote with a log that ends at "
                + candidateLast)
        : Optional.empty();
  }

  private static String candidate(RequestVoteRequestProto request) {
    return request.getServerRequest().getRequestorId().toStringUtf8();
  }
}
