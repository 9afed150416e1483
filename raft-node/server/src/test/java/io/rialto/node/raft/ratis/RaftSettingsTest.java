package io.rialto.node.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.member.Member;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.retry.RetryPolicy;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys.Rpc;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RaftSettingsTest {

  private static final RaftSettings SETTINGS = RaftSettings.standard();

  private static final Member SELF =
      new Member("n1", new Member.Address("127.0.0.1", 1), new Member.Address("127.0.0.1", 2));

  /** An hour of failures, and more of them than the engine's own policies know. */
  private static final int ERRORS_MAX = 20_000;

  private static RaftProperties withElectionTimeout(long millisMin) {
    return new RaftSettings(
            Duration.ofMillis(millisMin),
            Duration.ofMillis(2 * millisMin),
            SETTINGS.preservedEntries(),
            SETTINGS.segmentBytes(),
            SETTINGS.upkeep())
        .properties(Path.of("raft"), SELF);
  }

  @ParameterizedTest
  @ValueSource(longs = {100, 200, 1_000, 60_000})
  void theFirstElectionIsNeverLaterThanFurtherOnes(long electionTimeoutMillisMin) {
    RaftProperties properties = withElectionTimeout(electionTimeoutMillisMin);

    long least = Rpc.firstElectionTimeoutMin(properties).toLong(TimeUnit.MILLISECONDS);
    long most = Rpc.firstElectionTimeoutMax(properties).toLong(TimeUnit.MILLISECONDS);
    assertThat(least).isBetween(1L, electionTimeoutMillisMin);
    // The engine draws a moment between the two, and cannot if there is none.
    assertThat(most).isBetween(least + 1, 2 * electionTimeoutMillisMin);
  }

  /** With a long election timeout, a long pause after one rejected request would stall commits. */
  @ParameterizedTest
  @ValueSource(longs = {1_000, 120_000})
  void aFollowerThatWasAwayLongHearsOfItsLeaderBeforeItWantsAnElection(
      long electionTimeoutMillisMin) {
    RetryPolicy policy =
        RetryPolicy.parse(
            RaftServerConfigKeys.Log.Appender.retryPolicy(
                withElectionTimeout(electionTimeoutMillisMin)));

    assertThat(IntStream.rangeClosed(1, ERRORS_MAX))
        .allSatisfy(
            errors ->
                assertThat(
                        policy
                            .handleAttemptFailure(() -> errors)
                            .getSleepTime()
                            .toLong(TimeUnit.MILLISECONDS))
                    .isBetween(10L, SETTINGS.electionTimeoutMin().toMillis() * 2 / 3));
  }
}
