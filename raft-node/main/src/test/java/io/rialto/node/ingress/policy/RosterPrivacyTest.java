package io.rialto.node.ingress.policy;

import static io.rialto.node.ingress.TestNode.PATIENCE;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.DescriptorProtos.MethodOptions.IdempotencyLevel;
import com.google.protobuf.Descriptors;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.protobuf.ProtoUtils;
import io.rialto.client.sdk.Commands;
import io.rialto.node.FreePorts;
import io.rialto.node.NodeCluster;
import io.rialto.node.TestCa;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.trading.quotes.ScriptedQuoteProxy;
import io.rialto.node.transport.Transport;
import io.rialto.proto.access.ApiKeysGrpc;
import io.rialto.proto.access.CreateKeyRequest;
import io.rialto.proto.access.Role;
import io.rialto.proto.batch.BatchedRequest;
import io.rialto.proto.batch.CallBatch;
import io.rialto.proto.calls.CallsProto;
import io.rialto.proto.calls.SetRulesRequest;
import io.rialto.proto.roster.RosterGrpc;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.CommandKind;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.MachineCall;
import io.rialto.proto.trading.QueryRequest;
import io.rialto.proto.trading.ResultCode;
import io.rialto.tls.TlsFolder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Everybody but an administrator with a login asks a real node for a student, with every method and
 * every typed call. Both lists come from the schemas, so a new one is tried too.
 */
@Tag("full")
@Tag("suite-clients")
@Isolated("reads the log on standard error")
class RosterPrivacyTest {
  private static final String LOGIN = "student7";
  private static final String NAME = "Zenobia Quorbington";
  private static final String NUMBER = "N-90817263";

  private final ByteArrayOutputStream log = new ByteArrayOutputStream();
  private final PrintStream standardError = System.err;
  private final String health = "127.0.0.1:" + FreePorts.next();
  @TempDir private Path work;
  private ScriptedQuoteProxy proxy;
  private NodeCluster cluster;
  private ManagedChannel nobody;

  @BeforeEach
  void start() throws Exception {
    System.setErr(new PrintStream(log, true, UTF_8));
    Transport transport = new TestCa(work).transport("127.0.0.1");
    proxy = new ScriptedQuoteProxy("key1", transport);
    proxy.writeKeys(work.resolve("keys"));
    cluster = new NodeCluster(work, "n1");
    cluster.useTls(work.resolve("127.0.0.1"));
    cluster.addOptions("--quote-proxy=" + proxy.endpoint(), "--quote-keys=" + work.resolve("keys"));
    cluster.addOptions("--health=" + health);
    cluster.startAll();
    cluster.execute(TestNode.add("tom", 1_000_00));
    TlsFolder folder = new TlsFolder(work.resolve("127.0.0.1"));
    nobody = Grpc.newChannelBuilder(cluster.endpoint("n1"), folder.ofClient()).build();
  }

  @AfterEach
  void stop() {
    System.setErr(standardError);
    nobody.shutdownNow();
    cluster.close();
    proxy.close();
  }

  @Test
  void onlyAnAdministratorsLoginReadsANameOrANumber() throws IOException {
    Callers callers = new Callers(nobody);
    ClassCalls root = new ClassCalls(callers.root);
    root.put(ClassCalls.imported(LOGIN, NAME, NUMBER, "Period 3"));
    root.useCard(LOGIN, root.makeCards(0, LOGIN).getCards(0).getCode());
    assertThat(root.put(ClassCalls.imported("twin", NAME, NUMBER, "")).toString())
        .contains("NUMBER_TAKEN")
        .doesNotContain(NAME, NUMBER);
    SetRulesRequest openRanking = SetRulesRequest.newBuilder().setRanking("everyone").build();
    for (Command command : List.of(TestNode.add(LOGIN, 1), Commands.call("root", openRanking))) {
      ExecuteRequest request = ExecuteRequest.newBuilder().setCommand(command).build();
      assertThat(Callers.trading(callers.root).execute(request).getCode()).isEqualTo(ResultCode.OK);
    }

    Map<String, String> tokens = new LinkedHashMap<>();
    tokens.put("anonymous", "");
    tokens.put("the student", callers.token(LOGIN));
    tokens.put("an administrator's key", key(callers.root));
    new TreeMap<>(Map.of("tom", Role.TRADER, "vic", Role.VIEWER, "walt", Role.OPERATOR))
        .forEach(
            (user, role) -> {
              callers.user(user, role);
              tokens.put(user, callers.token(user));
            });
    Map<String, Map<String, String>> seen = new LinkedHashMap<>();
    tokens.forEach((who, token) -> seen.put(who, replies(token, PolicyTableTest.methods())));

    seen.forEach((who, replies) -> assertThat(telling(replies)).as(who).isEmpty());
    // The requests were good enough to be answered.
    assertThat(seen.get("vic").get("Trading/Summaries")).contains(LOGIN);
    assertThat(seen.get("tom").get("Trading/Query")).contains((char) LOGIN.length() + LOGIN);
    assertThat(seen.get("an administrator's key").get("Trading/DumpLog")).contains(LOGIN);

    // The same search finds the name where it belongs, and only there.
    Set<String> reads =
        Set.of("ListStudents", "Backup", "ReadLog", "ListUsers", "DumpLog", "Query");
    List<Descriptors.MethodDescriptor> administrators =
        PolicyTableTest.methods().stream().filter(each -> reads.contains(each.getName())).toList();
    assertThat(telling(replies(callers.token("root"), administrators)))
        .containsExactlyInAnyOrder("Roster/ListStudents", "Cluster/Backup");

    try (InputStream metrics = URI.create("http://" + health + "/metrics").toURL().openStream()) {
      assertThat(new String(metrics.readAllBytes(), UTF_8))
          .contains("rialto_")
          .doesNotContain(NAME, NUMBER);
    }
    assertThat(log.toString(UTF_8)).contains("n1").doesNotContain(NAME, NUMBER);
    assertThat(cluster.applied.toString()).contains(LOGIN).doesNotContain(NAME, NUMBER);
    assertThat(cluster.halts).isEmpty();
  }

  private static String key(Channel owner) {
    return ApiKeysGrpc.newBlockingStub(owner)
        .withDeadlineAfter(PATIENCE)
        .createKey(CreateKeyRequest.newBuilder().setName("bot").setScope("trade").build())
        .getSecret();
  }

  private static List<String> telling(Map<String, String> replies) {
    return replies.entrySet().stream()
        .filter(reply -> reply.getValue().contains(NAME) || reply.getValue().contains(NUMBER))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** All bytes and statuses that each method gives, for the student and for everybody. */
  private Map<String, String> replies(String token, List<Descriptors.MethodDescriptor> methods) {
    Channel caller = token.isEmpty() ? nobody : Callers.with(token, nobody);
    Map<String, String> replies = new LinkedHashMap<>();
    methods.stream()
        .sorted(Comparator.comparing(method -> method.getName().equals("LogOut")))
        .forEach(
            method ->
                replies.put(
                    method.getService().getName() + "/" + method.getName(),
                    Stream.of(LOGIN, "")
                        .flatMap(user -> requests(method.getInputType(), user, token))
                        .map(request -> answer(caller, method, request))
                        .collect(Collectors.joining())));
    return replies;
  }

  private static Stream<? extends Message> requests(
      Descriptors.Descriptor type, String user, String token) {
    if (type.equals(QueryRequest.getDescriptor())) {
      return typedCalls(user, true).map(call -> QueryRequest.newBuilder().setCall(call).build());
    }
    if (type.equals(ExecuteRequest.getDescriptor())) {
      return commands(user)
          .map(command -> ExecuteRequest.newBuilder().setCommand(command.setUser(user)).build());
    }
    if (type.equals(CallBatch.getDescriptor())) {
      BatchedRequest.Builder list =
          BatchedRequest.newBuilder()
              .setMethod(RosterGrpc.getListStudentsMethod().getFullMethodName())
              .setToken(token);
      return Stream.of(CallBatch.newBuilder().addCalls(list).build());
    }
    return Stream.of(about(user, type));
  }

  private static Stream<Command.Builder> commands(String user) {
    return Stream.concat(
        Stream.of(
            Command.newBuilder().setKind(CommandKind.DISPLAY_SUMMARY),
            Command.newBuilder().setKind(CommandKind.DUMPLOG).setFilename("dump")),
        typedCalls(user, false).map(call -> Command.newBuilder().setCall(call)));
  }

  private static Stream<MachineCall> typedCalls(String user, boolean areQueries) {
    return CallsProto.getDescriptor().findServiceByName("TradingCalls").getMethods().stream()
        .filter(
            method ->
                areQueries
                    == (method.getOptions().getIdempotencyLevel()
                        == IdempotencyLevel.NO_SIDE_EFFECTS))
        .map(
            method ->
                MachineCall.newBuilder()
                    .setType(method.getInputType().getFullName())
                    .setBody(about(user, method.getInputType()).toByteString())
                    .build());
  }

  /** A request that names the user wherever it can, and is otherwise empty. */
  private static Message about(String user, Descriptors.Descriptor type) {
    DynamicMessage.Builder request = DynamicMessage.newBuilder(type);
    for (FieldDescriptor field : type.getFields()) {
      if (!user.isEmpty()
          && field.getName().startsWith("user")
          && field.getType() == FieldDescriptor.Type.STRING) {
        request.setField(field, field.isRepeated() ? List.of(user) : user);
      }
    }
    return request.build();
  }

  /** The operator's TransferLeadership causes an election, in which a refusal proves nothing. */
  private static String answer(
      Channel caller, Descriptors.MethodDescriptor method, Message request) {
    return await()
        .atMost(PATIENCE)
        .pollDelay(Duration.ZERO)
        .pollInSameThread()
        .until(() -> call(caller, method, request), text -> !text.contains("no leader is known"));
  }

  /** A watch never ends, so it is cancelled after its first reply. */
  private static String call(Channel caller, Descriptors.MethodDescriptor method, Message request) {
    MethodDescriptor.Marshaller<Message> any = ProtoUtils.marshaller(Empty.getDefaultInstance());
    ClientCall<Message, Message> call =
        caller.newCall(
            MethodDescriptor.newBuilder(any, any)
                .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                .setFullMethodName(PolicyTableTest.fullName(method))
                .build(),
            CallOptions.DEFAULT.withDeadlineAfter(PATIENCE));
    StringBuilder received = new StringBuilder();
    CompletableFuture<Status> ended = new CompletableFuture<>();
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onMessage(Message reply) {
            received.append(reply.toByteString().toString(ISO_8859_1));
            if (method.getName().equals("Watch")) {
              call.cancel("one reply is enough", null);
            }
          }

          @Override
          public void onClose(Status status, Metadata trailers) {
            received.append(status).append(trailers);
            ended.complete(status);
          }
        },
        new Metadata());
    call.sendMessage(request);
    call.halfClose();
    call.request(Integer.MAX_VALUE);
    assertThat(ended.join().getCode())
        .as(method.getFullName())
        .isNotIn(Status.Code.UNIMPLEMENTED, Status.Code.DEADLINE_EXCEEDED);
    return received.toString();
  }
}
