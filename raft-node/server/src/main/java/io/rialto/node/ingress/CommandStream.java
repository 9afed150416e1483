package io.rialto.node.ingress;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.rialto.node.access.Identity;
import io.rialto.node.application.ApplicationAdapter;
import io.rialto.node.ingress.auth.StreamLogin;
import io.rialto.node.ingress.call.Failures;
import io.rialto.node.ingress.call.IngressLimits;
import io.rialto.node.ingress.policy.CommandGate;
import io.rialto.node.machine.chassis.Result;
import io.rialto.node.sequencer.Operations;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.Replies;
import io.rialto.node.sequencer.ReplyTo;
import io.rialto.node.sequencer.Responder;
import io.rialto.node.sequencer.Sequencer;
import io.rialto.node.sequencer.SequencerLimits;
import io.rialto.node.sequencer.Verdict;
import io.rialto.node.sequencer.Waiting;
import io.rialto.node.transport.TransportLimits;
import io.rialto.proto.trading.CommandBatch;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ReplyBatch;
import io.rialto.proto.trading.SessionCommand;
import io.rialto.proto.trading.SessionReply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * One client's stream of commands and their replies.
 *
 * <p>The stream is read only while few enough of its commands lack a sent reply, so a client that
 * sends without reading stops itself. One that leaves too many bytes unread is cut off; nothing is
 * lost by that, since it can send the same sequences again.
 */
final class CommandStream implements StreamObserver<CommandBatch>, Responder.Outbox {

  /** About what a reply takes in the heap beyond its serialized size. */
  private static final int REPLY_OVERHEAD_BYTES = 256;

  private final ApplicationAdapter adapter;
  private final CommandGate gate;
  private final StreamLogin logIn;
  private final ServerCallStreamObserver<ReplyBatch> out;
  private final Sequencer sequencer;
  private final Responder responder;
  private final AtomicLong unreadOfAll;
  private final Runnable onEnd;

  // Guarded by this.
  private final ArrayDeque<SessionReply> outbox = new ArrayDeque<>();
  private long outboxBytes;
  private long unreadCounted;
  private int unanswered;
  private boolean askedForMore;
  private boolean callerDone;
  private boolean over;
  private Refusal revocation;

  /**
   * @param unreadOfAll the heap that the unread replies of all this node's streams take
   * @param onEnd called once, when the stream is over
   */
  CommandStream(
      ApplicationAdapter adapter,
      CommandGate gate,
      StreamLogin logIn,
      ServerCallStreamObserver<ReplyBatch> out,
      Sequencer sequencer,
      Responder responder,
      AtomicLong unreadOfAll,
      Runnable onEnd) {
    this.gate = gate;
    this.unreadOfAll = unreadOfAll;
    this.adapter = adapter;
    this.logIn = logIn;
    this.out = out;
    this.sequencer = sequencer;
    this.responder = responder;
    this.onEnd = onEnd;
  }

  /** To be called before the service method returns. */
  void open() {
    out.disableAutoRequest();
    out.setOnReadyHandler(this::flush);
    out.setOnCancelHandler(this::end);
    askForMore();
  }

  @Override
  public void onNext(CommandBatch batch) {
    long arrivedNanos = System.nanoTime();
    if (batch.getCommandsCount() > IngressLimits.STREAM_UNANSWERED_MAX) {
      // A reply for each would take a hundred times the batch's size.
      fail(Failures.status(fault(batch)));
      return;
    }
    boolean asksForLittle;
    synchronized (this) {
      askedForMore = false;
      unanswered += batch.getCommandsCount();
      asksForLittle = unanswered <= SequencerLimits.STREAM_UNANSWERED_SURE;
    }
    Identity identity = logIn.identity();
    Refusal batchFault = fault(batch);
    List<Waiting> accepted = new ArrayList<>(batch.getCommandsCount());
    List<Runnable> refusals = new ArrayList<>();
    for (SessionCommand command : batch.getCommandsList()) {
      Refusal malformed = batchFault == null ? Operations.fault(command) : batchFault;
      ReplyTo replyTo = new StreamReply(command.getSession(), command.getSequence());
      Consumer<Refusal> refuse = refusal -> refusals.add(() -> replyTo.refused(refusal));
      if (malformed != null) {
        refuse.accept(malformed);
        continue;
      }
      Verdict verdict = adapter.admit(command.getCommand(), identity);
      Waiting admitted = gate.admit(identity, command, verdict, replyTo, arrivedNanos, refuse);
      if (admitted != null) {
        accepted.add(admitted);
      }
    }
    if (!accepted.isEmpty()) {
      sequencer.accept(accepted, asksForLittle, Timeouts.of(batch));
    }
    if (!refusals.isEmpty()) {
      responder.deliver(refusals);
    }
    askForMore();
  }

  private static Refusal fault(CommandBatch batch) {
    if (batch.getCommandsCount() > IngressLimits.BATCH_COMMANDS_MAX) {
      return Refusal.invalid(
          "a batch of "
              + batch.getCommandsCount()
              + " commands is over the limit of "
              + IngressLimits.BATCH_COMMANDS_MAX);
    }
    return batch.getSerializedSize() > IngressLimits.BATCH_BYTES_MAX
        ? Refusal.invalid(
            "a batch of "
                + batch.getSerializedSize()
                + " bytes is over the limit of "
                + IngressLimits.BATCH_BYTES_MAX)
        : null;
  }

  @Override
  public void onError(Throwable failure) {
    end();
  }

  @Override
  public void onCompleted() {
    synchronized (this) {
      callerDone = true;
    }
    flush();
  }

  /** The rest goes when the connection is ready again. Any thread. */
  @Override
  public synchronized void flush() {
    while (!over && !outbox.isEmpty() && out.isReady()) {
      ReplyBatch batch = nextBatch();
      unanswered -= batch.getRepliesCount();
      out.onNext(batch);
    }
    if (over) {
      return;
    }
    boolean isNodeFull = countUnread() > IngressLimits.NODE_UNREAD_BYTES_MAX;
    if (outboxBytes > IngressLimits.STREAM_UNREAD_BYTES_MAX
        || (isNodeFull && unreadCounted > IngressLimits.STREAM_UNREAD_BYTES_SURE)) {
      fail(
          Status.RESOURCE_EXHAUSTED.withDescription(
              outboxBytes + " bytes of replies were left unread"));
    } else if (callerDone && unanswered == 0) {
      end();
      out.onCompleted();
    } else if (revocation != null && unanswered == 0) {
      fail(Failures.status(revocation));
    } else {
      askForMore();
    }
  }

  /** Brings this stream's share up to date; returns the unread bytes of all streams. */
  private long countUnread() {
    long before = unreadCounted;
    unreadCounted = outboxBytes + (long) outbox.size() * REPLY_OVERHEAD_BYTES;
    return unreadOfAll.addAndGet(unreadCounted - before);
  }

  /** Commands that were read get their replies first: clients take the others as not applied. */
  void endIfRevoked() {
    Refusal found = logIn.revocation();
    if (found != null) {
      synchronized (this) {
        revocation = found;
        flush();
      }
    }
  }

  /** Ends the stream with what it has sent so far. */
  synchronized void fail(Status status) {
    if (!over) {
      end();
      out.onError(status.asRuntimeException());
    }
  }

  private ReplyBatch nextBatch() {
    ReplyBatch.Builder batch = ReplyBatch.newBuilder();
    int bytes = 0;
    do {
      SessionReply reply = outbox.remove();
      bytes += reply.getSerializedSize();
      batch.addReplies(reply);
    } while (!outbox.isEmpty()
        && bytes + outbox.element().getSerializedSize() <= TransportLimits.REPLY_BATCH_BYTES_MAX);
    outboxBytes -= bytes;
    return batch.build();
  }

  private synchronized void askForMore() {
    boolean room =
        unanswered + IngressLimits.BATCH_COMMANDS_MAX <= IngressLimits.STREAM_UNANSWERED_MAX;
    if (room && !askedForMore && !callerDone && !over && revocation == null) {
      askedForMore = true;
      out.request(1);
    }
  }

  private synchronized void end() {
    if (!over) {
      over = true;
      outbox.clear();
      outboxBytes = 0;
      countUnread();
      onEnd.run();
    }
  }

  private synchronized void add(SessionReply reply) {
    if (!over) {
      outbox.add(reply);
      outboxBytes += reply.getSerializedSize();
    }
  }

  private final class StreamReply implements ReplyTo {
    private final long session;
    private final long sequence;

    StreamReply(long session, long sequence) {
      this.session = session;
      this.sequence = sequence;
    }

    @Override
    public void settled(Result result) {
      reply(adapter.reply(result));
    }

    @Override
    public void refused(Refusal refusal) {
      reply(Replies.reply(refusal));
    }

    private void reply(Reply reply) {
      add(
          SessionReply.newBuilder()
              .setSession(session)
              .setSequence(sequence)
              .setReply(reply)
              .build());
      responder.flushLater(CommandStream.this);
    }
  }
}
