package io.rialto.node.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.machine.Messages;
import io.rialto.node.InMemoryTempDir;
import io.rialto.node.access.Identity;
import io.rialto.node.application.AskedQuery;
import io.rialto.node.application.Prefetched;
import io.rialto.node.archive.objects.FolderStore;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.machine.chassis.AccessReader;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.Role;
import io.rialto.node.machine.chassis.Segment;
import io.rialto.node.machine.chassis.User;
import io.rialto.node.machine.trading.Call;
import io.rialto.proto.calls.Event;
import io.rialto.proto.calls.EventPage;
import io.rialto.proto.calls.HaltSymbolRequest;
import io.rialto.proto.calls.ListEventsRequest;
import io.rialto.proto.shape.MachineCalls;
import io.rialto.proto.trading.MachineCall;
import io.rialto.proto.trading.QueryReply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The event feed over three archived deposits and one that is still in the rows. */
class ArchivedEventsTest {
  private static final Identity ALICE =
      new Identity(
          null,
          new AccessReader.LoggedIn(
              new User("alice", Role.TRADER, false, 1, false, "", "", 0, 0), null),
          null);

  private static TestNode node;

  @TempDir(factory = InMemoryTempDir.class)
  private Path work;

  private SteppedCluster cluster;
  private Segment middle;
  private Event firstBeforeArchiving;

  @BeforeAll
  static void startNode() {
    node = new TestNode();
    node.execute(TestNode.add("anybody", 1));
  }

  @AfterAll
  static void stopNode() {
    node.close();
  }

  @BeforeEach
  void start() {
    cluster = new SteppedCluster(work, url -> new FolderStore(Path.of(work + url)));
    cluster.archiveTo("/store");
    cluster.deposit();
    firstBeforeArchiving = page(ask("")).getEvents(0);
    cluster.runUntil(() -> cluster.copiesOfLastDeposit() == 0);
    middle = cluster.archiveADeposit();
    cluster.archiveADeposit();
    cluster.deposit();
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  /** A slow host can make a page give up on its download. */
  private QueryReply ask(String after) {
    MachineCall call =
        MachineCalls.of(ListEventsRequest.newBuilder().setUser("alice").setAfter(after).build());
    AskedQuery query =
        new AskedQuery(
            call, ALICE, cluster.view("n3"), true, cluster.archive("n3"), Prefetched.NOTHING);
    return await()
        .atMost(TestNode.PATIENCE)
        .pollDelay(Duration.ZERO)
        .ignoreException(CompletionException.class)
        .until(() -> node.ingress.adapter().query(query).build(), Objects::nonNull);
  }

  private static EventPage page(QueryReply reply) {
    return Messages.parse(EventPage.parser(), reply.getBody());
  }

  /** The numbers of the deposits from 0, with the reason of each gap in its place. */
  private List<Object> follow(String after) {
    List<Object> seen = new ArrayList<>();
    for (EventPage page = EventPage.newBuilder().setCursor(after).setMore(true).build();
        page.getMore(); ) {
      QueryReply reply = ask(page.getCursor());
      page = page(reply);
      if (!reply.getReason().isEmpty()) {
        seen.add(reply.getReason());
      }
      page.getEventsList()
          .forEach(event -> seen.add(cluster.deposits.indexOf(event.getTimeMillis())));
    }
    return seen;
  }

  @Test
  void archivingChangesNeitherEventsNorCursors() {
    assertThat(follow("")).containsExactly(0, 1, 2, 3);
    assertThat(page(ask("")).getEvents(0)).isEqualTo(firstBeforeArchiving);
    assertThat(follow(firstBeforeArchiving.getCursor())).containsExactly(1, 2, 3);
  }

  @Test
  void aLostSegmentIsReportedInItsPlace() throws IOException {
    Files.delete(work.resolve("store").resolve(ArchiveObject.events(middle).key()));
    assertThat(follow("")).containsExactly(0, "EVENTS_LOST", 2, 3);
  }

  @Test
  void aTierHidesOldEventsButLetsAnOldCursorWithoutAnyPass() {
    String second = page(ask(firstBeforeArchiving.getCursor())).getEvents(0).getCursor();
    cluster.apply(new Operation.SetTier(false, 12_000L, null, null, null));
    assertThat(follow("")).containsExactly("EVENTS_HIDDEN", 2, 3);
    assertThat(follow(second)).containsExactly(2, 3);
  }

  @Test
  void theArchiveKeepsTheClustersOwnRecordsOutOfATradersHistory() throws IOException {
    cluster.close();
    cluster =
        new SteppedCluster(work.resolve("eight"), url -> new FolderStore(Path.of(work + url)));
    cluster.archiveTo("/other");
    MachineCall halt = MachineCalls.of(HaltSymbolRequest.newBuilder().setSymbol("ABC").build());
    cluster.apply(
        new Operation.RequestCommand("", "", new Call("alice", 0, halt.getType(), halt.getBody())));
    cluster.archiveADeposit();

    List<String> names = new ArrayList<>();
    cluster
        .archive("n3")
        .history(cluster.view("n3"), () -> {})
        .blocks("", 0, Integer.MAX_VALUE, block -> names.addAll(block.users()));

    assertThat(names).containsOnlyOnce("cluster alice", "alice");
    assertThat(cluster.dump(0)).isEqualTo(cluster.deposits);
    assertThat(cluster.verify()).isEmpty();
  }
}
