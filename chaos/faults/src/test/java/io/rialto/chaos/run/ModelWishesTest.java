package io.rialto.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import io.rialto.machine.Context;
import io.rialto.machine.Model;
import io.rialto.machine.plugin.Contract;
import io.rialto.proto.calls.CallsProto;
import io.rialto.proto.calls.CancelOrderRequest;
import io.rialto.proto.calls.GetOrderRequest;
import io.rialto.proto.calls.Order;
import io.rialto.proto.calls.OrderReply;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** Trading's typed calls stand in for the schema of a custom state machine. */
class ModelWishesTest {
  private static final Message COMMAND = CancelOrderRequest.newBuilder().setId("7").build();
  private static final Message QUERY = GetOrderRequest.newBuilder().setId("7").build();
  private static final Message REPLY =
      OrderReply.newBuilder().setOrder(Order.newBuilder().setId("7")).build();

  private final List<Object> observed = new ArrayList<>();
  private final List<Duration> waits = new ArrayList<>();

  @Test
  void theGeneratorSeesWhatRulesAnsweredAndNothingElse() {
    ModelWishes wishes = wishes(new Observing(0));
    Command command = wishes.nextCommand();

    wishes.heard(command, Reply.newBuilder().setBody(REPLY.toByteString()).build());
    wishes.heard(command, Reply.newBuilder().setCode(ResultCode.OVERLOADED).build());
    wishes.heard(
        command, Reply.newBuilder().setCode(ResultCode.RULE_FAILED).setReason("GONE").build());
    wishes.nextCommand();

    assertThat(observed).containsExactly(COMMAND, REPLY, COMMAND, "GONE");
  }

  @Test
  void theThreadThatBringsAQuerysReplyDoesNotCallTheGenerator() {
    ModelWishes wishes = wishes(new Observing(0));

    read(wishes).complete(QueryReply.newBuilder().setBody(REPLY.toByteString()).build());
    assertThat(observed).isEmpty();

    wishes.nextCommand();
    assertThat(observed).containsExactly(QUERY, REPLY);
  }

  @Test
  void aQueryWaitsOnlyIfTheGeneratorAsksAndWithinTheLimit() {
    for (Model model :
        List.of(new Plain(), new Observing(-1), new Observing(40), new Observing(Long.MAX_VALUE))) {
      read(wishes(model)).cancel(false);
    }

    assertThat(waits).extracting(Duration::toMillis).containsExactly(0L, 0L, 40L, 3_000L);
  }

  @Test
  void aGeneratorThatThrowsIsNamed() {
    ModelWishes wishes =
        wishes(
            new Plain() {
              @Override
              public void observeReply(Message request, Message reply) {
                throw new IllegalStateException("oops");
              }
            });
    wishes.heard(wishes.nextCommand(), Reply.getDefaultInstance());

    assertThatThrownBy(wishes::nextCommand)
        .isInstanceOf(GeneratorException.class)
        .hasMessageContaining("observeReply")
        .hasRootCauseMessage("oops");
  }

  private CompletableFuture<QueryReply> read(ModelWishes wishes) {
    CompletableFuture<QueryReply> reply = new CompletableFuture<>();
    CompletableFuture<Integer> code =
        wishes.read(
            (query, wait) -> {
              waits.add(wait);
              return reply;
            });
    assertThat(code).isNotDone();
    return reply;
  }

  private static ModelWishes wishes(Model model) {
    return new ModelWishes(
        model,
        Contract.of("orders", CallsProto.getDescriptor().findServiceByName("TradingCalls")),
        new Random(1));
  }

  /** Has only the methods that a model must have. */
  private static class Plain implements Model {
    @Override
    public Message execute(Message command, Context context) {
      throw new AssertionError("a generator executes nothing");
    }

    @Override
    public Message query(Message query) {
      throw new AssertionError("a generator answers nothing");
    }

    @Override
    public Message nextCommand(RandomGenerator random) {
      return COMMAND;
    }

    @Override
    public Message nextQuery(RandomGenerator random) {
      return QUERY;
    }
  }

  private final class Observing extends Plain {
    private final long waitMillis;

    Observing(long waitMillis) {
      this.waitMillis = waitMillis;
    }

    @Override
    public void observeReply(Message request, Message reply) {
      observed.addAll(List.of(request, reply));
    }

    @Override
    public void observeRejection(Message request, String reason) {
      observed.addAll(List.of(request, reason));
    }

    @Override
    public long nextWaitMillis(Message query, RandomGenerator random) {
      return waitMillis;
    }
  }
}
