package io.rialto.node.simulation;

import com.google.protobuf.ByteString;
import io.rialto.node.access.Identity;
import io.rialto.node.access.Token;
import io.rialto.node.application.HeapShare;
import io.rialto.node.ingress.call.Refusals;
import io.rialto.node.ingress.policy.CommandGate;
import io.rialto.node.ingress.policy.HeapGate;
import io.rialto.node.machine.chassis.AccessReader;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.Result;
import io.rialto.node.machine.chassis.User;
import io.rialto.node.machine.trading.AccountReader;
import io.rialto.node.machine.trading.Summary;
import io.rialto.node.sequencer.Caller;
import io.rialto.node.sequencer.EventLoop;
import io.rialto.node.sequencer.Leaders;
import io.rialto.node.sequencer.Operations;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.RefusedException;
import io.rialto.node.sequencer.Replies;
import io.rialto.node.sequencer.ReplyTo;
import io.rialto.node.sequencer.Request;
import io.rialto.node.sequencer.Sequencer;
import io.rialto.node.sequencer.Waiting;
import io.rialto.node.simulation.SimulatedAuthentication.Admission;
import io.rialto.node.trading.TradingReplies;
import io.rialto.node.trading.TradingRequests;
import io.rialto.proto.access.LogInReply;
import io.rialto.proto.log.LogIn;
import io.rialto.proto.log.LoggedOperation;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.OpenSessionReply;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResolveRequest;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SessionCommand;
import io.rialto.proto.trading.SummaryReply;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/** Stands in for a node's gRPC services: hands calls to the real sequencer, and answers once. */
final class SimulatedIngress {
  private static final long LOGIN_MILLIS = 12 * 3_600_000L;
  private static final long HEAP_BYTES = 1 << 30;

  private final World world;
  private final SimulatedNode node;
  private final Sequencer sequencer;
  private final EventLoop loop;
  private final CommandGate gate;
  private final List<Waiting> keptByFault = new ArrayList<>();

  SimulatedIngress(
      World world, SimulatedNode node, Sequencer sequencer, Leaders leaders, EventLoop loop) {
    this.world = world;
    this.node = node;
    this.sequencer = sequencer;
    this.loop = loop;
    HeapShare<Request> share =
        new HeapShare<>(
            "commands",
            100,
            state -> world.weather().overloaded() ? HEAP_BYTES : 0,
            any -> true,
            "wait");
    HeapGate heap = new HeapGate(node, List.of(share), HEAP_BYTES, node);
    // The adapter is asked only about invalid commands, which no program sends.
    gate = new CommandGate(node, null, leaders, new Refusals(), heap, node);
    node.onLeadershipChange(
        now -> {
          if (now.leading() && !keptByFault.isEmpty()) {
            sequencer.accept(List.copyOf(keptByFault));
            keptByFault.clear();
          }
        });
  }

  void command(Admission who, SessionCommand sent, long timeoutNanos, Consumer<Reply> answer) {
    world.examiner().attempted(sent.getCommand().getNumber());
    Request parsed = TradingRequests.of(sent.getCommand());
    accept(
        who,
        Operations.fault(sent),
        to ->
            isGated()
                ? gate.admit(identity(who), sent, parsed, to, System.nanoTime(), to::refused)
                : Operations.sessionCommand(who.caller(), sent, parsed, to, System.nanoTime()),
        timeoutNanos,
        answer);
  }

  void request(Admission who, ExecuteRequest sent, long timeoutNanos, Consumer<Reply> answer) {
    world.examiner().attempted(sent.getCommand().getNumber());
    Request parsed = TradingRequests.of(sent.getCommand());
    ExecuteRequest request =
        world.planted() == PlantedFault.REQUEST_IDS_PER_LOGIN && who.token() != null
            ? sent.toBuilder()
                .setRequestId(sent.getRequestId() + "/" + who.token().logIndex())
                .build()
            : sent;
    accept(
        who,
        Operations.fault(request),
        to ->
            isGated()
                ? gate.admit(identity(who), request, parsed, to)
                : Operations.requestCommand(who.caller(), request, parsed, to),
        timeoutNanos,
        answer);
  }

  /** In runs with faults, the log alone judges rights, so that {@link AccessExaminer} sees it. */
  private boolean isGated() {
    return world.weather().isFaultless();
  }

  private Identity identity(Admission who) {
    return node.read(new Identity(who.token(), null, null)::in);
  }

  void resolve(Admission who, ResolveRequest sent, Consumer<Reply> answer) {
    accept(
        who,
        Operations.fault(sent),
        to -> Operations.resolve(who.caller(), sent, to),
        Sequencer.NO_TIMEOUT,
        answer);
  }

  void openSession(Admission who, Consumer<OpenSessionReply> answer) {
    new Call(
            to -> admitted(who, Operations.openSession(who.caller(), to)),
            result -> answer.accept(Replies.openSessionReply(result)),
            refusal -> answer.accept(Replies.openSessionReply(refusal)))
        .start(who.refusal(), Sequencer.NO_TIMEOUT);
  }

  private void accept(
      Admission who,
      Refusal fault,
      Function<ReplyTo, Waiting> operation,
      long timeoutNanos,
      Consumer<Reply> answer) {
    new Call(
            to -> admitted(who, operation.apply(to)),
            result -> answer.accept(TradingReplies.reply(result)),
            refusal -> answer.accept(Replies.reply(refusal)))
        .start(who.refusal() == null ? fault : who.refusal(), timeoutNanos);
  }

  /** Null, for what the gate has refused, is passed on. */
  private Waiting admitted(Admission who, Waiting waiting) {
    if (waiting != null) {
      world.examiner().access().admitted(waiting.operation(), who.token(), who.knownIndex());
    }
    return waiting;
  }

  /** An operation on users whose answer nobody waits for. */
  void order(Caller caller, Consumer<LoggedOperation.Builder> order) {
    new Call(to -> Operations.order(caller, order, to), result -> {}, refusal -> {})
        .start(null, Sequencer.NO_TIMEOUT);
  }

  /**
   * Every password is right, since hashing one takes longer than a whole run. While faults last,
   * half of the tokens expire within seconds.
   */
  void logIn(String name, Consumer<LogInReply> answer) {
    User user = node.read(view -> AccessReader.user(view, name));
    Refusal refusal =
        !sequencer.leading() || user == null
            ? Refusal.unavailable("this node does not lead, or the users are yet to be created")
            : user.isDisabled() ? Refusal.wrongPassword() : null;
    byte[] secret = ByteBuffer.allocate(32).putLong(world.chance().between(0, 1L << 62)).array();
    boolean isBrief = !world.weather().faultsOver() && world.chance().percent(50);
    LogIn.Builder logIn =
        LogIn.newBuilder()
            .setUser(name)
            .setUserVersion(user == null ? 0 : user.version())
            .setSecret(Token.sha256(secret))
            .setLifeMillis(isBrief ? world.chance().between(500, 8_000) : LOGIN_MILLIS);
    new Call(
            to -> Operations.order(Caller.NOBODY, operation -> operation.setLogIn(logIn), to),
            result -> answer.accept(loggedIn(name, secret, result)),
            why -> answer.accept(Replies.refused(LogInReply.getDefaultInstance(), why)))
        .start(refusal, Sequencer.NO_TIMEOUT);
  }

  private LogInReply loggedIn(String name, byte[] secret, Result result) {
    LogInReply.Builder reply =
        Replies.marked(LogInReply.newBuilder(), result.reply().outcome(), result.reply().message());
    if (reply.getCode() == ResultCode.OK) {
      long life = node.withMachine(Chassis::clusterLife);
      world.event(node.id(), "logs " + name + " in");
      reply.setToken(
          new Token(life, result.reply().index(), ByteString.copyFrom(secret), name).text());
    }
    return reply.build();
  }

  /** A linearizable read of one account. */
  void strictRead(Admission who, String user, Consumer<SummaryReply> answer) {
    boolean skipsBarrier = world.planted() == PlantedFault.BARRIER_SKIPPED && sequencer.leading();
    CompletableFuture<Void> barrier =
        skipsBarrier ? CompletableFuture.completedFuture(null) : sequencer.barrier();
    // In an event of its own: a future would swallow a violation.
    var unused =
        barrier.whenComplete(
            (ignored, failure) ->
                node.process.after(
                    0,
                    () ->
                        answer.accept(
                            failure == null
                                ? read(who, user)
                                : refusedRead(((RefusedException) failure).refusal()))));
  }

  /** Reads what this node has now; that state decides whether the caller may. */
  SummaryReply read(Admission who, String user) {
    try (var view = node.view()) {
      Refusal refusal = new Identity(who.token(), null, null).in(view).mayRead(user);
      boolean isJudged =
          world.planted() != PlantedFault.READ_JUDGED_ON_ARRIVAL || who.token() == null;
      if (refusal != null && isJudged) {
        return refusedRead(refusal);
      }
      world.examiner().access().read(who.token(), view.applied().index());
      Summary summary = AccountReader.summary(view, user);
      SummaryReply.Builder reply =
          SummaryReply.newBuilder().setCode(ResultCode.OK).setLogIndex(view.applied().index());
      return summary == null
          ? reply.setCode(ResultCode.UNKNOWN_USER).build()
          : reply.setSummary(TradingReplies.summary(summary)).build();
    }
  }

  static SummaryReply refusedRead(Refusal refusal) {
    return Replies.refusedRead(SummaryReply.getDefaultInstance(), refusal, 0);
  }

  /** One operation at the sequencer, watched from outside. */
  private final class Call implements ReplyTo {
    private final Function<ReplyTo, Waiting> operation;
    private final Consumer<Result> onResult;
    private final Consumer<Refusal> onRefusal;
    private boolean wasQueued;
    private boolean isAnswered;

    Call(
        Function<ReplyTo, Waiting> operation,
        Consumer<Result> onResult,
        Consumer<Refusal> onRefusal) {
      this.operation = operation;
      this.onResult = onResult;
      this.onRefusal = onRefusal;
    }

    void start(Refusal refusal, long timeoutNanos) {
      if (refusal != null) {
        refused(refusal);
        return;
      }
      Waiting admitted = operation.apply(this);
      if (admitted == null) {
        return;
      }
      sequencer.accept(List.of(admitted), false, timeoutNanos);
      // Runs right after the sequencer has either queued or refused it.
      loop.execute(() -> wasQueued = !isAnswered);
    }

    @Override
    public void settled(Result result) {
      answerOnce();
      onResult.accept(result);
    }

    @Override
    public void refused(Refusal refusal) {
      answerOnce();
      if (wasQueued && refusal.code() == ResultCode.NOT_LEADER) {
        world.met(Happening.SENT_BACK_AT_LOSS_OF_LEADERSHIP);
        world.event(node.id(), "sends a waiting command back");
        if (world.planted() == PlantedFault.PARKED_SUBMITTED_LATER) {
          keptByFault.add(operation.apply(new Call(operation, result -> {}, again -> {})));
        }
      }
      onRefusal.accept(refusal);
    }

    private void answerOnce() {
      Examiner.check(!isAnswered, "%s answers an operation twice", node.id());
      isAnswered = true;
    }
  }
}
