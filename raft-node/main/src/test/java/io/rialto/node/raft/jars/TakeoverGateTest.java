package io.rialto.node.raft.jars;

import static io.rialto.node.plugged.Edition.jar;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.ingress.TestClock;
import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.machine.chassis.Code;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.EntryCosts;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.LogClock;
import io.rialto.node.machine.chassis.Machine;
import io.rialto.node.machine.chassis.MachineMark;
import io.rialto.node.machine.chassis.Standing;
import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.node.plugged.Edition;
import io.rialto.node.plugged.Mailbox;
import io.rialto.node.plugged.Plugged;
import io.rialto.node.statemachine.Takeovers;
import io.rialto.proto.cluster.JarReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who may apply a halting entry with which jar. At first n1 has halted at it, the others not. */
@Tag("P3")
class TakeoverGateTest {
  private static final Code FIRST = jar(Edition.First.class, 0);
  private static final Code FIXED = jar(Edition.Fixed.class, 0);
  private static final Code TIGHTER = jar(Edition.Tighter.class, 0);
  private static final long HALTING = 9;
  private static final String WAITS = "waits";
  private static final Member.Address NOWHERE = new Member.Address("127.0.0.1", 1);
  private static final List<Member> MEMBERS =
      Stream.of("n1", "n2", "n3").map(id -> new Member(id, NOWHERE, NOWHERE)).toList();

  @TempDir Path directory;

  private final Map<String, TakeoverGate> gates = new HashMap<>();
  private final Map<String, String> reasons = new HashMap<>();
  private final TestClock clock = new TestClock();

  @BeforeEach
  void haltOneNode() throws Exception {
    restartAll(FIRST);
    assertThat(jarAt("n1")).isEqualTo(FIRST.digest());
  }

  @AfterEach
  void stopAll() throws IOException {
    for (String id : List.copyOf(gates.keySet())) {
      stop(id);
    }
  }

  @Test
  void theSameJarTriesAgainWithoutTheOthers() throws Exception {
    stopAll();
    restart("n1", FIRST);
    assertThat(jarAt("n1")).isEqualTo(FIRST.digest());
  }

  @Test
  void aJarOfApiLevel2DoesNotTakeOverInAnEarlierFormat() throws Exception {
    restartAll(jar(Mailbox.class, 0));

    assertThat(List.of(jarAt("n1"), jarAt("n2"), jarAt("n3"), jarAt("n1"))).containsOnly(WAITS);
    assertThat(reasons.values())
        .hasSize(3)
        .allSatisfy(reason -> assertThat(reason).contains("API level 2 needs storage format 8"));
  }

  @Test
  void aFixedJarWaitsForEveryMemberNotForAMajority() throws Exception {
    restartAll(FIXED);
    stop("n3");
    assertThat(List.of(jarAt("n1"), jarAt("n2"), jarAt("n1"))).containsOnly(WAITS);

    restart("n3", TIGHTER);
    assertThat(List.of(jarAt("n3"), jarAt("n2"), jarAt("n1"))).containsOnly(WAITS);

    restart("n3", FIXED);
    assertThat(jarAt("n1")).as("n3 has not come to the entry").isEqualTo(WAITS);
    assertThat(List.of(jarAt("n3"), jarAt("n2"), jarAt("n1"))).containsOnly(FIXED.digest());
  }

  @Test
  void theOthersWaitForTheOnlyNodeThatKnowsOfTheHalt() throws Exception {
    restartAll(FIXED);
    stop("n1");
    assertThat(List.of(jarAt("n2"), jarAt("n3"))).containsOnly(WAITS);

    restart("n1", FIXED);
    jarAt("n2");
    jarAt("n3");
    assertThat(jarAt("n1")).isEqualTo(FIXED.digest());
  }

  @Test
  void aMemberThatStaysAwayHoldsUpAnotherJarOnlyForAWhile() throws Exception {
    restartAll(FIXED);
    stop("n1");

    clock.skip(TakeoverGate.TAKEOVER_START_MILLIS_MAX);

    assertThat(jarAt("n2")).isEqualTo(FIRST.digest());
  }

  @Test
  void noJarTakesOverAnEntryThatAMemberAppliedBeforeItsCrash() throws Exception {
    jarAt("n2");
    gates.get("n2").applied(result(0));
    restartAll(FIXED);

    assertThat(List.of(jarAt("n1"), jarAt("n3"), jarAt("n2"))).containsOnly(FIRST.digest());
  }

  @Test
  void whoHasAgreedDoesNotGoBackToTheOldJarButFollowsTheTakeover() throws Exception {
    restartAll(FIXED);
    jarAt("n1");
    jarAt("n2");
    assertThat(jarAt("n3")).isEqualTo(FIXED.digest());
    gates.get("n3").applied(result(0));
    stop("n3");

    restart("n1", FIRST);
    restart("n2", FIRST);
    assertThat(List.of(jarAt("n1"), jarAt("n2"), jarAt("n1"))).containsOnly(WAITS);

    restart("n3", FIRST);
    assertThat(List.of(jarAt("n1"), jarAt("n2"), jarAt("n3"))).containsOnly(FIXED.digest());
  }

  @Test
  void aFixThatFailsTooMakesWayForTheNext() throws Exception {
    for (Code fix : List.of(FIXED, TIGHTER)) {
      restartAll(fix);
      jarAt("n1");
      jarAt("n2");
      assertThat(jarAt("n3")).isEqualTo(fix.digest());
    }
  }

  @Test
  void aReplayThatGivesAnotherHashIsNamed() throws Exception {
    gates.get("n1").applied(result(1));
    restart("n1", FIRST);

    assertThat(gates.get("n1").contradiction(result(1), FIRST.digest())).isNull();
    assertThat(gates.get("n1").contradiction(result(2), FIRST.digest())).contains("another state");
  }

  private static EntryResult result(int hashStart) {
    byte[] hash = new byte[32];
    hash[0] = (byte) hashStart;
    return new EntryResult(
        HALTING,
        1,
        0,
        hash,
        List.of(),
        EntryCosts.NONE,
        List.of(),
        7,
        6,
        1,
        false,
        Long.MAX_VALUE,
        null);
  }

  /** The digest of the jar with which the node begins the entry, if it does after one look. */
  private String jarAt(String id) throws Exception {
    Standing before =
        new Standing(
            new AppliedMark(HALTING - 1, 1, 0, new byte[32]),
            7,
            6,
            new MachineMark("board", 1),
            FIRST.digest(),
            0,
            Machine.Status.NONE,
            LogClock.UNBROKEN,
            0,
            0);
    TakeoverGate gate = gates.get(id);
    Optional<Entry> admitted =
        gate.admit(
            new Entry(HALTING, 1, "n1", 0, List.of(), List.of()),
            before,
            () -> {
              reasons.put(id, gate.waits());
              return false;
            });
    return admitted
        .map(Plugged.of(FIRST).with(gate.takeovers())::amended)
        .map(entry -> entry.code() == null ? FIRST.digest() : entry.code().digest())
        .orElse(WAITS);
  }

  private void restartAll(Code jar) throws IOException {
    for (Member member : MEMBERS) {
      restart(member.id(), jar);
    }
  }

  private void stop(String id) throws IOException {
    TakeoverGate gate = gates.remove(id);
    if (gate != null) {
      gate.close(0);
    }
  }

  private void restart(String id, Code jar) throws IOException {
    stop(id);
    Path data = Files.createDirectories(directory.resolve(id));
    TakeoverGate gate =
        new TakeoverGate(
            data,
            Plugged.of(jar).with(Takeovers.in(data)),
            new Membership("test", id, MEMBERS),
            clock);
    gate.connect(
        new JarPeers() {
          @Override
          public Map<Member, JarReport> ask(Collection<Member> members) {
            return members.stream()
                .filter(member -> gates.containsKey(member.id()))
                .collect(Collectors.toMap(one -> one, one -> gates.get(one.id()).report()));
          }

          @Override
          public byte[] fetch(Member member, long logIndex) throws IOException {
            return gates.get(member.id()).takeovers().at(logIndex).orElseThrow().read().bytes();
          }
        });
    gates.put(id, gate);
  }
}
