package io.rialto.node.plugged;

import static io.rialto.node.plugged.Edition.pin;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import io.rialto.node.NodeCluster;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.machine.chassis.Code;
import io.rialto.node.machine.chassis.StoredCode;
import io.rialto.node.plugged.ShelfProto.Box;
import io.rialto.node.raft.StateView;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.CompareSchemasReply;
import io.rialto.proto.cluster.CompareSchemasRequest;
import io.rialto.proto.cluster.UpgradeRowsRequest;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.trading.DumpLogRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node makes of its jar's schema: dumps by field name, and the comparison. */
class FieldNamesTest {
  private static final Code FIRST = Edition.jar(Edition.First.class, 600_000);
  private static final Code FIXED = Edition.jar(Edition.Fixed.class, 600_000);
  private static final MessageText TEXT = new MessageText(StandardCharsets.UTF_8);

  @Test
  void aDumpGainsNamesOnlyOnRequestAndTextStaysText() {
    try (TestNode node = new TestNode(Plugged.of(FIRST), List.of())) {
      node.execute(pin("</log>&\u00e9\033\n"));
      node.execute(pin("rude"));
      String named = dump(node, names());

      assertThat(named)
          .contains(
              "<method>Pin</method><requestFields>{text: \"&lt;/log&gt;&amp;&#233;\\033\\n\"",
              "<replyFields>{texts: ");
      assertThat(named.lines().filter(line -> line.contains("rude")))
          .singleElement()
          .asString()
          .endsWith("</requestFields></call>");
      assertThat(named.replaceAll("<method>.*(?=</call>)", ""))
          .isEqualTo(dump(node, DumpLogRequest.newBuilder()));
    }
  }

  @Test
  void callsOfAnEarlierJarGetNamesOnlyIfTheReaderVouchesForThem() {
    List<LogEntry> log;
    try (TestNode node = new TestNode(Plugged.of(FIRST), List.of())) {
      node.execute(pin("early"));
      log = node.machine.log();
    }
    try (TestNode node = new TestNode(Plugged.of(FIXED), log)) {
      long second = node.execute(pin("second")).getLogIndex();
      long upgrade = node.upgrade().join();
      node.execute(pin("late"));

      assertThat(dump(node, names()))
          .containsOnlyOnce("<requestFields>")
          .contains("{text: \"late\"")
          .doesNotContain("schemaAssumed");
      assertThat(dump(node, names().setAssumeSchemaFromLogIndex(second)))
          .containsOnlyOnce("<schemaAssumed>true")
          .contains("{text: \"second\"")
          .doesNotContain("{text: \"early\"");
      try (StateView view = node.machine.view()) {
        assertThat(StoredCode.firstIndexIn(view).isPresent()).isTrue();
        assertThat(Plugged.of(FIXED).callText(view).knownFromIndex())
            .as("to a process that has not seen the upgrade")
            .isEqualTo(upgrade);
      }
      log = TestNode.inFormatNine(node.machine.log());
    }
    try (TestNode node = new TestNode(Plugged.of(FIXED), log);
        StateView view = node.machine.view()) {
      assertThat(StoredCode.firstIndexIn(view).isPresent()).isFalse();
      assertThat(Plugged.of(FIXED).callText(view).knownFromIndex())
          .as("where format 9 has not recorded the upgrade")
          .isEqualTo(view.applied().index() + 1);
    }
  }

  @Test
  void anUpgradeIsRefusedForAnotherJarThanTheComparedOne(@TempDir Path directory) {
    try (NodeCluster cluster = new NodeCluster(directory, "n1")) {
      cluster.start("n1", Plugged.of(FIRST));
      cluster.execute(pin("a"));
      var calls = ClusterGrpc.newBlockingStub(cluster.channel("n1"));
      var upgrade = UpgradeRowsRequest.newBuilder();

      assertThat(calls.compareSchemas(CompareSchemasRequest.getDefaultInstance()))
          .isEqualTo(CompareSchemasReply.newBuilder().setConfiguredDigest(FIRST.digest()).build());
      assertThatThrownBy(
              () -> calls.upgradeRows(upgrade.setConfiguredDigest(FIXED.digest()).build()))
          .hasMessageContaining("another jar than the one that was compared");
      assertThat(
              calls
                  .upgradeRows(upgrade.setConfiguredDigest(FIRST.digest()).build())
                  .getMachineDigest())
          .isEqualTo(FIRST.digest());
    }
  }

  @Test
  void unknownFieldsAndValuesStayVisible() {
    ByteString row =
        Box.newBuilder()
            .setWeight(-1)
            .setSizeValue(7)
            .build()
            .toByteString()
            // Field 1 as a number, and a field 15 whose text would also parse as a message.
            .concat(ByteString.fromHex("0805" + "7a026869"));

    assertThat(TEXT.of(Box.getDescriptor(), row))
        .contains("{weight: 18446744073709551615 size: 7 1: 5 15: \"hi\"}");
    assertThat(TEXT.of(Box.getDescriptor(), ByteString.fromHex("0a05"))).isEmpty();
  }

  @Test
  void anyTextIsPrintedHarmlesslyAndCanBeParsedBack() throws TextFormat.ParseException {
    Random random = new Random(117);
    for (int round = 0; round < 500; round++) {
      StringBuilder label = new StringBuilder();
      random
          .ints(8, 0, new int[] {0xa0, 0x2100, 0x110000}[round % 3])
          .filter(point -> Character.getType(point) != Character.SURROGATE)
          .forEach(label::appendCodePoint);
      Box box =
          Box.newBuilder()
              .addInside(Box.newBuilder().setLabel(label.toString()).setSize(Box.Size.LARGE))
              .putCounts(label.toString(), random.nextInt())
              .build();
      for (MessageText printer : List.of(TEXT, MessageText.ASCII)) {
        String text = printer.of(Box.getDescriptor(), box.toByteString()).orElseThrow();

        assertThat(text).doesNotContainPattern("[\\p{C}\\p{Zl}\\p{Zp}]");
        assertThat(printer.charset().newEncoder().canEncode(text)).isTrue();
        assertThat(TextFormat.parse(text.substring(1, text.length() - 1), Box.class))
            .isEqualTo(box);
      }
    }
  }

  private static DumpLogRequest.Builder names() {
    return DumpLogRequest.newBuilder().setFieldNames(true);
  }

  private static String dump(TestNode node, DumpLogRequest.Builder request) {
    StringBuilder xml = new StringBuilder();
    node.calls()
        .dumpLog(request.build())
        .forEachRemaining(chunk -> xml.append(chunk.getXml().toStringUtf8()));
    return xml.toString();
  }
}
