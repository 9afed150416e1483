package io.rialto.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StandardOutputTest {
  private final ByteArrayOutputStream error = new ByteArrayOutputStream();

  private static final class FullDisk extends OutputStream {
    @Override
    public void write(int single) throws IOException {
      throw new IOException("No space left on device");
    }

    @Override
    public void write(byte[] source, int offset, int length) throws IOException {
      write(0);
    }
  }

  private int exitCode(OutputStream target, int own, boolean onlyReads, String change) {
    StandardOutput output = new StandardOutput(target);
    new PrintStream(output, true, UTF_8).println("result");
    return output.exitCode(own, onlyReads, change, new PrintStream(error, true, UTF_8));
  }

  @ParameterizedTest
  @CsvSource({
    "0, true,  '',   2, false",
    "0, false, '',   4, false",
    "0, true,  id-7, 4, true",
    "1, false, id-7, 1, false",
    "3, false, id-7, 3, false",
    "4, false, id-7, 4, true"
  })
  void aLossFailsButNeverInvitesToRepeatAChange(
      int own, boolean onlyReads, String change, int expected, boolean namesId) {
    assertThat(exitCode(new FullDisk(), own, onlyReads, change)).isEqualTo(expected);
    assertThat(error.toString(UTF_8)).contains("cannot be written: No space left on device");
    assertThat(error.toString(UTF_8).contains("id-7")).isEqualTo(namesId);
  }

  @Test
  void outputThatIsWrittenChangesNothing() {
    assertThat(exitCode(OutputStream.nullOutputStream(), 0, false, "id-7")).isZero();
    assertThat(error.size()).isZero();
  }

  @Test
  void aClosedPipeIsNoFailure() throws IOException {
    Pipe pipe = Pipe.open();
    pipe.source().close();
    try (OutputStream unread = Channels.newOutputStream(pipe.sink())) {
      assertThat(exitCode(unread, 0, false, "id-7")).isZero();
    }
    assertThat(error.size()).isZero();
  }
}
