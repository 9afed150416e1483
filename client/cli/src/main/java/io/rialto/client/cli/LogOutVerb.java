package io.rialto.client.cli;

import io.rialto.proto.access.AccessGrpc;
import io.rialto.proto.access.AccessReply;
import io.rialto.proto.access.LogOutRequest;
import io.rialto.proto.trading.ResultCode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** {@code logout}. */
@Command(name = "logout", description = "Logs out and deletes the stored token.")
final class LogOutVerb extends AccessCall implements Callable<Integer> {

  @Override
  public Integer call() {
    return run(
        (client, console) -> {
          String name = whose() == null ? logIns().latest() : whose();
          AccessReply reply =
              client.call(AccessGrpc.getLogOutMethod(), LogOutRequest.getDefaultInstance());
          logIns().remove(name);
          boolean isOver = reply.getCode() == ResultCode.NOT_LOGGED_IN;
          return tell(
              console,
              isOver ? ResultCode.OK : reply.getCode(),
              reply.getMessage(),
              name + " is logged out");
        });
  }
}
