package io.rialto.node.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rialto.proto.cluster.ReserveRepairReply;
import io.rialto.proto.cluster.ReserveRepairRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RepairReservationTest {
  private final List<CompletableFuture<Boolean>> scrubs = new ArrayList<>();
  private final AtomicLong nanos = new AtomicLong();
  private final RepairReservation reservation =
      new RepairReservation(
          () -> {
            scrubs.add(new CompletableFuture<>());
            return scrubs.get(scrubs.size() - 1);
          },
          nanos::get);

  private ReserveRepairReply ask(String node) {
    return reservation.answer(ReserveRepairRequest.newBuilder().setNodeId(node).build());
  }

  private void release(String node) {
    reservation.answer(ReserveRepairRequest.newBuilder().setNodeId(node).setRelease(true).build());
  }

  @Test
  void oneNodeAtATimeIsBackedEachAfterAScrubOfItsOwn() {
    assertThat(ask("n1").getVerified()).isFalse();
    scrubs.get(0).complete(true);
    assertThat(ask("n1").getVerified()).isTrue();

    release("n2");
    assertThat(ask("n2")).isEqualTo(ReserveRepairReply.newBuilder().setReservedFor("n1").build());
    release("n1");
    assertThat(ask("n2")).isEqualTo(ReserveRepairReply.newBuilder().setReservedFor("n2").build());
  }

  @Test
  void theReservationOfANodeThatDiedExpires() {
    ask("n1");
    nanos.set(TimeUnit.MILLISECONDS.toNanos(RepairReservation.REPAIR_RESERVATION_MILLIS));
    assertThat(ask("n2").getReservedFor()).isEqualTo("n1");
    nanos.incrementAndGet();
    assertThat(ask("n2").getReservedFor()).isEqualTo("n2");
  }

  @Test
  void aScrubThatFailsOrFindsDamageVerifiesNothingAndIsRepeated() {
    ask("n1");
    scrubs.get(0).completeExceptionally(new IOException("disk full"));
    assertThatThrownBy(() -> ask("n1")).hasMessageContaining("disk full");
    ask("n1");
    scrubs.get(1).complete(false);
    assertThat(ask("n1").getVerified()).isFalse();
    ask("n1");
    assertThat(scrubs).hasSize(3);
  }
}
