package io.rialto.node.machine.trading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.rialto.node.machine.chassis.AccessEvent;
import io.rialto.node.machine.chassis.AccessReader;
import io.rialto.node.machine.chassis.ChassisLimits;
import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.Invitation;
import io.rialto.node.machine.chassis.Invitation.Rejection;
import io.rialto.node.machine.chassis.LogClock;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.chassis.Reply;
import io.rialto.node.machine.chassis.Role;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class InvitationRulesTest {
  private static final long LIFE_MILLIS = 60_000;

  private final TradingFloor floor = new TradingFloor();

  @BeforeEach
  void enableAuthentication() {
    ClusterLife life = new ClusterLife(7, ClusterLife.FIRST_SESSION_MIN, false);
    floor.apply(new Entry(1, 1, life, 7, null, "n1", floor.now(), List.of(), List.of()));
    floor.apply(new Operation.Close("root", "hash"));
  }

  private Reply by(String user, Operation operation) {
    long version = AccessReader.user(floor.state, user).version();
    return floor.apply(new Operation.ByUser(user, version, operation)).reply();
  }

  private Reply create(String secret, int seats) {
    return by("root", new Operation.CreateInvitation(secret, seats, LIFE_MILLIS));
  }

  private Reply accept(String secret, String user) {
    return floor.apply(new Operation.AcceptInvitation(secret, user, "hash")).reply();
  }

  @Test
  void onlyANewUserTakesASeatAndEachChangeIsAudited() {
    long index = create("a", 2).index();
    accept("a", "alice");
    assertThat(List.of("alice", "Alice", "r00t"))
        .extracting(name -> accept("a", name).outcome())
        .containsOnly(Outcome.USER_EXISTS);
    accept("a", "bob");
    assertThat(accept("a", "carol").body()).isEqualTo(Rejection.INVITATION_FULL);
    by("root", new Operation.RevokeInvitation("a"));

    assertThat(AccessReader.user(floor.state, "bob").role()).isEqualTo(Role.TRADER);
    assertThat(AccessReader.user(floor.state, "carol")).isNull();
    List<AccessEvent> events = new ArrayList<>();
    AccessReader.events(floor.state, index, events::add);
    assertThat(events)
        .extracting(AccessEvent::actor, AccessEvent::detail)
        .containsExactly(
            tuple("root", "invitation a created, seats 2, valid for 60 s"),
            tuple("alice", "invitation a"),
            tuple("bob", "invitation a"),
            tuple("root", "invitation a revoked"));
  }

  @Test
  void theWholeHashMustMatchAndAnIdIsNeverOverwritten() {
    create("0123456789abc", 1);

    assertThat(create("0123456789abd", 1).outcome()).isEqualTo(Outcome.RULE_FAILED);
    assertThat(accept("0123456789abd", "alice").body()).isEqualTo(Rejection.UNKNOWN_INVITATION);
  }

  @Test
  void onlyAdministratorsCreateAndRevoke() {
    create("a", 2);
    accept("a", "alice");

    for (Operation order :
        List.<Operation>of(
            new Operation.CreateInvitation("b", 1, LIFE_MILLIS),
            new Operation.RevokeInvitation("a"))) {
      assertThat(by("alice", order).outcome()).isEqualTo(Outcome.PERMISSION_DENIED);
      assertThat(floor.apply(order).reply().outcome()).isEqualTo(Outcome.NOT_LOGGED_IN);
    }
  }

  @Test
  void itCountsThroughItsLastMillisecond() {
    create("a", 2);

    floor.later(LIFE_MILLIS);
    assertThat(accept("a", "alice").outcome()).isEqualTo(Outcome.OK);
    floor.later(1);
    assertThat(accept("a", "bob").body()).isEqualTo(Rejection.INVITATION_EXPIRED);
  }

  @Test
  void aRewindRevokesOnlyThoseFromTheUndoneFuture() {
    create("early", 1);
    floor.pass(100 * LIFE_MILLIS);
    create("late", 1);
    floor.later(1_000 - 100 * LIFE_MILLIS);
    floor.apply(
        new Entry(
            floor.index() + 1,
            1,
            "n1",
            floor.now(),
            List.of(new LogClock.RewindRequest()),
            List.of()));

    assertThat(accept("late", "alice").body()).isEqualTo(Rejection.INVITATION_REVOKED);
    assertThat(accept("early", "alice").outcome()).isEqualTo(Outcome.OK);
  }

  @Test
  void onlyAnEndedInvitationMakesRoom() {
    for (int i = 0; i < ChassisLimits.INVITATIONS_MAX; i++) {
      floor.later(1);
      create("i" + i, 1);
    }
    assertThat(create("more", 1).body()).isEqualTo(Rejection.INVITATION_LIMIT);

    by("root", new Operation.RevokeInvitation("i9"));
    accept("i10", "alice");
    create("more", 1);

    assertThat(Invitation.all(floor.state))
        .extracting(Invitation::id)
        .hasSize(ChassisLimits.INVITATIONS_MAX)
        .contains("more")
        .doesNotContain("i9");
  }
}
