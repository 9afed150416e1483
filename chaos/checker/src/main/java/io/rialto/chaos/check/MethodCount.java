package io.rialto.chaos.check;

import com.google.protobuf.Message;
import io.rialto.chaos.history.Answer;
import io.rialto.chaos.history.Call;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Counts the calls of one method, and says what they leave unexercised. Not thread-safe. */
final class MethodCount {
  private final String name;
  private final OutcomeCount all = new OutcomeCount();
  private final Map<FieldCondition, OutcomeCount> cases = new LinkedHashMap<>();
  private long asked;
  private long held;
  private long woken;

  MethodCount(String name, List<FieldCondition> conditions) {
    this.name = name;
    conditions.forEach(condition -> cases.put(condition, new OutcomeCount()));
  }

  void add(Operation operation) {
    all.add(operation);
    if (operation.call instanceof Call.Query query && query.waitMillis() > 0) {
      asked++;
      if (operation.answer instanceof Answer.OfQuery answer) {
        held += answer.reply().getAwaitedAtLogIndex() > 0 ? 1 : 0;
        woken += answer.reply().getWoken() ? 1 : 0;
      }
    }
  }

  void addToCases(Operation operation, Message request) {
    cases.forEach(
        (condition, count) -> {
          if (condition.test().test(request)) {
            count.add(operation);
          }
        });
  }

  Coverage.Method method() {
    Coverage.Outcomes total = all.outcomes();
    List<Coverage.Case> shown = new ArrayList<>();
    cases.forEach(
        (condition, count) -> {
          long calls = count.outcomes().calls();
          if (calls < total.calls() && (calls > 0 || condition.isExpected())) {
            shown.add(new Coverage.Case(condition.text(), count.outcomes()));
          }
        });
    return new Coverage.Method(name, total, shown, new Coverage.Waits(asked, held, woken));
  }

  /** A gap of the whole method stands for those of its fields and waits. */
  List<String> gaps() {
    List<String> gaps = new ArrayList<>();
    gap(name, all.outcomes()).ifPresent(gaps::add);
    if (!gaps.isEmpty()) {
      return gaps;
    }
    cases.forEach(
        (condition, count) -> {
          if (condition.isExpected()) {
            gap(name + " with " + condition.text(), count.outcomes()).ifPresent(gaps::add);
          }
        });
    if (asked > 0 && held == 0) {
      gaps.add(format("%s never waited: 0 of %,d calls that were willing to", name, asked));
    } else if (held > 0 && woken == 0) {
      gaps.add(format("%s was never woken: 0 of %,d waits", name, held));
    }
    return gaps;
  }

  /** A load that guesses a revision or a token is right now and then, which exercises little. */
  private static Optional<String> gap(String what, Coverage.Outcomes outcomes) {
    if (outcomes.calls() == 0) {
      return Optional.of(what + " was never called");
    }
    long results = outcomes.calls() - outcomes.noResult();
    if (outcomes.succeeded() > 0
        && outcomes.succeeded() * 100 >= results * CheckLimits.SUCCESS_PERCENT_MIN) {
      return Optional.empty();
    }
    return Optional.of(
        format(
            "%s %s succeeded: %,d of %,d calls",
            what,
            outcomes.succeeded() == 0 ? "never" : "hardly ever",
            outcomes.succeeded(),
            outcomes.calls()));
  }

  private static String format(String format, Object... values) {
    return String.format(Locale.ROOT, format, values);
  }
}
