package io.rialto.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FullDiskTest {
  @TempDir private File roomy;

  @Test
  void onlyADiskWithoutRoomIsNamed() {
    File full =
        new File(roomy, ".") {
          private static final long serialVersionUID = 1L;

          @Override
          public long getUsableSpace() {
            return 4096;
          }
        };

    assertThat(FullDisk.among(Stream.of(roomy, new File(roomy, "missing")))).isEmpty();
    assertThat(FullDisk.among(Stream.of(roomy, full)).orElseThrow())
        .startsWith("the disk of " + full + " is full");
  }
}
