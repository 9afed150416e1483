package io.rialto.node.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.rialto.node.ReleasedData;
import io.rialto.node.machine.chassis.Code;
import io.rialto.node.offline.TestDisk;
import io.rialto.node.plugged.Edition;
import io.rialto.node.plugged.Mailbox;
import io.rialto.node.plugged.Plugged;
import io.rialto.proto.log.JarPart;
import io.rialto.proto.log.LogEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class FieldNamesInspectTest {
  @TempDir Path work;

  private static String inspect(int exitCode, Object... arguments) {
    TestDisk.Said said = TestDisk.run(new InspectMain(), arguments);
    assertThat(said.exitCode()).as(said.text()).isEqualTo(exitCode);
    return said.text();
  }

  @Test
  void rowsHaveNamesOnlyUnderAPrefixWhoseTypeIsNamed() throws IOException {
    Path node = ReleasedData.unpack("bookstore.zip", work);
    String jar = "--machine=" + ReleasedData.file("bookstore.jar");

    assertThat(inspect(0, node, jar, "--rows", "--row-type=book/=Book"))
        .containsPattern("\"book/.*\"  as bookstore.Book \\{item: \\d+ title: ")
        .containsPattern("\"order/.*\"  \\{1: ");
    assertThat(inspect(0, node, jar, "--rows", "--row-type=Order", "--row-type=b=Int32Value"))
        .contains("as bookstore.Order {order: ")
        .containsPattern("as google.protobuf.Int32Value \\{value: \\d+ 2: \"");
    assertThat(inspect(2, node, jar, "--rows", "--row-type=book/=Buch"))
        .contains("no message \"Buch\"", "bookstore.Book,");
    assertThat(inspect(2, node, jar, "--rows", "--row-type=Book", "--row-type==Order"))
        .contains("named twice");
    assertThat(inspect(2, node, "--row-type=Book")).contains("is for --rows");
    assertThat(inspect(1, node, "--rows", "--row-type=Book")).contains("name --machine");
  }

  @Test
  void theLogWarnsOfCallsThatAnotherJarApplied() throws IOException {
    Code first = Edition.jar(Edition.First.class, 0);
    Code second = Edition.jar(Mailbox.class, 1);
    try (TestDisk disk = new TestDisk(work, "n1", Plugged.of(first))) {
      disk.log(bringing(first, disk));
      disk.log(disk.with(Edition.pin("early").toBuilder()));
      disk.log(bringing(second, disk));
      disk.log(disk.with(Edition.pin("late").toBuilder()));
    }
    Path node = work.resolve("n1");
    String jar = "--machine=" + Files.write(work.resolve("second.jar"), second.bytes());

    String all = inspect(0, node, jar, "--log=..");
    String early = indexOf("early", all);
    assertThat(all).contains("may be wrong between log indexes " + early + " and " + early);
    assertThat(inspect(0, node, jar, "--log=" + indexOf("late", all)))
        .doesNotContain("may be wrong");
  }

  private static String indexOf(String note, String log) {
    String line = log.lines().filter(one -> one.contains(note)).findFirst().orElseThrow();
    return line.substring(0, line.indexOf(' '));
  }

  private static LogEntry.Builder bringing(Code jar, TestDisk disk) {
    return disk.tick()
        .setMachine("board")
        .setMachineVersion(1)
        .setJarPart(
            JarPart.newBuilder()
                .setDigest(jar.digest())
                .setContent(ByteString.copyFrom(jar.bytes()))
                .setLast(true));
  }
}
