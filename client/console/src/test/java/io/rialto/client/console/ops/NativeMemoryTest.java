package io.rialto.client.console.ops;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NativeMemoryTest {

  @Test
  void aContainerWithTooLittleBesideTheHeapGetsAWarning() {
    assertThat(NativeMemory.shortage(384L << 20, 192L << 20).orElseThrow())
        .contains("384 MB", "heap of 192 MB", "exit code 137");
  }

  @ParameterizedTest
  @CsvSource({
    "compose.yaml, (?s)  gateway:.*?mem_limit: (\\d+)m",
    "distribution/helm/rialto/values.yaml, (?s)\\ngateway:.*?limits: .memory: (\\d+)Mi"
  })
  void theShippedLimitsLeaveRoomBesideTheImagesHeap(String file, String limit) throws IOException {
    long bytes = numberIn(file, limit) << 20;
    long heapBytes = bytes * numberIn("distribution/docker/rialto", "\\nmemory=(\\d+)") / 100;

    assertThat(NativeMemory.shortage(bytes, heapBytes)).isEmpty();
  }

  private static long numberIn(String file, String pattern) throws IOException {
    Matcher found = Pattern.compile(pattern).matcher(Files.readString(Path.of("../..", file)));
    assertThat(found.find()).as("%s in %s", pattern, file).isTrue();
    return Long.parseLong(found.group(1));
  }
}
