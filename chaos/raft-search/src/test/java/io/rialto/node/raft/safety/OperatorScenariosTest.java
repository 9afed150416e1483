package io.rialto.node.raft.safety;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.bootstrap.JoinRecord;
import io.rialto.node.ops.ExitCode;
import java.io.IOException;
import java.time.Duration;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Directed tests of whole nodes. Each ends by checking the clients' history. */
@Tag("P1")
@Tag("full")
@EnabledOnOs(OS.LINUX)
class OperatorScenariosTest {
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  private Testbed testbed;
  private WholeCluster cluster;
  private Clients clients;
  private Operator operator;
  private Schedule schedule;

  private void found(int voters) throws IOException {
    testbed = new Testbed(0, true);
    cluster = new WholeCluster(testbed, voters, Duration.ofSeconds(1), new Random(0));
    clients = new Clients(cluster, 0);
    operator = new Operator(cluster, clients.admin);
    schedule = new Schedule(cluster, operator, clients, new Random(0));
    awaitProcedures();
  }

  @AfterEach
  void stop() throws IOException {
    testbed.trace.lines().forEach(System.out::println);
    clients.close();
    testbed.close();
  }

  private void runUntil(String what, BooleanSupplier condition) {
    assertThat(schedule.runUntil(PATIENCE, condition)).as(what).isTrue();
  }

  private void awaitProcedures() {
    runUntil("the procedures end", () -> operator.pending().isEmpty());
  }

  private void check() throws IOException {
    schedule.endFaults();
    runUntil("all are ready", () -> cluster.members().stream().allMatch(WholeNode::isReady));
    clients.check();
  }

  @Test
  void aVoterWithoutItsVolumeExitsAlthoughItAsksAnOutdatedMember() throws IOException {
    found(3);
    WholeNode outdated = cluster.nodes.get(0);
    operator.putToSleep(outdated);
    WholeNode voter = operator.join(cluster.newAddress(), WholeNode.Role.JOINED);
    awaitProcedures();
    operator.putToSleep(voter);
    WholeNode stray = cluster.stray(voter.name, voter.address, voter.role);
    stray.expectHalts(Set.of(ExitCode.IDENTITY), true);
    schedule.strandWithOutdatedNodes(stray);
    testbed.trace.await("n1 serves", () -> outdated.raft().isPresent());
    testbed.trace.await(
        "it is offered an id",
        () -> {
          if (stray.hasHalted()) {
            stray.kill();
            stray.start(cluster.commandLine(stray));
          }
          return stray.isOpen();
        });
    assertThat(JoinRecord.in(stray.disk.directory()).orElseThrow().self().id()).isEqualTo(voter.id);

    // The second start finds an identity in the directory.
    for (int start = 0; start < 2; start++) {
      stray.cutPower();
      stray.start(cluster.commandLine(stray));
      runUntil("it exits or takes part", () -> stray.hasHalted() || stray.raft().isPresent());
      assertThat(stray.exitedWith(Set.of(ExitCode.IDENTITY))).isTrue();
    }
    check();
  }
}
