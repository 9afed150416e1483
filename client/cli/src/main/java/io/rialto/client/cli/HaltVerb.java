package io.rialto.client.cli;

import io.rialto.client.sdk.CallResult;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.calls.Halt;
import io.rialto.proto.calls.ListHaltsRequest;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code halt}, {@code resume} and {@code halts}. */
abstract class HaltVerb extends CallVerb {
  @Mixin ChangeOptions change;

  @Parameters(paramLabel = "SYMBOL", description = "The stock symbol, in any spelling.")
  String symbol;

  final int showHalt(CallResult<Halt> result, String effect) {
    return show(
        result,
        (object, halt) -> object.set("halt", GroupJson.of(halt)),
        halt ->
            result.isDone()
                ? List.of(halt.getSymbol() + effect + GroupText.cause(halt))
                : List.of());
  }

  @Command(
      name = "halt",
      description =
          "Stops trading in a symbol. Its open orders stay. Requires the administrator"
              + " role. Its holders are valued at the price before the halt. Use resume to"
              + " end it. A split ends it only if the price has meanwhile jumped by the rule"
              + " --halt-on-move.")
  static final class Begin extends HaltVerb {
    @Override
    int run(RialtoClient client) {
      return withCaller(
          client,
          caller ->
              showHalt(
                  client
                      .trading()
                      .withRequestId(change.id())
                      .halt(auditName(caller), HumanInput.symbol(symbol))
                      .join(),
                  " is halted: "));
    }
  }

  @Command(
      name = "resume",
      description =
          "Ends a symbol's halt. After a move, this accepts the new price, so enter a split"
              + " instead if there was one. Requires the administrator role.")
  static final class Resume extends HaltVerb {
    @Override
    int run(RialtoClient client) {
      return withCaller(
          client,
          caller ->
              showHalt(
                  client
                      .trading()
                      .withRequestId(change.id())
                      .resume(auditName(caller), HumanInput.symbol(symbol))
                      .join(),
                  " trades again; the halt's reason: "));
    }
  }

  @Command(name = "halts", description = "Lists the halted symbols.")
  @ReadOnly
  static final class ListHalts extends CallVerb.Paged {
    @Override
    int run(RialtoClient client) {
      ListHaltsRequest request =
          ListHaltsRequest.newBuilder().setAfter(after).setLimit(count).build();
      return show(
          client.trading().halts(request).join(),
          (object, page) -> object.setAll(GroupJson.of(page)),
          GroupText::halts);
    }
  }
}
