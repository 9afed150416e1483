package io.rialto.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.lifecycle.StartChecks;
import io.rialto.node.store.StoreOptions;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MemoryShortageTest {
  private static Optional<String> warning(long memoryMegabytes, long heapMegabytes) {
    return StartChecks.memoryShortage(
        memoryMegabytes << 20, heapMegabytes << 20, StoreOptions.ofMemtables(32 << 20));
  }

  @Test
  void aNodeWarnsIfItsHeapAndCachesCanOutgrowItsMemory() {
    assertThat(warning(256, 128).orElseThrow())
        .startsWith("too little memory: 256 MB, for a heap of 128 MB, 64 MB of RocksDB's caches");
    assertThat(warning(1024, 1024)).isPresent();
    assertThat(warning(512, 128)).isEmpty();
    assertThat(warning(1024, 512)).isEmpty();
  }
}
