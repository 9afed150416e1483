package io.rialto.node.simulation;

import io.rialto.client.sdk.CommandResult;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.SummaryReply;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * A program that uses the SDK as its documentation says: it submits many commands in one session,
 * resolves those whose outcome is unknown (soon, late from another process, or never), and now and
 * then reads its own writes. It retries nothing itself, and reports every result to the {@link
 * Examiner}.
 */
final class TradingProgram {
  private enum Resolving {
    SOON,
    ELSEWHERE,
    NEVER
  }

  private final World world;
  private final Resolving resolving;
  private final Supplier<ClientProcess> otherProcess;
  private final ClientProcess process;
  private final String name;

  /** Numbers of the commands that are planned, in flight or being resolved. */
  private final Set<Long> unfinished = new TreeSet<>();

  /** What another process resolves once all commands have ended, by their numbers. */
  private final TreeMap<Long, Runnable> leftForLater = new TreeMap<>();

  private ClientProcess resolver;
  private long calmFromMicros = Long.MAX_VALUE;
  private long seenLogIndex;
  private boolean ended;

  /**
   * @param otherProcess starts another process with the same login
   */
  TradingProgram(World world, ClientProcess process, Supplier<ClientProcess> otherProcess) {
    this.resolving = world.chance().of(List.of(Resolving.values()));
    this.otherProcess = otherProcess;
    this.world = world;
    this.process = process;
    this.resolver = process;
    this.name = process.name();
  }

  /** Commands submitted from then on must be done or rejected, neither retry nor unknown. */
  void expectSettlementFrom(long micros) {
    calmFromMicros = micros;
  }

  void plan(long afterMicros, Command command) {
    unfinished.add(command.getNumber());
    world.time().after(afterMicros, () -> submit(command));
  }

  /** The program is killed, or closes its client; what it sent may still arrive. */
  void die() {
    ended = true;
    if (world.chance().percent(50)) {
      world.met(Happening.CLIENT_DIED);
      world.event(name, "dies");
      process.kill();
    } else {
      world.met(Happening.CLIENT_CLOSED);
      world.event(name, "closes");
      process.close();
    }
  }

  boolean isFinished() {
    return ended ? !process.isRunning() : unfinished.isEmpty();
  }

  @Override
  public String toString() {
    return name + (ended ? ": ended" : ": unfinished " + unfinished);
  }

  private void submit(Command command) {
    if (!ended) {
      boolean calm = world.time().nowMicros() >= calmFromMicros;
      process.when(process.sdk().submit(command), result -> submitted(command, calm, result));
    }
  }

  private void submitted(Command command, boolean calm, CommandResult result) {
    long number = command.getNumber();
    Reply reply = result.reply();
    world.event(name, "number " + number + " ends as " + result.kind() + " " + reply.getCode());
    switch (world.isLoginRefusal(result) ? CommandResult.Kind.RETRY : result.kind()) {
      case DONE, REJECTED -> answered(command, reply);
      case RETRY -> {
        checkNotCalm(calm, number, result);
        world.examiner().promisedNothing(number);
        unfinished.remove(number);
      }
      case UNKNOWN -> {
        checkNotCalm(calm, number, result);
        if (world.planted() == PlantedFault.RETRY_WITH_NEW_SEQUENCE) {
          submit(command);
        } else {
          endedUnknown(command, result);
        }
      }
    }
    resolveNextElsewhere();
  }

  private void endedUnknown(Command command, CommandResult unknown) {
    switch (resolving) {
      case SOON -> resolveSoon(command, unknown);
      case ELSEWHERE -> leftForLater.put(command.getNumber(), () -> resolveSoon(command, unknown));
      case NEVER -> {
        world.met(Happening.NEVER_RESOLVED);
        unfinished.remove(command.getNumber());
      }
    }
  }

  /** One at a time and in order, as the documentation asks of another process. */
  private void resolveNextElsewhere() {
    if (!ended && !leftForLater.isEmpty() && leftForLater.size() == unfinished.size()) {
      world.met(Happening.RESOLVED_ELSEWHERE);
      resolver = resolver.equals(process) ? otherProcess.get() : resolver;
      leftForLater.pollFirstEntry().getValue().run();
    }
  }

  private void checkNotCalm(boolean calm, long number, CommandResult result) {
    Examiner.check(
        !calm,
        "%s: number %d ends as %s, though all faults were over when it was submitted",
        name,
        number,
        result);
  }

  private void answered(Command command, Reply reply) {
    Examiner.check(
        Examiner.isExecuted(reply),
        "%s gets an answer that it gave no reason for: %s to %s",
        name,
        reply,
        command);
    world.examiner().answered(command.getNumber(), reply);
    unfinished.remove(command.getNumber());
    seenLogIndex = Math.max(seenLogIndex, reply.getLogIndex());
    if (!ended && resolver.equals(process) && world.chance().percent(10)) {
      long floor = seenLogIndex;
      process.when(
          process.sdk().summary(command.getUser(), Consistency.SESSION),
          summary -> read(floor, summary));
    }
  }

  private void read(long floor, SummaryReply summary) {
    Examiner.check(
        summary.getCodeValue() >= 8_000
            || world.isAccessRefusal(summary.getCode())
            || summary.getLogIndex() >= floor,
        "%s: a session read saw index %d, though the client had been shown %d",
        name,
        summary.getLogIndex(),
        floor);
  }

  private void resolveSoon(Command command, CommandResult unknown) {
    world
        .time()
        .after(
            world.chance().between(0, 500) * VirtualTime.MILLIS,
            () -> {
              if (!ended) {
                process.when(
                    resolver.sdk().resolve(unknown.session(), unknown.sequence()),
                    result -> resolved(command, result));
              }
            });
  }

  private void resolved(Command command, CommandResult result) {
    long number = command.getNumber();
    world.event(name, "number " + number + " is resolved as " + result.reply().getCode());
    switch (result.reply().getCode()) {
      case UNKNOWN_OUTCOME, NOT_LOGGED_IN -> resolveSoon(command, result);
      case CANCELLED -> {
        world.examiner().cancelled(number);
        unfinished.remove(number);
      }
      case UNKNOWN_SESSION -> unfinished.remove(number);
      // Never SEQUENCE_FORGOTTEN: the SDK keeps what is unresolved within the session's window.
      default -> answered(command, result.reply());
    }
    resolveNextElsewhere();
  }
}
