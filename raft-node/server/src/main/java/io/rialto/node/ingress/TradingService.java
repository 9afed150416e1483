package io.rialto.node.ingress;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.rialto.node.access.Identity;
import io.rialto.node.application.ApplicationAdapter;
import io.rialto.node.archive.Archive;
import io.rialto.node.archive.ArchiveException;
import io.rialto.node.clock.NodeClock;
import io.rialto.node.ingress.auth.Authentication;
import io.rialto.node.ingress.auth.StreamLogin;
import io.rialto.node.ingress.batch.CommandIntake;
import io.rialto.node.ingress.call.Failures;
import io.rialto.node.ingress.call.IngressLimits;
import io.rialto.node.ingress.policy.CommandGate;
import io.rialto.node.ingress.reads.AuditDump;
import io.rialto.node.ingress.reads.ReadCaller;
import io.rialto.node.ingress.reads.ReadThreads;
import io.rialto.node.ingress.reads.Readiness;
import io.rialto.node.ingress.reads.Reads;
import io.rialto.node.ingress.watch.Watches;
import io.rialto.node.machine.chassis.Result;
import io.rialto.node.machine.chassis.Tier;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.Operations;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.Replies;
import io.rialto.node.sequencer.ReplyTo;
import io.rialto.node.sequencer.Request;
import io.rialto.node.sequencer.Responder;
import io.rialto.node.sequencer.Sequencer;
import io.rialto.node.sequencer.Verdict;
import io.rialto.node.sequencer.Waiting;
import io.rialto.proto.shape.CommandShape;
import io.rialto.proto.trading.CommandBatch;
import io.rialto.proto.trading.DumpLogChunk;
import io.rialto.proto.trading.DumpLogRequest;
import io.rialto.proto.trading.EndSessionReply;
import io.rialto.proto.trading.EndSessionRequest;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.OpenSessionReply;
import io.rialto.proto.trading.OpenSessionRequest;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.QueryRequest;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ReplyBatch;
import io.rialto.proto.trading.ResolveReply;
import io.rialto.proto.trading.ResolveRequest;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.TradingGrpc;
import io.rialto.proto.trading.WatchReply;
import io.rialto.proto.trading.WatchRequest;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The public service of trading.proto, except the methods that the application answers itself. No
 * method of it blocks.
 */
final class TradingService extends TradingGrpc.TradingImplBase implements CommandIntake {
  private static final Logger LOG = LoggerFactory.getLogger(TradingService.class);

  private final ReplicatedMachine machine;
  private final ApplicationAdapter adapter;
  private final CommandGate gate;
  private final Sequencer sequencer;
  private final Responder responder;
  private final Reads reads;
  private final Archive archive;
  private final ReadThreads threads;
  private final Watches watches;
  private final NodeClock clock;
  private final Set<CommandStream> streams = ConcurrentHashMap.newKeySet();
  private final AtomicLong unreadBytes = new AtomicLong();

  TradingService(
      ReplicatedMachine machine,
      ApplicationAdapter adapter,
      CommandGate gate,
      Sequencer sequencer,
      Responder responder,
      Reads reads,
      Archive archive,
      ReadThreads threads,
      NodeClock clock) {
    this.clock = clock;
    this.machine = machine;
    this.adapter = adapter;
    this.gate = gate;
    this.sequencer = sequencer;
    this.responder = responder;
    this.reads = reads;
    this.archive = archive;
    this.threads = threads;
    this.watches = new Watches(machine, adapter, reads, threads);
  }

  @Override
  public void openSession(OpenSessionRequest request, StreamObserver<OpenSessionReply> out) {
    sequencer.accept(
        List.of(
            Operations.openSession(
                Authentication.caller(),
                new UnaryReply<>(out, this::opened, Replies::openSessionReply))));
  }

  private OpenSessionReply opened(Result result) {
    return Replies.openSessionReply(result).toBuilder().setClusterLife(clusterLife()).build();
  }

  private long clusterLife() {
    return machine.standing().clusterLife();
  }

  @Override
  public void endSession(EndSessionRequest request, StreamObserver<EndSessionReply> out) {
    ReplyTo replyTo =
        new UnaryReply<>(
            out, result -> EndSessionReply.getDefaultInstance(), Replies::endSessionReply);
    if (request.getSession() <= 0) {
      replyTo.refused(Refusal.invalid("session " + request.getSession() + " was never opened"));
    } else {
      sequencer.accept(List.of(Operations.endSession(Authentication.caller(), request, replyTo)));
    }
  }

  @Override
  public StreamObserver<CommandBatch> stream(StreamObserver<ReplyBatch> out) {
    CommandStream[] opened = new CommandStream[1];
    CommandStream stream =
        new CommandStream(
            adapter,
            gate,
            new StreamLogin(machine, Authentication.identity(), clock),
            (ServerCallStreamObserver<ReplyBatch>) out,
            sequencer,
            responder,
            unreadBytes,
            () -> streams.remove(opened[0]));
    opened[0] = stream;
    streams.add(stream);
    stream.open();
    return stream;
  }

  @Override
  public void execute(ExecuteRequest request, StreamObserver<Reply> out) {
    Waiting admitted = admit(Authentication.identity(), request, onlyReply(out));
    if (admitted != null) {
      submit(List.of(admitted));
    }
  }

  @Override
  public Waiting admit(Identity identity, ExecuteRequest request, Consumer<Reply> out) {
    Refusal malformed = Operations.fault(request);
    if (malformed != null) {
      out.accept(Replies.reply(malformed));
      return null;
    }
    Verdict verdict = adapter.admit(request.getCommand(), identity);
    // A warning may name other users.
    String warning =
        verdict instanceof Request valid && identity.user() != null && identity.isAdministrator()
            ? valid.warning(machine)
            : "";
    ReplyTo replyTo =
        new UnaryReply<>(
            out, result -> withWarning(adapter.reply(result), warning), Replies::reply);
    return gate.admit(identity, request, verdict, replyTo);
  }

  @Override
  public void submit(List<Waiting> admitted) {
    sequencer.accept(admitted, false, Timeouts.ofCall());
  }

  @Override
  public void flushLater(Responder.Outbox outbox) {
    responder.flushLater(outbox);
  }

  private static Reply withWarning(Reply reply, String warning) {
    return warning.isEmpty() || reply.getCode() != ResultCode.OK
        ? reply
        : reply.toBuilder().setWarning(warning).build();
  }

  @Override
  public void resolve(ResolveRequest request, StreamObserver<ResolveReply> out) {
    Identity identity = Authentication.identity();
    ReplyTo replyTo =
        new UnaryReply<>(
            out,
            result ->
                ResolveReply.newBuilder()
                    .setReply(adapter.reply(CommandGate.visibleTo(identity, result)))
                    .build(),
            refusal -> ResolveReply.newBuilder().setReply(Replies.reply(refusal)).build());
    Refusal fault = Operations.fault(request);
    if (fault == null) {
      sequencer.accept(List.of(Operations.resolve(Authentication.caller(), request, replyTo)));
    } else {
      replyTo.refused(fault);
    }
  }

  @Override
  public void query(QueryRequest request, StreamObserver<QueryReply> out) {
    reads.query(request, (ServerCallStreamObserver<QueryReply>) out);
  }

  @Override
  public void dumpLog(DumpLogRequest request, StreamObserver<DumpLogChunk> out) {
    ServerCallStreamObserver<DumpLogChunk> call = (ServerCallStreamObserver<DumpLogChunk>) out;
    Readiness readiness =
        new Readiness(call, new StreamLogin(machine, Authentication.identity(), clock)::revocation);
    String user = request.getUser();
    if (!user.isEmpty() && CommandShape.checkUser(user).isPresent()) {
      Refusal refusal = Refusal.invalid(CommandShape.checkUser(user).get());
      out.onError(Failures.status(refusal).asException());
      return;
    }
    Identity identity = Authentication.identity();
    threads
        .scan(
            ReadCaller.current(),
            reads.whenApplied(request.getUpToLogIndex()),
            () -> dump(request, identity, readiness, call))
        .whenComplete(
            (ignored, failure) -> {
              if (failure != null) {
                if (Failures.refusal(failure) == null
                    && !(failure.getCause() instanceof ArchiveException fault
                        && (fault.kind() == ArchiveException.Kind.COLD
                            || fault.kind() == ArchiveException.Kind.DELETED))) {
                  LOG.warn("a dump failed: {}", failure.toString());
                }
                out.onError(Failures.status(failure).asException());
              }
            });
  }

  @Override
  public void watch(WatchRequest request, StreamObserver<WatchReply> out) {
    watches.watch(request, (ServerCallStreamObserver<WatchReply>) out);
  }

  private void dump(
      DumpLogRequest request,
      Identity identity,
      Readiness readiness,
      ServerCallStreamObserver<DumpLogChunk> call) {
    try (StateView view = machine.view()) {
      Identity reader = identity.in(view);
      Reads.require(reader.mayDump(request.getUser()));
      new AuditDump(view, archive, adapter, request, readiness, call)
          .run(Tier.of(view, reader.user()));
    }
  }

  /** Begins to look for command streams of revoked API keys, which may be idle. */
  void start(ScheduledExecutorService timer) {
    Future<?> unused =
        timer.scheduleWithFixedDelay(
            () -> streams.forEach(CommandStream::endIfRevoked),
            IngressLimits.LOG_IN_LOOK_MILLIS,
            IngressLimits.LOG_IN_LOOK_MILLIS,
            TimeUnit.MILLISECONDS);
  }

  /** Ends all streams; what they have sent so far has been answered. */
  void endStreams() {
    reads.endWaits();
    watches.close();
    Status stopping = Failures.status(Refusal.unavailable("this node is stopping"));
    List.copyOf(streams)
        .forEach(
            stream -> {
              stream.flush();
              stream.fail(stopping);
            });
  }

  private static <M> Consumer<M> onlyReply(StreamObserver<M> out) {
    // With a handler set, an answer to a caller who has hung up is dropped without an error.
    ((ServerCallStreamObserver<M>) out)
        .setOnCancelHandler(() -> LOG.debug("a caller hung up before the answer"));
    return reply -> {
      out.onNext(reply);
      out.onCompleted();
    };
  }

  /** The answer to a call that has one. */
  private record UnaryReply<M>(
      Consumer<M> out, Function<Result, M> ofResult, Function<Refusal, M> ofRefusal)
      implements ReplyTo {
    UnaryReply(
        StreamObserver<M> out, Function<Result, M> ofResult, Function<Refusal, M> ofRefusal) {
      this(onlyReply(out), ofResult, ofRefusal);
    }

    @Override
    public void settled(Result result) {
      out.accept(ofResult.apply(result));
    }

    @Override
    public void refused(Refusal refusal) {
      out.accept(ofRefusal.apply(refusal));
    }
  }
}
