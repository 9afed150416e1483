package io.rialto.node.ingress.reads;

import static io.rialto.node.ingress.TestNode.add;
import static io.rialto.node.ingress.TestNode.buy;
import static io.rialto.node.ingress.TestNode.quote;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.rialto.client.sdk.Commands;
import io.rialto.node.application.AuditXml;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.ingress.TestStream;
import io.rialto.node.machine.chassis.AuditReader;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import io.rialto.node.machine.trading.AuditEvent;
import io.rialto.node.machine.trading.ClusterNames;
import io.rialto.node.raft.StateView;
import io.rialto.node.trading.TradingXml;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.CommandKind;
import io.rialto.proto.trading.DumpLogChunk;
import io.rialto.proto.trading.DumpLogRequest;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.xml.XMLConstants;
import javax.xml.transform.stream.StreamSource;
import javax.xml.validation.SchemaFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The audit log as XML. */
@Tag("full")
class AuditDumpTest {
  private TestNode node;

  @BeforeEach
  void start() {
    node = new TestNode();
  }

  @AfterEach
  void stop() {
    node.close();
    assertThat(node.halts).isEmpty();
  }

  private List<DumpLogChunk> chunks(DumpLogRequest request) {
    List<DumpLogChunk> chunks = new ArrayList<>();
    node.calls().dumpLog(request).forEachRemaining(chunks::add);
    return chunks;
  }

  private String dump(String user, long upToIndex) {
    return dump(user, 0, upToIndex);
  }

  private String dump(String user, long fromIndex, long upToIndex) {
    StringBuilder xml = new StringBuilder();
    DumpLogRequest request =
        DumpLogRequest.newBuilder()
            .setUser(user)
            .setFromLogIndex(fromIndex)
            .setUpToLogIndex(upToIndex)
            .build();
    chunks(request).forEach(chunk -> xml.append(chunk.getXml().toStringUtf8()));
    return xml.toString();
  }

  private Reply dumplog(String user, String filename) {
    return node.execute(
        Command.newBuilder()
            .setKind(CommandKind.DUMPLOG)
            .setUser(user)
            .setFilename(filename)
            .build());
  }

  private void trade() {
    node.execute(add("alice", 100_00).toBuilder().setNumber(1).build());
    node.execute(buy("alice", "ABC", 35_00).toBuilder().setNumber(2).build());
    node.execute(
        Command.newBuilder().setKind(CommandKind.COMMIT_BUY).setUser("alice").setNumber(3).build());
    node.execute(quote("bob", "ABC").toBuilder().setNumber(4).build());
    node.execute(add("bob", 50).toBuilder().setNumber(5).build());
    node.execute(buy("bob", "ABC", 200_00).toBuilder().setNumber(6).build());
  }

  @Test
  void everyEventStandsInTheOrderOfTheLog() {
    trade();
    Reply command = dumplog("", "all.xml");

    String xml = dump("", command.getLogIndex());

    assertThat(xml).startsWith("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<log>\n");
    assertThat(xml).endsWith("</log>\n");
    assertThat(elements(xml))
        .containsExactly(
            "userCommand",
            "accountTransaction",
            "quoteServer",
            "userCommand",
            "userCommand",
            "accountTransaction",
            "userCommand",
            "errorEvent",
            "userCommand",
            "accountTransaction",
            "userCommand",
            "errorEvent",
            "userCommand");
    assertThat(xml)
        .contains("<command>ADD</command><username>alice</username><funds>100.00</funds>")
        .contains("<action>remove</action><username>alice</username><funds>30.00</funds>")
        .contains("<price>10.00</price><stockSymbol>ABC</stockSymbol><username>alice</username>")
        .contains("<server>proxy1</server><transactionNum>2</transactionNum>")
        .contains("<filename>all.xml</filename>")
        .contains("<errorMessage>");
  }

  private static List<String> elements(String xml) {
    return xml.lines()
        .filter(line -> line.startsWith("  <"))
        .map(line -> line.substring(3, line.indexOf('>')))
        .toList();
  }

  @Test
  void aUsersDumpHoldsThatUsersEventsOnly() {
    trade();
    Reply command = dumplog("bob", "bob.xml");

    String xml = dump("bob", command.getLogIndex());

    assertThat(xml).contains("bob").doesNotContain("alice");
    assertThat(elements(xml))
        .containsExactly(
            "userCommand",
            "errorEvent",
            "userCommand",
            "accountTransaction",
            "userCommand",
            "errorEvent",
            "userCommand");
  }

  @Test
  void aDumpOfThePastEndsAtItsIndex() {
    Reply first = node.execute(add("alice", 1_00));
    node.execute(add("alice", 2_00));

    assertThat(elements(dump("", first.getLogIndex())))
        .containsExactly("userCommand", "accountTransaction");
    List<DumpLogChunk> chunks =
        chunks(DumpLogRequest.newBuilder().setUpToLogIndex(first.getLogIndex()).build());
    assertThat(chunks.get(0).getUpToLogIndex()).isEqualTo(first.getLogIndex());
    assertThat(chunks.get(0).getXml().isEmpty()).isTrue();
    assertThat(elements(dump("", 0))).hasSize(4);
  }

  @Test
  void aDumpCanBeginAtALogIndex() throws Exception {
    node.execute(add("alice", 1_00));
    long second = node.execute(add("bob", 2_00)).getLogIndex();
    node.execute(add("alice", 3_00));
    assertThat(dump("", second, second)).contains("2.00").doesNotContain("1.00", "3.00");
    assertThat(dump("alice", second, 0)).contains("3.00").doesNotContain("1.00", "2.00");
    assertThat(elements(dump("alice", second, second))).isEmpty();
  }

  @Test
  void aLargeDumpComesInChunksAndIsWholeAndValid() throws Exception {
    TestStream stream = node.openStream();
    for (int i = 1; i <= 2_000; i++) {
      stream.send(i, 0, add("user" + i % 50, 1_00 + i));
    }
    for (int i = 1; i <= 2_000; i++) {
      assertThat(stream.reply(i).getCode()).isEqualTo(ResultCode.OK);
    }
    trade();
    List<DumpLogChunk> chunks = chunks(DumpLogRequest.getDefaultInstance());
    StringBuilder xml = new StringBuilder();
    chunks.forEach(chunk -> xml.append(chunk.getXml().toStringUtf8()));

    assertThat(chunks).hasSizeGreaterThan(5);
    assertThat(chunks).allSatisfy(c -> assertThat(c.getXml().size()).isLessThanOrEqualTo(65_536));
    assertThat(elements(xml.toString())).hasSize(4_012);
    validate(xml.toString());
    validate(dump("bob", 0));
  }

  @Test
  void aCommandsTermsStandBeforeItInAValidDump() throws Exception {
    node.execute(add("alice", 100_000_00));
    long order = node.execute(Commands.buyShares("alice", "ABC", 3)).getOrder();
    node.execute(Commands.commitBuy("alice", order));
    node.execute(Commands.sellSharesLimit("alice", "ABC", 2, 9_000_00));

    String xml = dump("alice", 0);

    assertThat(xml)
        .containsSubsequence(">shares=3<", ">order=" + order + "<", ">shares=2 limit=9000.00<");
    assertThat(elements(xml)).containsSequence("debugEvent", "userCommand");
    validate(xml);
  }

  @Test
  void theSharesOfFillsAreDumpedOnlyOnRequest() throws Exception {
    trade();
    node.execute(Commands.sellSharesLimit("alice", "ABC", 2, 1_00));

    String xml = text(chunks(DumpLogRequest.newBuilder().setWithFills(true).build()));

    assertThat(xml).containsSubsequence("COMMIT_BUY", ">filled=3<", "<systemEvent>", ">filled=2<");
    assertThat(xml.replaceAll(".*>filled=.*\n", "")).isEqualTo(dump("", 0));
    validate(xml);
  }

  @Test
  void pagesFromTheEndAddUpToAUsersDump() {
    for (int i = 1; i <= 600; i++) {
      node.execute(add(i % 3 == 0 ? "bob" : "alice", i));
    }
    List<String> lines = new ArrayList<>();
    List<Integer> sizes = new ArrayList<>();
    DumpLogRequest.Builder request =
        DumpLogRequest.newBuilder().setUser("bob").setLatestEntries(90);
    long from;
    do {
      List<DumpLogChunk> page = chunks(request.build());
      lines.addAll(0, events(text(page)));
      sizes.add(events(text(page)).size() / 2);
      from = page.get(0).getFromLogIndex();
      request.setUpToLogIndex(from - 1);
    } while (from > 0);

    assertThat(sizes).containsExactly(90, 90, 20);
    assertThat(lines).isEqualTo(events(dump("bob", 0)));
  }

  /** Replaces the node by one with a deposit of alice's, and then 12,000 entries of quotes. */
  private void depositBeforeQuotesFor(String asker) {
    node.execute(add("alice", 7_00));
    List<LogEntry> log = new ArrayList<>(node.machine.log());
    LogEntry last = log.get(log.size() - 1);
    for (int i = 1; i <= 12_000; i++) {
      long millis = last.getStampMillis() + i;
      LogEntry.Builder entry =
          last.toBuilder().clearOperations().clearLife().clearRowForm().setStampMillis(millis);
      entry
          .addQuotesBuilder()
          .setSymbol("ABC")
          .setPriceCents(10_00)
          .setUser(asker)
          .setTimeMillis(millis)
          .setProxyName("proxy1")
          .setCryptokey("key");
      log.add(entry.build());
    }
    node.close();
    node = new TestNode(node.machine.blueprint(), log);
  }

  @Test
  void aPageWithoutQuotesSkipsALongRunOfThem() {
    depositBeforeQuotesFor("alice");
    DumpLogRequest.Builder request =
        DumpLogRequest.newBuilder().setUser("alice").setLatestEntries(2);
    assertThat(elements(text(chunks(request.build()))))
        .containsExactly("quoteServer", "quoteServer");
    node.execute(add("alice", 8_00));

    List<DumpLogChunk> newer = chunks(request.setWithoutQuotes(true).build());
    List<DumpLogChunk> older = chunks(request.setUpToLogIndex(start(newer) - 1).build());

    assertThat(text(newer)).contains(">8.00<").doesNotContain(">7.00<");
    assertThat(text(older)).contains(">7.00<").doesNotContain(">8.00<", "quoteServer");
    assertThat(start(older)).isZero();
    List<DumpLogChunk> between = chunks(request.setFromLogIndex(1_000).build());
    assertThat(events(text(between))).isEmpty();
    assertThat(start(between)).isZero();
  }

  private static long start(List<DumpLogChunk> page) {
    return page.stream().mapToLong(DumpLogChunk::getFromLogIndex).sum();
  }

  @Test
  void inFormatEightTheClustersQuotesCostATradersHistoryNothing() throws Exception {
    depositBeforeQuotesFor(ClusterNames.SCHEDULE);
    List<byte[]> read = new ArrayList<>();
    try (StateView view = node.machine.view()) {
      StateReader counting =
          new StateReader() {
            @Override
            public byte[] get(Table table, byte[] key) {
              read.add(key);
              return view.get(table, key);
            }

            @Override
            public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
              view.scan(table, from, to, (key, row) -> read.add(key) && visitor.visit(key, row));
            }
          };
      assertThat(AuditReader.latestEntriesOf(counting, "alice", 0, Long.MAX_VALUE, 50)).hasSize(1);
    }
    assertThat(read).as("little but the open stretch, at each look back").hasSizeLessThan(1_000);

    assertThat(
            elements(
                text(
                    chunks(
                        DumpLogRequest.newBuilder().setUser("alice").setLatestEntries(1).build()))))
        .containsExactly("userCommand", "accountTransaction");
    assertThat(events(dump(ClusterNames.SCHEDULE, 0))).isEmpty();
    assertThat(dump("", 100)).contains("<username>cluster @schedule</username>");
    validate(dump("", 100));
  }

  private static String text(List<DumpLogChunk> chunks) {
    return chunks.stream().map(chunk -> chunk.getXml().toStringUtf8()).collect(joining());
  }

  private static List<String> events(String xml) {
    return xml.lines().filter(line -> line.startsWith("  <")).toList();
  }

  /** Against the project's schema, and the course's if {@code -Drialto.workloads=DIR} has it. */
  private static void validate(String xml) throws Exception {
    Stream<Path> ofCourse =
        Stream.ofNullable(System.getProperty("rialto.workloads"))
            .map(directory -> Path.of(directory, "logfile.xsd"))
            .filter(Files::exists);
    Path own = root().resolve("docs/reference/audit-log.xsd");
    for (Path schema : Stream.concat(Stream.of(own), ofCourse).toList()) {
      SchemaFactory.newInstance(XMLConstants.W3C_XML_SCHEMA_NS_URI)
          .newSchema(schema.toFile())
          .newValidator()
          .validate(new StreamSource(new StringReader(xml)));
    }
  }

  private static Path root() {
    return Path.of("").toAbsolutePath().getParent().getParent();
  }

  @Test
  void whatCouldBreakTheDocumentIsEscaped() throws Exception {
    StringBuilder text = new StringBuilder(AuditXml.HEAD);
    TradingXml xml = new TradingXml(new AuditXml(text));
    xml.write(
        new AuditEvent.UserCommand(
            1,
            "n1",
            1,
            io.rialto.node.machine.trading.CommandKind.DUMPLOG,
            "<a&b>",
            "",
            "\"x\"]]>",
            0));
    xml.write(
        new AuditEvent.ErrorEvent(
            1,
            "n1",
            2,
            io.rialto.node.machine.trading.CommandKind.BUY,
            "alice",
            "ABC",
            "",
            5,
            "control \u0001 and \ud800"));
    xml.write(
        new AuditEvent.SystemEvent(
            1, "n1", 3, io.rialto.node.machine.trading.CommandKind.BUY, "alice", "ABC", 1_05));
    text.append(AuditXml.FOOT);

    assertThat(text)
        .contains("<username>&lt;a&amp;b&gt;</username><filename>\"x\"]]&gt;</filename>")
        .contains("<errorMessage>control ? and ?</errorMessage>")
        .contains("<funds>1.05</funds>")
        .contains("<funds>0.05</funds>");
    validate(text.toString());
  }

  @Test
  void aDumpForNobodyIsRefused() {
    assertThatThrownBy(() -> dump("two words", 0))
        .isInstanceOfSatisfying(
            StatusRuntimeException.class,
            e -> {
              assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.INVALID_ARGUMENT);
              assertThat(e.getStatus().getDescription()).contains("two words");
            });
  }

  @Test
  void aDumpOfTheFutureIsToldToComeAgain() {
    assertThatThrownBy(() -> dump("", 1_000_000))
        .isInstanceOfSatisfying(
            StatusRuntimeException.class,
            e -> assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.UNAVAILABLE));
  }
}
