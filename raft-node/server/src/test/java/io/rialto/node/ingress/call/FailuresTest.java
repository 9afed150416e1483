package io.rialto.node.ingress.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.RefusedException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class FailuresTest {

  @Test
  void rejectionsRetriesAndUnknownOutcomesHaveStatusesOfTheirOwn() {
    assertThat(status(Refusal.invalid("x"))).isEqualTo(Status.Code.INVALID_ARGUMENT);
    assertThat(status(Refusal.overloaded("x"))).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
    assertThat(status(Refusal.unavailable("x"))).isEqualTo(Status.Code.UNAVAILABLE);
    assertThat(status(Refusal.notLeader(null))).isEqualTo(Status.Code.UNAVAILABLE);
    assertThat(status(Refusal.unknown("x"))).isEqualTo(Status.Code.UNKNOWN);
  }

  private static Status.Code status(Refusal refusal) {
    Throwable failure = new CompletionException(new RefusedException(refusal));
    assertThat(Failures.status(failure).getDescription()).contains(refusal.message());
    return Failures.status(failure).getCode();
  }

  @Test
  void whatWasNotForeseenIsAnInternalError() {
    assertThat(Failures.status(new IllegalStateException("secret")).getCode())
        .isEqualTo(Status.Code.INTERNAL);
    assertThat(Failures.status(new IllegalStateException("secret")).getDescription())
        .doesNotContain("secret");
    assertThat(Failures.status(new TimeoutException()).getCode())
        .isEqualTo(Status.Code.UNAVAILABLE);
    assertThat(Failures.status(new RejectedExecutionException()).getCode())
        .isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
  }
}
