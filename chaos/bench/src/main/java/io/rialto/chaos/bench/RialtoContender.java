package io.rialto.chaos.bench;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.machine.plugin.Contract;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.ResultCode;
import java.io.IOException;

/** Uses the example lock service, which it knows by its jar alone, through the SDK. */
final class RialtoContender implements Contender {
  static final String USER = "bench";

  /** The requests of one owner. */
  record Requests(Message acquire, Message check, Message release) {
    static Requests of(Contract locks, String owner) throws IOException {
      String claim = "lock: 'bench' owner: '" + owner + "'";
      String lease = " lease_millis: " + BenchLimits.LOCK_LEASE.toMillis();
      return new Requests(
          parse(locks.command("locks.AcquireRequest"), claim + lease),
          parse(locks.query("locks.HoldsRequest"), claim),
          parse(locks.command("locks.ReleaseRequest"), claim));
    }

    private static Message parse(Contract.Method method, String text) throws IOException {
      return TextFormat.parse(text, method.request().getClass());
    }
  }

  private final Contract locks;
  private final Requests requests;
  private final RialtoClient client;

  RialtoContender(ClientOptions options, Contract locks, String owner) throws IOException {
    this.locks = locks;
    requests = Requests.of(locks, owner);
    client = RialtoClient.connect(options);
  }

  @Override
  public long acquire() throws IOException {
    Message claim = call(requests.acquire());
    if (!(boolean) field(claim, "held")) {
      QueryReply reply =
          client.query(requests.check(), Consistency.STRICT, BenchLimits.COMMAND_DEADLINE).join();
      claim = claim.getParserForType().parseFrom(reply.getBody());
      if (reply.getCode() != ResultCode.OK || !(boolean) field(claim, "held")) {
        throw new BenchException(
            "a wait ended without the lock: " + reply.getCode() + " " + reply.getMessage());
      }
    }
    return (long) field(claim, "token");
  }

  @Override
  public void release() {
    call(requests.release());
  }

  private Message call(Message request) {
    Message reply = locks.command(request.getDescriptorForType().getFullName()).reply();
    return client.call(USER, request, reply.getParserForType()).orElseThrow();
  }

  private static Object field(Message message, String name) {
    return message.getField(message.getDescriptorForType().findFieldByName(name));
  }

  @Override
  public void close() {
    client.abort();
  }
}
