package io.rialto.node.sequencer;

import io.rialto.node.clock.NodeClock;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.process.Schedulers;
import io.rialto.node.raft.NotReplicatedException;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.proto.cluster.ClockReading;
import io.rialto.proto.cluster.MemberMove;
import io.rialto.proto.cluster.RewindTimeReply;
import io.rialto.proto.log.HashReport;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * Decides what goes into the log, and when: the only thread that submits entries.
 *
 * <p>A user's commands keep their order and users never wait for each other ({@link
 * EntryAssembly}). A command that lacks {@link ExternalInput} waits at the head of its lane until
 * that has arrived, or its {@link InputDeadline} has come. A batch is closed as soon as no entry is
 * under way, or one is and there is much for another ({@link EntryAssembly#mayFill}), so batches
 * grow with the load.
 *
 * <p>{@link LeaderState} says whether commands are taken, {@link AdmissionControl} which, {@link
 * EntrySchedule} when an entry is due, and {@link EntryOutcomes} what follows from it. What else an
 * entry holds comes from an {@link EntryContributor}.
 *
 * <p>Everything private here runs on the {@link EventLoop}, which blocks only for the log to take
 * an entry, and for the store where it looks at an account. The class has no thread, clock or
 * connection of its own, so the simulation runs it unchanged.
 */
public final class Sequencer implements AutoCloseable {
  /** The timeout of a caller who waits for as long as it takes. */
  public static final long NO_TIMEOUT = Long.MAX_VALUE;

  private final ReplicatedMachine machine;
  private final Answers answers;
  private final Leaders leaders;
  private final Stamps stamps;
  private final NodeClock clock;
  private final EventLoop loop;
  private final EntryAssembly assembly;
  private final LeaderState leader;
  private final AdmissionControl admission;
  private final EntrySchedule schedule;
  private final EntryOutcomes outcomes;
  private final ClusterUpgrade upgrade;
  private final TimeRewind rewind;
  private final HashReports hashReports = new HashReports();
  private final PendingMoves moves = new PendingMoves();
  private final List<EntryContributor> contributors;
  private final Pace pace = new Pace();
  private final Barriers barriers = new Barriers();
  private final Map<Long, EntryInFlight> inFlight = new LinkedHashMap<>();

  private long entriesSubmitted;
  private long stopDeadlineNanos;

  /**
   * @param responder runs answers in their order, outside the loop
   */
  public Sequencer(
      ReplicatedMachine machine,
      ExternalInput input,
      SettingGate settings,
      EntryCap cap,
      Consumer<List<Runnable>> responder,
      Leaders leaders,
      Stamps stamps,
      IncarnationStart incarnation,
      NodeClock clock,
      EventLoop loop) {
    this.machine = machine;
    this.answers =
        new Answers(
            responder,
            input,
            new CallFigures(machine.blueprint()::methods),
            () -> loop.execute(this::submitEntries));
    this.leaders = leaders;
    this.stamps = stamps;
    this.clock = clock;
    this.loop = loop;
    this.assembly = new EntryAssembly(machine, input, cap, new AroundAssembly());
    this.upgrade = new ClusterUpgrade(machine, incarnation);
    this.rewind = new TimeRewind(machine, stamps, assembly, input, this::isMoreDue);
    // The rewind must come after the upgrade, because it stays out of an entry with a jar.
    this.contributors = List.of(incarnation, upgrade, settings, hashReports, moves, rewind);
    this.leader =
        new LeaderState(
            machine,
            leaders,
            stamps,
            pace,
            assembly,
            answers,
            barriers,
            upgrade,
            contributors,
            inFlight::isEmpty);
    this.admission =
        new AdmissionControl(
            machine, settings, leader, assembly, answers, barriers, clock, this::logTimeMillis);
    this.schedule = new EntrySchedule(clock, this::logTimeMillis, pace, leader, inFlight::isEmpty);
    this.outcomes =
        new EntryOutcomes(machine, input, leaders, leader, assembly, answers, pace, contributors);
  }

  public void start() {
    machine.onApplied(
        result -> {
          assembly.applied(result);
          answers.termApplied(result.term());
          schedule.applied(result);
        });
    machine.onLeadershipChange(ignored -> loop.execute(leader::update));
    loop.execute(leader::update);
    schedule.restart();
    loop.start(this::turn);
  }

  /** Takes operations in their order; each is answered through its ReplyTo. Any thread. */
  public void accept(List<Waiting> operations) {
    accept(operations, false);
  }

  /**
   * The same.
   *
   * @param sure whether the operations are of one who asks for little: they are taken however much
   *     others have under way
   */
  public void accept(List<Waiting> operations, boolean sure) {
    accept(operations, sure, NO_TIMEOUT);
  }

  /**
   * The same.
   *
   * @param timeoutNanos for how long from now their caller waits, or {@link #NO_TIMEOUT}: shortly
   *     before that, those that still wait for input are sent back
   */
  public void accept(List<Waiting> operations, boolean sure, long timeoutNanos) {
    if (!answers.owe(operations, sure)) {
      Refusal refusal =
          Refusal.overloaded(
              SequencerLimits.COMMANDS_UNANSWERED_MAX
                  + " commands wait on this node, or too many large ones");
      loop.execute(() -> answers.sendBack(operations, refusal, refusal));
    } else {
      InputDeadline deadline =
          timeoutNanos == NO_TIMEOUT ? null : InputDeadline.of(clock.nanos(), timeoutNanos);
      loop.execute(() -> admission.enqueue(operations, deadline));
    }
  }

  /**
   * Completes, on the sequencer's thread, once an entry submitted after this call has been applied
   * here; fails with {@link RefusedException}. Any thread.
   */
  public CompletableFuture<Void> barrier() {
    return barrierAfter(() -> {});
  }

  /** The same, after {@code preparation} has run on the sequencer's thread. */
  public CompletableFuture<Void> barrierAfter(Runnable preparation) {
    return request(
        barrier -> {
          preparation.run();
          barriers.add(barrier);
        });
  }

  /**
   * Brings the rows of all nodes into the newest form, at one log index. Any thread.
   *
   * @param term in which the members were checked; another leader may have admitted more since
   * @return completes with that index, or with 0 if they have that form; fails with {@link
   *     RefusedException}
   */
  public CompletableFuture<Long> upgradeRows(long term) {
    CompletableFuture<Long> upgraded = new CompletableFuture<>();
    loop.execute(
        () -> {
          if (machine.leadership().term() != term) {
            upgraded.completeExceptionally(
                new RefusedException(Refusal.unavailable("there has been an election meanwhile")));
          } else {
            leader.takeOrRefuse(upgraded, upgrade::request);
          }
        });
    return upgraded;
  }

  /**
   * Raises a storage format that is no longer served, unless that is in flight. Any thread.
   *
   * @param term in which this node found that the members can follow
   */
  public void raiseFormat(long term) {
    loop.execute(
        () -> {
          if (leader.isLeading() && leader.term() == term && inFlight.isEmpty()) {
            upgrade.allowRaise();
          }
        });
  }

  /** Puts a move into the next entry, and completes like a {@link #barrier}. Any thread. */
  public CompletableFuture<Void> log(MemberMove move) {
    return barrierAfter(() -> moves.add(move));
  }

  /** Sets log time back to the clocks; fails with {@link RefusedException}. Any thread. */
  public CompletableFuture<RewindTimeReply> rewindTime() {
    return request(rewind::request);
  }

  /**
   * Puts a node's hash into the next entry, for all to compare; without leadership it is dropped.
   * Any thread.
   */
  public void report(HashReport report) {
    loop.execute(
        () -> {
          if (leader.isLeading()) {
            hashReports.add(report);
          }
        });
  }

  /**
   * The gate is asked for each command: why it must be sent back, or null. Ticks, barriers and what
   * is in the log already go on behind a closed gate. Any thread.
   */
  public void gate(Supplier<String> asked) {
    admission.gate(asked);
  }

  /** Whether this node takes commands. Any thread. */
  public boolean leading() {
    return leader.isLeading();
  }

  /** What has been answered. Any thread. */
  public AnswerFigures answered() {
    return answers.figures();
  }

  /** Another node has told the time and how far it is. Any thread. */
  public void clockRead(String node, ClockReading reading) {
    machine.peerRead(node, reading);
    pace.read(node, reading.getAppliedLogIndex(), reading.getFitness().getSlow(), clock.nanos());
    loop.execute(this::submitEntries);
  }

  /** Whether much has been applied since this was asked last; to be asked by one thread. */
  public boolean isBusy() {
    return outcomes.isBusy();
  }

  /**
   * Gives the task log time, on the sequencer's thread, if this node takes commands. Any thread.
   */
  public void whileLeading(LongConsumer task) {
    loop.execute(
        () -> {
          if (leader.takesCommands()) {
            task.accept(logTimeMillis());
          }
        });
  }

  /** Sends back what waits, and gives what is in flight a while to settle. */
  @Override
  public void close() {
    loop.execute(
        () -> {
          stopDeadlineNanos =
              clock.nanos() + TimeUnit.MILLISECONDS.toNanos(Schedulers.STOP_MILLIS_MAX);
          leader.beginStop();
        });
    loop.join(2L * Schedulers.STOP_MILLIS_MAX);
  }

  private <T> CompletableFuture<T> request(Consumer<CompletableFuture<T>> request) {
    CompletableFuture<T> reply = new CompletableFuture<>();
    loop.execute(() -> leader.takeOrRefuse(reply, request));
    return reply;
  }

  private long logTimeMillis() {
    return assembly.logTimeAt(stamps.millis());
  }

  private boolean isMoreDue() {
    return schedule.isMoreDue();
  }

  private long turn() {
    leader.noticeUnconfirmedRaise();
    submitEntries();
    if (assembly.sendBackOverdue()) {
      submitEntries();
    }
    assembly.lookAhead();
    if (!stopped()) {
      long untilDeadlineMillis = TimeUnit.NANOSECONDS.toMillis(assembly.nanosUntilDeadline());
      return Math.min(schedule.waitMillis(), Math.max(0, untilDeadlineMillis) + 1);
    }
    for (EntryInFlight entry : List.copyOf(inFlight.values())) {
      settled(entry, null, new NotReplicatedException("the node stopped", true, null));
    }
    leader.endStop();
    return EventLoop.STOP;
  }

  private boolean stopped() {
    return leader.isStopping() && (inFlight.isEmpty() || clock.nanos() - stopDeadlineNanos > 0);
  }

  private void submitEntries() {
    while (mayFill() && !answers.isBehind() && schedule.holdNanos() == 0 && leader.mayStamp()) {
      // Before the entry is stamped, or a tick for a deadline could get a time just before it.
      boolean isTickDue = schedule.isTickDue() || rewind.isRequested();
      EntryBuilder entry = assemble();
      if (entry.isEmpty() && barriers.isEmpty() && !isTickDue) {
        return;
      }
      submit(entry);
    }
  }

  private boolean mayFill() {
    if (upgrade.awaitsRaise()) {
      return false;
    }
    return inFlight.isEmpty()
        || (assembly.mayFill(inFlight.size())
            && contributors.stream().noneMatch(EntryContributor::needsLoneEntries));
  }

  private EntryBuilder assemble() {
    EntryBuilder entry = new EntryBuilder(leaders.nodeId(), rewind.stamp());
    admission.sendBackIfNewlyDisputed();
    contributors.forEach(each -> each.addTo(entry));
    if (entry.carriesJar()) {
      assembly.codeChanges();
    }
    if (entry.takesOperations()) {
      assembly.fill(entry, entriesSubmitted + 1, assembly.logTimeAt(entry.stampMillis()));
    }
    return entry;
  }

  private void submit(EntryBuilder built) {
    // A node that has skipped the reports learns of the dispute from any entry, before it can lead.
    // An entry in flight may end the dispute, and then it must not be repeated.
    if (inFlight.isEmpty()) {
      machine.dispute().ifPresent(dispute -> built.repeat(dispute.reports()));
    }
    long term = leader.term();
    EntryInFlight entry =
        EntryInFlight.of(
            ++entriesSubmitted, term, built, built.carriesJar() ? List.of() : barriers.takeAll());
    inFlight.put(entry.number(), entry);
    schedule.restart();
    machine
        .submit(built.build(), term)
        .whenComplete((result, failure) -> loop.execute(() -> settled(entry, result, failure)));
  }

  private void settled(EntryInFlight entry, EntryResult result, Throwable failure) {
    if (inFlight.remove(entry.number()) == null) {
      return;
    }
    assembly.ended(entry);
    if (failure == null) {
      outcomes.applied(entry, result);
    } else {
      outcomes.failed(entry, failure);
    }
  }

  /** All of it but posting is called on the sequencer's thread. */
  private final class AroundAssembly implements EntryAssembly.Surroundings {
    @Override
    public long nanos() {
      return clock.nanos();
    }

    @Override
    public void post(Runnable task) {
      loop.execute(task);
    }

    @Override
    public long stampMillis() {
      return stamps.millis();
    }

    @Override
    public long termLed() {
      return leader.isLeading() ? leader.term() : 0;
    }

    @Override
    public void waitedForInput(long nanos) {
      answers.figures().waitedForPrices(nanos);
    }

    @Override
    public void sendBack(List<Waiting> operations, Refusal first, Refusal behind) {
      answers.sendBack(operations, first, behind);
    }
  }
}
