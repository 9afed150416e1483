package io.rialto.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ProcessResourcesTest {
  @Test
  void theSharesLeaveTheProcessItsOwnFiles() {
    for (int files = 1_024; files <= 65_536; files += 512) {
      ProcessResources process = new ProcessResources(files, Long.MAX_VALUE, 64);
      int shared =
          process.clientConnections(files, 1)
              + process.databaseFiles(files)
              + 2 * process.sideConnections(files);
      assertThat(files - shared).isGreaterThan(256 + 4 * 64);
    }
  }

  @Test
  void theScarcestOfFilesHeapAndTheStatedLimitDecides() {
    assertThat(clients(1_024, 1L << 31)).isEqualTo(380);
    assertThat(clients(65_536, 1L << 29)).isEqualTo(8_192);
    assertThat(clients(65_536, 1L << 31)).isEqualTo(16_384);
    assertThat(clients(Long.MAX_VALUE, Long.MAX_VALUE)).isEqualTo(16_384);
    assertThat(clients(256, 1L << 31)).isEqualTo(16);
  }

  private static int clients(long files, long heapBytes) {
    return new ProcessResources(files, heapBytes, 2)
        .clientConnections(16_384, GrpcConnections.HEAP_BYTES_EACH);
  }
}
