package io.rialto.locks;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.rialto.machine.MachineInMemory;
import io.rialto.machine.Model;
import io.rialto.machine.Rejection;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LocksTest {
  private static final int LEASE_MILLIS = 10_000;

  private final MachineInMemory locks = new MachineInMemory(new Locks());

  @Test
  void contendersHoldTheLockInTheOrderOfTheirClaims() throws Exception {
    assertThat(acquire("ada").getHeld()).isTrue();
    assertThat(acquire("bob").getHeld()).isFalse();
    acquire("cy");
    assertThat(locks.awaits("bob", check("bob"))).containsExactly("lease/door/bob/");

    locks.execute("ada", release("ada"));

    assertThat(locks.awaits("bob", check("bob"))).isEmpty();
    assertThat(holds("bob")).isTrue();
    assertThat(holds("cy")).isFalse();
  }

  @Test
  void aRepeatedAcquireKeepsItsPlace() throws Exception {
    Claim first = acquire("ada");
    acquire("bob");

    assertThat(acquire("ada")).isEqualTo(first);
  }

  @Test
  void aLeaseEndsAtItsMillisecond() throws Exception {
    acquire("ada");
    locks.advance(LEASE_MILLIS - 1);
    assertThat(acquire("bob").getHeld()).isFalse();

    locks.advance(1);

    assertThat(holds("bob")).isTrue();
    assertThat(outcome(() -> holds("ada"))).isEqualTo("NO_CLAIM");
  }

  @Test
  void anOutageDoesNotCountAgainstALease() throws Exception {
    acquire("ada");
    locks.outage(60_000);
    locks.advance(LEASE_MILLIS - 1);
    assertThat(holds("ada")).isTrue();

    locks.advance(1);

    assertThat(outcome(() -> holds("ada"))).isEqualTo("NO_CLAIM");
  }

  @Test
  void tokensGrowThroughRestoresOfOneBackup() throws Exception {
    acquire("ada");
    MachineInMemory.Backup backup = locks.backup();
    List<Long> tokens = new ArrayList<>(List.of(acquire("bob").getToken()));
    for (int restore = 0; restore < 2; restore++) {
      locks.advance(5_000);
      locks.restore(backup);
      assertThat(outcome(() -> holds("ada"))).isEqualTo("NO_CLAIM");
      tokens.add(acquire("cy").getToken());
    }

    assertThat(tokens).isSorted().doesNotHaveDuplicates();
  }

  @Test
  void manyLeasesEndInStepsAndNoneCanBeUsedMeanwhile() throws Exception {
    for (int owner = 0; owner < 250; owner++) {
      acquire("o" + owner);
    }

    locks.advance(LEASE_MILLIS);
    assertThat(locks.rows().list("lease/", Lease.parser())).hasSize(150);
    assertThat(outcome(() -> holds("o100"))).isEqualTo("NO_CLAIM");

    locks.advance(20);
    assertThat(locks.rows().list("lease/", Lease.parser())).isEmpty();
  }

  @Test
  void onlyItsUserOrAnAdministratorReleasesAClaim() throws Exception {
    acquire("ada");

    assertThat(outcome(() -> locks.execute("bob", release("ada")))).isEqualTo("NOT_YOURS");
    assertThat(locks.withAdministrator("root").execute("root", release("ada")))
        .isInstanceOf(Released.class);
  }

  @Test
  void aNameCannotReachIntoAnotherKey() throws Exception {
    assertThat(outcome(() -> acquire("a/b"))).isEqualTo("BAD_NAME");
  }

  @Test
  void theModelAgrees() throws Exception {
    Model model = new LocksModel();
    Random random = new Random(1);
    for (int step = 1; step <= 5_000; step++) {
      long since = locks.timeMillis();
      if (step % 1_000 == 0) {
        locks.restore(locks.backup());
        model.restored(since);
      } else if (step % 300 == 0) {
        locks.outage(9_000);
        model.resumed(locks.timeMillis(), since);
      } else {
        locks.advance(10);
      }
      model.timePassed(locks.timeMillis());
      Message query = model.nextQuery(random);
      assertThat(outcome(() -> locks.query("ada", query)))
          .isEqualTo(outcome(() -> model.query(query)));

      model.timePassed(locks.timeMillis());
      Message command = model.nextCommand(random);
      assertThat(outcome(() -> locks.execute("ada", command)))
          .isEqualTo(outcome(() -> model.execute(command, null)));
    }
  }

  @Test
  void theModelsLoadUsesTheTokensThatWereGivenOutUntilTheirRelease() {
    Model generator = new LocksModel();
    Random random = new Random(1);
    Message fromToken = QueueRequest.newBuilder().setLock("door").setFromToken(987_654).build();

    generator.observeReply(
        AcquireRequest.newBuilder().setLock("door").setOwner("ada").build(),
        Claim.newBuilder().setToken(987_654).build());
    assertThat(Stream.generate(() -> generator.nextQuery(random)).limit(50))
        .contains(fromToken, check("ada"));

    generator.observeReply(release("ada"), Released.getDefaultInstance());
    assertThat(Stream.generate(() -> generator.nextQuery(random)).limit(50))
        .doesNotContain(fromToken, check("ada"));
  }

  private Claim acquire(String owner) throws Rejection {
    return (Claim)
        locks.execute(
            owner,
            AcquireRequest.newBuilder()
                .setLock("door")
                .setOwner(owner)
                .setLeaseMillis(LEASE_MILLIS)
                .build());
  }

  private boolean holds(String owner) throws Rejection {
    return ((Claim) locks.query(owner, check(owner))).getHeld();
  }

  private static HoldsRequest check(String owner) {
    return HoldsRequest.newBuilder().setLock("door").setOwner(owner).build();
  }

  private static ReleaseRequest release(String owner) {
    return ReleaseRequest.newBuilder().setLock("door").setOwner(owner).build();
  }

  /** The result, or the reason of the rejection. */
  private static Object outcome(Callable<?> call) throws Exception {
    try {
      return call.call();
    } catch (Rejection rejection) {
      return rejection.reason();
    }
  }
}
