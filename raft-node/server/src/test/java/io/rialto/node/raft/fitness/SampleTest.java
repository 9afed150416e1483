package io.rialto.node.raft.fitness;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SampleTest {

  @ParameterizedTest
  @CsvSource({
    "0, false, 100, true",
    "2, false, 4999, true",
    "3, false, 100, false",
    "0, true, 100, false",
    "1, false, 5000, false"
  })
  void loadAPendingWriteOrAWaitForTheCpuEndsIdleness(
      long fsyncs, boolean isWriting, long cpuWaitMicros, boolean isIdle) {
    Sample sample = new Sample(fsyncs, 500, isWriting, cpuWaitMicros, 30, 7, 7);

    assertThat(sample.isIdle()).isEqualTo(isIdle);
  }
}
