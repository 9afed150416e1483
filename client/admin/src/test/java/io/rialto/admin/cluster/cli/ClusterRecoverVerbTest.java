package io.rialto.admin.cluster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.admin.cluster.StoredCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterRecoverVerbTest {

  @Test
  void theNextStepNamesJarAndTlsAndSurvivesTheShell(@TempDir Path work) throws IOException {
    assertThat(ClusterRecoverVerb.next(Path.of("new"), false))
        .isEqualTo("./rialto cluster up --data new");

    Path to = Files.createDirectory(work.resolve("new data"));
    Path jar = Files.createFile(to.resolve(StoredCluster.JAR));

    assertThat(ClusterRecoverVerb.next(to, true))
        .isEqualTo("./rialto cluster up --data '" + to + "' --machine '" + jar + "' --secure");
  }
}
