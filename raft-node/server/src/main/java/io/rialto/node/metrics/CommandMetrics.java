package io.rialto.node.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.rialto.metrics.Metric;
import io.rialto.node.clock.Seconds;
import io.rialto.node.sequencer.AnswerCounts;
import io.rialto.node.sequencer.AnswerFigures;
import io.rialto.node.sequencer.ResultCategory;
import io.rialto.proto.trading.CommandKind;
import io.rialto.proto.trading.ResultCode;
import java.util.EnumSet;
import java.util.Locale;

/** Commands, and all other operations, by what became of them. */
final class CommandMetrics implements MeterBinder {
  private static final Metric COMMANDS =
      Metric.counter(
          "rialto_commands_total",
          "Commands that this node answered. The result is done, rejected, retry or"
              + " unknown. A custom state machine's commands have the kind CALL. A command that a"
              + " follower forwards counts at the leader.",
          "kind",
          "result");
  private static final Metric OPERATIONS =
      Metric.counter(
          "rialto_operations_total",
          "All operations that this node answered, including commands, by result code.",
          "code");
  private static final Metric PRICE_WAIT =
      Metric.counter(
          "rialto_price_wait_seconds_total",
          "The part of rialto_answer_seconds that commands spent waiting for quotes.");

  private final AnswerFigures answered;

  CommandMetrics(AnswerFigures answered) {
    this.answered = answered;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    for (CommandKind kind : known(CommandKind.class, CommandKind.UNRECOGNIZED)) {
      for (ResultCategory category : ResultCategory.values()) {
        addCommands(registry, kind, category);
      }
    }
    for (ResultCode code : known(ResultCode.class, ResultCode.UNRECOGNIZED)) {
      OPERATIONS.register(registry, () -> answered.counts().operations(code), code.name());
    }
    PRICE_WAIT.register(registry, () -> Seconds.ofMicros(answered.priceWaitMicros()));
  }

  private void addCommands(MeterRegistry registry, CommandKind kind, ResultCategory category) {
    AnswerCounts counts = answered.counts();
    COMMANDS.register(
        registry,
        () -> counts.commands(kind, category),
        kind == CommandKind.COMMAND_KIND_UNSPECIFIED ? "CALL" : kind.name(),
        category.name().toLowerCase(Locale.ROOT));
  }

  private static <E extends Enum<E>> EnumSet<E> known(Class<E> type, E unrecognized) {
    EnumSet<E> known = EnumSet.allOf(type);
    known.remove(unrecognized);
    return known;
  }
}
