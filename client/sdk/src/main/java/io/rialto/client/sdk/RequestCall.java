package io.rialto.client.sdk;

import io.rialto.proto.shape.RequestIds;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.TradingGrpc;
import java.util.function.Consumer;

/**
 * A command with a request id. The cluster forgets the id some time after it applied the command,
 * so from the first attempt that may have been applied, the retries have only a {@link
 * RetryWindow}, whatever the deadline is. Each attempt carries a timestamp, so that the leader
 * refuses one that was held up on its way. Loop thread only, but for {@link #start}.
 */
final class RequestCall implements RetryingCall.Reading<Reply> {

  private final Wires wires;
  private final UnknownRequests unknown;
  private final RequestId id;
  private ExecuteRequest request;

  /** The window that the latest attempt opens if it ends without a reply. */
  private RetryWindow latest;

  /** Null while no attempt, of this call or an earlier one, can have been applied. */
  private RetryWindow window;

  RequestCall(Wires wires, UnknownRequests unknown, RequestId id, Command command) {
    this.wires = wires;
    this.unknown = unknown;
    this.id = id;
    this.request =
        ExecuteRequest.newBuilder()
            .setRequestId(id.forFirstUse(wires.clusterClock()))
            .setCommand(command)
            .build();
    this.window = unknown.windowOf(request);
  }

  /**
   * @param deadlineNanos from now on
   * @param whenDone called on the loop
   */
  void start(long deadlineNanos, Consumer<CommandResult> whenDone) {
    wires.command(
        TradingGrpc.getExecuteMethod(),
        this::attempt,
        this,
        deadlineNanos,
        ending -> whenDone.accept(result(ending)));
  }

  /**
   * Ends it unsent; as unknown if an earlier call may have applied the same request. Any thread.
   */
  CommandResult refuse(String why) {
    Reply refusal = Reply.newBuilder().setCode(ResultCode.OVERLOADED).setMessage(why).build();
    return result(new RetryingCall.Ending<>(refusal, false, false, 0, why));
  }

  private ExecuteRequest attempt() {
    latest = RetryWindow.fromNow(wires);
    ExecuteRequest.Builder attempt = request.toBuilder().setSentMillis(latest.sentMillis());
    if (window == null) {
      attempt.setRequestId(id.forFirstUse(wires.clusterClock()));
    }
    request = attempt.build();
    return request;
  }

  @Override
  public RetryingCall.RefusalNote of(Reply reply) {
    if (reply.getClusterTimeMillis() != 0) {
      wires.clusterClock().set(reply.getClusterTimeMillis());
    }
    return Readings.ofReply(reply);
  }

  @Override
  public void mayHaveTakenEffect() {
    window = window == null ? latest : window;
  }

  @Override
  public long millisLeft() {
    return window == null ? Long.MAX_VALUE : window.millisLeft();
  }

  private CommandResult result(RetryingCall.Ending<Reply> ending) {
    // Another call with this id may have ended as unknown while this one was queued.
    window = window == null ? unknown.windowOf(request) : window;
    CommandResult result =
        Readings.commandResult(
            request.getCommand(),
            new RetryingCall.Ending<>(
                ending.reply(),
                ending.settled(),
                window != null,
                ending.attempts(),
                ending.trouble()));
    if (result.kind() != CommandResult.Kind.UNKNOWN) {
      unknown.forget(request);
      return result;
    }
    boolean isTooOld = result.reply().getReason().equals(RequestIds.TOO_OLD);
    unknown.remember(request, isTooOld ? RetryWindow.over(wires) : window);
    if (isTooOld || millisLeft() > 0) {
      return result;
    }
    Reply expired =
        result.reply().toBuilder()
            .setMessage(
                "no final reply while its request id was safe to repeat; it may or may not have"
                    + " been applied, and sending it again could apply it twice"
                    + (ending.trouble().isEmpty() ? "" : " (" + ending.trouble() + ")")
                    + Readings.lastRefusal(ending.reply()))
            .build();
    return new CommandResult(result.kind(), expired, 0, 0, result.attempts());
  }
}
