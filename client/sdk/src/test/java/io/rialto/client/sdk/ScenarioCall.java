package io.rialto.client.sdk;

import io.grpc.MethodDescriptor;
import io.rialto.proto.access.AccessGrpc;
import io.rialto.proto.access.MakeCodeRequest;
import io.rialto.proto.access.PutUserRequest;
import io.rialto.proto.calls.PlaceOrderRequest;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.TradingGrpc;
import io.rialto.proto.trading.WatchRequest;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Locale;
import java.util.concurrent.CompletionException;

/**
 * The calls of {@code client/scenarios.txt}. Each blocks, and gives its outcome in that file's
 * words.
 */
enum ScenarioCall {
  COMMAND,
  REQUEST,
  ORDER,
  RESOLVE,
  READ,
  PUT_USER,
  MAKE_CODE,
  ADMIN,
  SUMMARIES,
  DUMP,
  WATCH;

  /** Ends a watch from its visitor, as done. */
  static final class SeenEnough extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  static ScenarioCall named(String name) {
    return valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_'));
  }

  static String outcome(CommandResult.Kind kind) {
    return kind.name().toLowerCase(Locale.ROOT);
  }

  private static String outcome(ResultCode code) {
    return outcome(CommandResult.Kind.of(code.getNumber()));
  }

  static Command order(String user, int number) {
    return Commands.call(
        user,
        PlaceOrderRequest.newBuilder()
            .setClientId("order-" + number)
            .setSide("buy")
            .setSymbol("ABC")
            .setShares(1)
            .build());
  }

  MethodDescriptor<?, ?> method() {
    return switch (this) {
      case COMMAND -> TradingGrpc.getStreamMethod();
      case REQUEST, ORDER -> TradingGrpc.getExecuteMethod();
      case RESOLVE -> TradingGrpc.getResolveMethod();
      case READ -> TradingGrpc.getSummaryMethod();
      case PUT_USER -> AccessGrpc.getPutUserMethod();
      case MAKE_CODE -> AccessGrpc.getMakeCodeMethod();
      case ADMIN -> ClusterGrpc.getTakeSnapshotMethod();
      case SUMMARIES -> TradingGrpc.getSummariesMethod();
      case DUMP -> TradingGrpc.getDumpLogMethod();
      case WATCH -> TradingGrpc.getWatchMethod();
    };
  }

  /** A client, and the node that it was given. */
  record Caller(RialtoClient client, String endpoint) {}

  String make(Caller caller) {
    return make(caller, ScenarioNode.USER);
  }

  /** A watch is done with its first reply. */
  String make(Caller caller, String user) {
    return make(
        caller,
        user,
        () -> {
          if (this == WATCH) {
            throw new SeenEnough();
          }
        });
  }

  /**
   * @param visitor run for each reply of a stream
   */
  String make(Caller caller, String user, Runnable visitor) {
    try {
      return send(caller.client(), caller.endpoint(), user, visitor);
    } catch (SeenEnough enough) {
      return "done";
    } catch (RejectedException rejected) {
      return "rejected";
    } catch (IOException failed) {
      return "failed";
    } catch (CompletionException failed) {
      return failed.getCause() instanceof IOException ? "failed" : failed.toString();
    } catch (IllegalStateException thrown) {
      return thrown.toString().contains("must not block") ? "refused" : thrown.toString();
    }
  }

  private String send(RialtoClient client, String endpoint, String user, Runnable visitor)
      throws IOException {
    return switch (this) {
      case COMMAND -> outcome(client.add(user, 100).kind());
      case REQUEST -> outcome(client.request("", Commands.add(user, 100)).join().kind());
      case ORDER -> outcome(client.requestIdempotent(order(user, 1)).join().kind());
      case RESOLVE -> outcome(client.resolve(ScenarioNode.EARLIER_SESSION, 1).join().kind());
      case READ -> outcome(client.summary(user, Consistency.STRICT).join().getCode());
      case PUT_USER -> {
        PutUserRequest request = PutUserRequest.newBuilder().setUser(user).build();
        yield outcome(client.access().call(AccessGrpc.getPutUserMethod(), request).getCode());
      }
      case MAKE_CODE -> {
        MakeCodeRequest request = MakeCodeRequest.newBuilder().setUser(user).build();
        yield outcome(client.access().call(AccessGrpc.getMakeCodeMethod(), request).getCode());
      }
      case ADMIN -> client.takeSnapshot(endpoint).thenApply(index -> "done").join();
      case SUMMARIES -> {
        client.summaries(Consistency.STRICT, account -> visitor.run());
        yield "done";
      }
      case DUMP -> {
        client.dumpLog(user, 0, visiting(visitor));
        yield "done";
      }
      case WATCH -> {
        client.watch(WatchRequest.newBuilder().addUsers(user).build(), reply -> visitor.run());
        yield "ended";
      }
    };
  }

  private static OutputStream visiting(Runnable visitor) {
    return new OutputStream() {
      @Override
      public void write(int octet) {
        visitor.run();
      }

      @Override
      public void write(byte[] octets, int offset, int length) {
        visitor.run();
      }
    };
  }
}
