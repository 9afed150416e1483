package io.rialto.node.raft.ratis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.main.NodeMain;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.ratis.grpc.GrpcUtil;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.util.IOUtils;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The filter belongs to a whole process, so {@link #main} reads the replies in one of its own. */
class DeserializationFilterTest {
  private static List<String> said;

  @BeforeAll
  static void runInAProcess() throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Xmx64m",
                "-cp",
                System.getProperty("java.class.path"),
                DeserializationFilterTest.class.getName())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    said = output.lines().toList();
  }

  @Test
  void aPeersErrorArrivesWithItsTypeAndMessage() {
    assertThat(said)
        .contains("ordinary: ServerNotReadyException, starting, StatusRuntimeException");
  }

  @Test
  void aReplyCannotHoldACycleOfCauses() {
    assertThat(said).contains("cycle: IOException, failed, StatusRuntimeException");
  }

  @Test
  void anotherObjectInAReplyIsNotBuiltAndTheErrorStillArrives() {
    assertThat(said)
        .doesNotContain("built")
        .contains("foreign: IOException, failed, StatusRuntimeException");
  }

  @Test
  void aReplyCannotClaimAnArrayThatExhaustsTheHeap() {
    assertThat(said).contains("huge: IOException, failed, StatusRuntimeException");
  }

  @Test
  void aCustomStateMachineStillReadsItsOwnObjects() {
    assertThat(said).contains("own: {ada=5}");
  }

  private static final class Foreign implements Serializable {
    private static final long serialVersionUID = 1L;

    private void readObject(ObjectInputStream in) {
      System.out.println("built");
    }
  }

  public static void main(String[] arguments) throws IOException, ClassNotFoundException {
    NodeMain.main(new String[] {"--help"});

    print("ordinary", GrpcUtil.wrapException(new ServerNotReadyException("starting")));
    Exception cycle = new IOException("first");
    cycle.initCause(new IOException("second", cycle));
    print("cycle", replyWith(IOUtils.object2Bytes(cycle)));
    print("foreign", replyWith(IOUtils.object2Bytes(new Foreign())));
    byte[] huge = IOUtils.object2Bytes(new Object[0]);
    ByteBuffer.wrap(huge).putInt(huge.length - Integer.BYTES, 1 << 30);
    print("huge", replyWith(huge));

    byte[] row = IOUtils.object2Bytes(new HashMap<>(Map.of("ada", 5)));
    try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(row))) {
      System.out.println("own: " + in.readObject());
    }
  }

  private static StatusRuntimeException replyWith(byte[] object) {
    StatusRuntimeException reply = GrpcUtil.wrapException(new IOException("failed"));
    reply.getTrailers().discardAll(GrpcUtil.EXCEPTION_OBJECT_KEY);
    reply.getTrailers().put(GrpcUtil.EXCEPTION_OBJECT_KEY, object);
    return reply;
  }

  private static void print(String name, StatusRuntimeException reply) {
    Throwable error = GrpcUtil.unwrapThrowable(reply);
    System.out.printf(
        "%s: %s, %s, %s%n",
        name,
        error.getClass().getSimpleName(),
        error.getMessage(),
        error.getCause().getClass().getSimpleName());
  }
}
