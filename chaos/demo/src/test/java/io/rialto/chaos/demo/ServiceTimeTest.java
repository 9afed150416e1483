package io.rialto.chaos.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.ServiceFigures;
import java.util.List;
import org.junit.jupiter.api.Test;

class ServiceTimeTest {

  private static NodeStatus node(long answered, long answerMicros, long priceWaitMicros) {
    return NodeStatus.newBuilder()
        .setService(
            ServiceFigures.newBuilder()
                .setAnswered(answered)
                .setAnswerMicros(answerMicros)
                .setPriceWaitMicros(priceWaitMicros))
        .build();
  }

  @Test
  void whatAKilledNodeNeverAnsweredTakesNothingFromTheOthers() {
    NodeStatus killed = node(10, 50_000, 9_000_000);
    NodeStatus successor = node(90, 1_000_000, 400_000);
    ServiceTime time = ServiceTime.of(List.of(killed, successor));
    assertThat(time.serviceMillis()).isEqualTo(6);
    assertThat(time.priceWaitMillis()).isEqualTo(4.5);
  }
}
