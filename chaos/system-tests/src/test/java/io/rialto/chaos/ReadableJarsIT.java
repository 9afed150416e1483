package io.rialto.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a build leaves is for all users of a checkout, and for that of the image. */
class ReadableJarsIT {

  @Test
  void everybodyMayReadTheProgramsAndTheirLibraries() throws IOException {
    try (Stream<Path> files =
        Files.walk(BuiltPrograms.root().resolve("distribution/target/programs"))) {
      assertThat(files.filter(Files::isRegularFile))
          .isNotEmpty()
          .allSatisfy(
              jar ->
                  assertThat(Files.getPosixFilePermissions(jar))
                      .contains(PosixFilePermission.OTHERS_READ));
    }
  }
}
