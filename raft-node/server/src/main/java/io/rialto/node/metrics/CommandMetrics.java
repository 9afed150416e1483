package io.rialto.node.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.rialto.node.sequencer.AnswerCounts;
import io.rialto.node.sequencer.AnswerFigures;
import io.rialto.node.sequencer.ResultCategory;
import io.rialto.proto.trading.CommandKind;
import io.rialto.proto.trading.ResultCode;
import java.util.EnumSet;
import java.util.Locale;

/** Commands, and all other operations, by what became of them. */
final class CommandMetrics implements MeterBinder {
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
      FunctionCounter.builder(
              "rialto.operations", answered.counts(), counts -> counts.operations(code))
          .description("Operations that this node answered, commands among them, by result code.")
          .tag("code", code.name())
          .register(registry);
    }
    FunctionCounter.builder(
            "rialto.price.wait", answered, figures -> Seconds.ofMicros(figures.priceWaitMicros()))
        .description("Time that commands spent on waiting for prices, all together.")
        .baseUnit("seconds")
        .register(registry);
  }

  private void addCommands(MeterRegistry registry, CommandKind kind, ResultCategory category) {
    AnswerCounts counts = answered.counts();
    FunctionCounter.builder("rialto.commands", counts, all -> all.commands(kind, category))
        .description("Commands that this node answered: done, rejected, to be retried, unknown.")
        .tag("kind", kind == CommandKind.COMMAND_KIND_UNSPECIFIED ? "CALL" : kind.name())
        .tag("result", category.name().toLowerCase(Locale.ROOT))
        .register(registry);
  }

  private static <E extends Enum<E>> EnumSet<E> known(Class<E> type, E unrecognized) {
    EnumSet<E> known = EnumSet.allOf(type);
    known.remove(unrecognized);
    return known;
  }
}
