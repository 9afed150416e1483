package io.rialto.node.sequencer;

import io.rialto.node.clock.NodeClock;
import io.rialto.node.raft.ReplicatedMachine;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Decides which operations may wait for an entry, and sends the others back. Used by the
 * sequencer's thread.
 */
final class AdmissionControl {
  private final ReplicatedMachine machine;
  private final SettingGate settings;
  private final LeaderState leader;
  private final EntryAssembly assembly;
  private final Answers answers;
  private final Barriers barriers;
  private final NodeClock clock;
  private final LongSupplier logTimeMillis;

  private volatile Supplier<String> gate = () -> null;
  private boolean wasDisputed;

  /**
   * @param logTimeMillis that of an entry which is stamped now
   */
  AdmissionControl(
      ReplicatedMachine machine,
      SettingGate settings,
      LeaderState leader,
      EntryAssembly assembly,
      Answers answers,
      Barriers barriers,
      NodeClock clock,
      LongSupplier logTimeMillis) {
    this.machine = machine;
    this.settings = settings;
    this.leader = leader;
    this.assembly = assembly;
    this.answers = answers;
    this.barriers = barriers;
    this.clock = clock;
    this.logTimeMillis = logTimeMillis;
  }

  /** As {@link Sequencer#gate}. Any thread. */
  void gate(Supplier<String> asked) {
    gate = asked;
  }

  /**
   * @param deadline null if the caller waits for as long as it takes
   */
  void enqueue(List<Waiting> operations, InputDeadline deadline) {
    Optional<Refusal> closed =
        machine
            .dispute()
            .map(Refusal::disputed)
            .or(() -> Optional.ofNullable(gate.get()).map(Refusal::diskLow));
    if (leader.takesCommands() && closed.isPresent()) {
      Refusal refusal = closed.get();
      Map<Boolean, List<Waiting>> byNeed =
          operations.stream().collect(Collectors.partitioningBy(Waiting::isNeededToOperate));
      answers.sendBack(byNeed.get(false), refusal, refusal);
      byNeed.get(true).forEach(assembly::add);
    } else if (leader.takesCommands()) {
      operations.forEach(operation -> admit(withDeadline(operation, deadline)));
    } else {
      Refusal refusal = leader.refusal();
      answers.sendBack(operations, refusal, refusal);
    }
  }

  /** A request also stops waiting for input before its timestamp gets too old for the log. */
  private Waiting withDeadline(Waiting operation, InputDeadline ofCaller) {
    InputDeadline deadline = ofCaller;
    if (operation.sentMillis() != 0) {
      long leftMillis =
          operation.sentMillis()
              + SequencerLimits.REQUEST_SKEW_MILLIS_MAX
              - logTimeMillis.getAsLong();
      deadline =
          InputDeadline.earlier(
              ofCaller, InputDeadline.of(clock.nanos(), TimeUnit.MILLISECONDS.toNanos(leftMillis)));
    }
    return deadline == null ? operation : operation.until(deadline);
  }

  private void admit(Waiting operation) {
    Supplier<Refusal> blocked =
        operation.fault() == null ? settings.refusalOf(operation) : () -> faultOf(operation);
    if (blocked == null) {
      assembly.add(operation);
      return;
    }
    CompletableFuture<Void> barrier = new CompletableFuture<>();
    barriers.add(barrier);
    barrier.whenComplete(
        (applied, failure) -> {
          Refusal refusal =
              failure instanceof RefusedException refused ? refused.refusal() : blocked.get();
          answers.sendBack(List.of(operation), refusal, refusal);
        });
  }

  private Refusal faultOf(Waiting operation) {
    long logTime = logTimeMillis.getAsLong();
    return operation.isUntimely(logTime)
        ? Refusal.untimely(operation.sentMillis(), logTime)
        : operation.fault();
  }

  /** What was admitted before a dispute began, and still waits, is refused too. */
  void sendBackIfNewlyDisputed() {
    Optional<Refusal> refusal = machine.dispute().map(Refusal::disputed);
    if (refusal.isPresent() && !wasDisputed) {
      answers.sendBack(assembly.takeAll(), refusal.get(), refusal.get());
    }
    wasDisputed = refusal.isPresent();
  }
}
