package io.rialto.node.sequencer;

import io.rialto.node.machine.chassis.Reply;
import io.rialto.proto.trading.CommandKind;
import io.rialto.proto.trading.ResultCode;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/** What this node has answered since its process started. Any thread may add and read. */
public final class AnswerCounts {
  private final Map<CommandKind, Map<ResultCategory, LongAdder>> commands =
      new EnumMap<>(CommandKind.class);
  private final Map<ResultCode, LongAdder> codes = counters(ResultCode.class);
  private final LongAdder priced = new LongAdder();
  private final LongAdder priceAgeMillis = new LongAdder();

  AnswerCounts() {
    for (CommandKind kind : CommandKind.values()) {
      commands.put(kind, counters(ResultCategory.class));
    }
  }

  private static <E extends Enum<E>> Map<E, LongAdder> counters(Class<E> type) {
    Map<E, LongAdder> counters = new EnumMap<>(type);
    for (E each : type.getEnumConstants()) {
      counters.put(each, new LongAdder());
    }
    return counters;
  }

  void answered(Waiting operation, ResultCode code) {
    codes.get(code).increment();
    if (operation.command() != null) {
      commands.get(operation.command().getKind()).get(ResultCategory.of(code)).increment();
    }
  }

  /** A price may count from a time that the log had not reached yet: it is new then. */
  void answered(Reply reply, long fetchedMillis) {
    if (fetchedMillis > 0) {
      priced.increment();
      priceAgeMillis.add(Math.max(0, reply.logTimeMillis() - fetchedMillis));
    }
  }

  /** Commands of a kind that ended so. */
  public long commands(CommandKind kind, ResultCategory category) {
    return commands.get(kind).get(category).sum();
  }

  /** Operations of all kinds that were answered with the code. */
  public long operations(ResultCode code) {
    return codes.get(code).sum();
  }

  /** Answers that say how old their price is: those to QUOTE. */
  public long priced() {
    return priced.sum();
  }

  /** How old those prices were together, by log time. */
  public double priceAgeSeconds() {
    return priceAgeMillis.sum() / (double) TimeUnit.SECONDS.toMillis(1);
  }
}
