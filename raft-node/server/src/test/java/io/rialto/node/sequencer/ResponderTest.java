package io.rialto.node.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class ResponderTest {
  private final List<String> given = new CopyOnWriteArrayList<>();

  @Test
  void aFewAnswersAreGivenAndFlushedByTheCaller() {
    try (Responder responder = new Responder()) {
      responder.deliver(
          List.of(() -> responder.flushLater(() -> given.add(Thread.currentThread().getName()))));

      assertThat(given).containsExactly(Thread.currentThread().getName());
    }
  }

  @Test
  void aFewAnswersNeitherOvertakeManyNorWaitForThem() {
    CompletableFuture<Void> connection = new CompletableFuture<>();
    try (Responder responder = new Responder()) {
      List<Runnable> many = new ArrayList<>(Collections.nCopies(100, connection::join));
      many.add(() -> given.add("many"));

      responder.deliver(many);
      responder.deliver(List.of(() -> given.add("few")));
      connection.complete(null);
    }

    assertThat(given).containsExactly("many", "few");
  }

  @Test
  void aStreamThatFailsDoesNotFailTheCaller() {
    try (Responder responder = new Responder()) {
      Responder.Outbox broken =
          () -> {
            throw new IllegalStateException("the call is closed");
          };

      responder.deliver(
          List.of(
              () -> responder.flushLater(broken),
              () -> responder.flushLater(() -> given.add("flushed"))));

      assertThat(given).containsExactly("flushed");
    }
  }
}
