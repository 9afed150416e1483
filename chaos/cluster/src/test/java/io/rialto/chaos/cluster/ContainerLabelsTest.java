package io.rialto.chaos.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rialto.admin.cluster.ClusterException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ContainerLabelsTest {

  @BeforeEach
  void needLinux() {
    assumeTrue(Files.exists(Path.of("/proc/self/ns/pid")), "containers are for Linux only");
  }

  @Test
  void whatALivingProcessOwnsIsNotLeftBehindThoughTheClockWasSet() throws ClusterException {
    ContainerLabels labels = ContainerLabels.ofThisProcess();
    String[] owner = labels.all().get(ContainerLabels.OWNER).split(" ", -1);
    owner[2] = Long.toString(Long.parseLong(owner[2]) - 3_600_000);

    assertThat(labels.isLeftBehind(labels.all())).isFalse();
    assertThat(labels.isLeftBehind(Map.of(ContainerLabels.OWNER, String.join(" ", owner))))
        .isFalse();
  }

  @Test
  void whatAnEarlierProcessOfThisIdOwnedIsLeftBehind() throws ClusterException {
    ContainerLabels labels = ContainerLabels.ofThisProcess();
    String[] owner = labels.all().get(ContainerLabels.OWNER).split(" ", -1);
    String ofTheFirstRelease = owner[0] + " " + owner[1] + " 1000";

    assertThat(labels.isLeftBehind(Map.of(ContainerLabels.OWNER, ofTheFirstRelease))).isTrue();
    assertThat(
            labels.isLeftBehind(
                Map.of(ContainerLabels.OWNER, ofTheFirstRelease + " another-boot/1")))
        .isTrue();
  }
}
