package io.rialto.admin.helper;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HelperFileTest {
  @Test
  void theSecretIsSavedAndNeverPrinted(@TempDir Path directory) throws IOException {
    HelperFile file = new HelperFile(7401, "s3cret", 11, 12, "http://127.0.0.1:7400/");

    file.save(directory);

    assertThat(HelperFile.load(directory).map(HelperFile::secret)).hasValue("s3cret");
    assertThat(file.toString()).contains("7401").doesNotContain("s3cret");
  }
}
