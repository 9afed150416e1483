package io.rialto.node.ingress.policy;

import static io.rialto.node.ingress.TestNode.PATIENCE;
import static io.rialto.node.ingress.policy.Callers.access;
import static io.rialto.node.ingress.policy.Callers.openSession;
import static io.rialto.node.ingress.policy.Callers.trading;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Descriptors;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.rialto.node.NodeCluster;
import io.rialto.node.TestCa;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.trading.quotes.ScriptedQuoteProxy;
import io.rialto.node.transport.Transport;
import io.rialto.proto.access.ListUsersRequest;
import io.rialto.proto.access.PutUserRequest;
import io.rialto.proto.access.Role;
import io.rialto.proto.quotes.QuoteRequest;
import io.rialto.proto.shape.CommandShape;
import io.rialto.proto.trading.DumpLogRequest;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.ResolveRequest;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SummaryRequest;
import io.rialto.tls.TlsFolder;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Random requests for every RPC, at three real nodes with TLS and authentication. {@code
 * -Drialto.rpc.rounds=N} sends more, {@code -Drialto.seed=N} the same again.
 */
@Tag("P7")
@Isolated("it measures the heap, and a term must not end for lack of a processor")
@Tag("full")
class EveryRpcPropertyTest {
  private static final int ROUNDS = Integer.getInteger("rialto.rpc.rounds", 8);
  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private static final int IN_FLIGHT = 16;

  /** Their answers are held back, or never end. */
  private static final Set<String> LINGERING = Set.of("LogIn", "SetPassword", "DumpLog", "Watch");

  private record Call(Channel caller, Descriptors.MethodDescriptor method) {}

  @TempDir private Path work;
  private final List<ManagedChannel> connections = new ArrayList<>();
  private ScriptedQuoteProxy proxy;
  private NodeCluster cluster;
  private Channel leader;
  private Channel follower;
  private long heapBeforeNodes;

  @BeforeEach
  void start() throws Exception {
    heapBeforeNodes = usedHeap();
    Transport transport = new TestCa(work).transport("127.0.0.1");
    proxy = new ScriptedQuoteProxy("key1", transport);
    Path keys = work.resolve("quote-keys");
    proxy.writeKeys(keys);
    cluster = new NodeCluster(work, NODES.toArray(String[]::new));
    cluster.useTls(work.resolve("127.0.0.1"));
    cluster.addOptions("--quote-proxy=" + proxy.endpoint(), "--quote-keys=" + keys);
    cluster.startAll();
    assertThat(cluster.execute(TestNode.add("alice", 1_000_00)).getCode()).isEqualTo(ResultCode.OK);
    String leading = cluster.leader();
    leader = connect(leading);
    follower = connect(leading.equals("n1") ? "n2" : "n1");
  }

  /** Without a certificate of its own. */
  private Channel connect(String id) throws Exception {
    TlsFolder folder = new TlsFolder(work.resolve("127.0.0.1"));
    connections.add(Grpc.newChannelBuilder(cluster.endpoint(id), folder.ofClient()).build());
    return connections.get(connections.size() - 1);
  }

  @AfterEach
  void stop() {
    connections.forEach(ManagedChannel::shutdownNow);
    cluster.close();
    proxy.close();
  }

  @Test
  void noRequestHarmsTheClusterOrAnotherUser() throws InterruptedException {
    long seed = Long.getLong("rialto.seed", System.nanoTime());
    System.out.println("EveryRpcPropertyTest: -Drialto.seed=" + seed);
    Random random = new Random(seed);
    Callers callers = new Callers(leader);
    Channel alice = callers.user("alice", Role.TRADER);
    Channel tom = callers.user("tom", Role.TRADER);
    callers.user("rex", Role.ADMINISTRATOR);
    List<String> tokens = List.of(callers.token("tom"), callers.token("rex"));
    Channel spareLogin = callers.logIn("tom");
    callers.put(PutUserRequest.newBuilder().setUser("rex").setIsDisabled(true));
    trading(tom).execute(ExecuteRequest.newBuilder().setCommand(TestNode.add("tom", 1)).build());
    long alicesSession = openSession(alice);
    RandomRequests requests =
        new RandomRequests(
            random, List.of("alice", "tom", "rex"), List.of(alicesSession, openSession(tom)));
    List<Object> before = othersState(callers.root);
    List<Long> terms = terms();
    long from = cluster.node(cluster.leader()).machine().standing().applied().index();

    for (int round = 0; round < ROUNDS; round++) {
      List<Call> calls = new ArrayList<>();
      for (Descriptors.MethodDescriptor method : PolicyTableTest.methods()) {
        Channel line = random.nextBoolean() ? leader : follower;
        boolean endsLogin = method.getName().equals("LogOut");
        calls.add(new Call(line, method));
        calls.add(new Call(endsLogin ? spareLogin : Callers.with(tokens.get(0), line), method));
        calls.add(new Call(Callers.with(tokens.get(1), line), method));
      }
      Collections.shuffle(calls, random);
      send(calls, requests);
    }

    assertThat(othersState(callers.root)).isEqualTo(before);
    assertThat(operationsAfter(from)).allSatisfy(EveryRpcPropertyTest::isTomsOwn);
    assertThat(proxy.requests()).extracting(QuoteRequest::getUser).isSubsetOf("tom");
    ResolveRequest untouched =
        ResolveRequest.newBuilder().setSession(alicesSession).setSequence(1).build();
    assertThat(trading(alice).resolve(untouched).getReply())
        .matches(reply -> reply.getCode() == ResultCode.CANCELLED && !reply.getDuplicate());

    // An administrator passes the policy, and meets the services' own checks.
    List<Call> administration =
        PolicyTableTest.methods().stream()
            .filter(method -> Set.of("PutUser", "MakeCode").contains(method.getName()))
            .flatMap(
                method -> Collections.nCopies(8 * ROUNDS, new Call(callers.root, method)).stream())
            .toList();
    send(administration, requests);

    assertThat(operationsAfter(from))
        .allSatisfy(
            operation -> {
              if (unwrapped(operation) instanceof Operation.AccessOrder order) {
                assertThat(CommandShape.checkUser(order.user())).isEmpty();
              }
            });
    assertThat(terms()).isEqualTo(terms);
    assertThat(cluster.halts).isEmpty();
    assertThat(usedHeap() - heapBeforeNodes).isLessThan(96L << 20);
  }

  private static Operation unwrapped(Operation operation) {
    return operation instanceof Operation.ByUser by ? by.operation() : operation;
  }

  /** Or the leader's note of wrong passwords. */
  private static void isTomsOwn(Operation operation) {
    if (operation instanceof Operation.AccessNote) {
      return;
    }
    assertThat(operation)
        .isInstanceOfSatisfying(
            Operation.ByUser.class, by -> assertThat(by.user()).isEqualTo("tom"));
    if (unwrapped(operation) instanceof Operation.AccessOrder order) {
      assertThat(order).isInstanceOfAny(Operation.LogOut.class, Operation.KeyOrder.class);
      assertThat(order.user()).isEqualTo("tom");
    }
  }

  private List<Operation> operationsAfter(long index) {
    return cluster.applied.stream()
        .filter(entry -> entry.index() > index)
        .flatMap(entry -> entry.operations().stream())
        .toList();
  }

  /** The accounts and audit events of all but tom, and who the users are. */
  private static List<Object> othersState(Channel root) {
    List<Object> state = new ArrayList<>();
    for (String user : List.of("alice", "rex")) {
      state.add(
          trading(root).summary(SummaryRequest.newBuilder().setUser(user).build()).getSummary());
      trading(root)
          .dumpLog(DumpLogRequest.newBuilder().setUser(user).build())
          .forEachRemaining(chunk -> state.add(chunk.getXml()));
    }
    access(root)
        .listUsers(ListUsersRequest.getDefaultInstance())
        .forEachRemaining(user -> state.add(user.toBuilder().clearLastUsedMillis().build()));
    return state;
  }

  private List<Long> terms() {
    return NODES.stream().map(id -> cluster.node(id).machine().leadership().term()).toList();
  }

  /** Pauses all nodes, on a busy host for long enough to end the term: only first and last. */
  private static long usedHeap() {
    ManagementFactory.getMemoryMXBean().gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }

  /** Returns when all have ended; none may end as if a handler had thrown. */
  private static void send(List<Call> calls, RandomRequests requests) throws InterruptedException {
    Semaphore free = new Semaphore(IN_FLIGHT);
    Collection<String> crashes = new ConcurrentLinkedQueue<>();
    for (Call next : calls) {
      free.acquire();
      long millis = LINGERING.contains(next.method().getName()) ? 300 : PATIENCE.toMillis();
      ClientCall<byte[], byte[]> call =
          next.caller()
              .newCall(
                  raw(next.method()),
                  CallOptions.DEFAULT.withDeadlineAfter(millis, TimeUnit.MILLISECONDS));
      call.start(
          new ClientCall.Listener<>() {
            @Override
            public void onClose(Status status, Metadata trailers) {
              if (Stream.of(Status.Code.UNKNOWN, Status.Code.UNIMPLEMENTED)
                  .anyMatch(status.getCode()::equals)) {
                crashes.add(next.method().getFullName() + ": " + status);
              }
              free.release();
            }
          },
          new Metadata());
      call.request(Integer.MAX_VALUE);
      call.sendMessage(requests.next(next.method().getInputType()));
      call.halfClose();
    }
    await().atMost(PATIENCE.multipliedBy(2)).until(() -> free.availablePermits() == IN_FLIGHT);
    assertThat(crashes).isEmpty();
  }

  private static MethodDescriptor<byte[], byte[]> raw(Descriptors.MethodDescriptor method) {
    MethodDescriptor.Marshaller<byte[]> bytes =
        new MethodDescriptor.Marshaller<>() {
          @Override
          public InputStream stream(byte[] request) {
            return new ByteArrayInputStream(request);
          }

          @Override
          public byte[] parse(InputStream unread) {
            return new byte[0];
          }
        };
    return MethodDescriptor.newBuilder(bytes, bytes)
        .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
        .setFullMethodName(PolicyTableTest.fullName(method))
        .build();
  }
}
