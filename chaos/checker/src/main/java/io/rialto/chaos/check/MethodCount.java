package io.rialto.chaos.check;

import com.google.protobuf.Message;
import io.rialto.chaos.check.Coverage.Gap;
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
  /** Names the gap of a method's waits, and by itself that no query was asked to wait. */
  static final String WAITS = "waits";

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

  /** Those that its gaps can have. */
  List<String> gapNames() {
    List<String> names = new ArrayList<>(List.of(name));
    cases.keySet().stream()
        .filter(FieldCondition::isExpected)
        .map(this::nameOf)
        .forEach(names::add);
    return names;
  }

  private String nameOf(FieldCondition condition) {
    return name + "." + condition.name();
  }

  /** A gap of the whole method stands for those of its fields and waits. */
  List<Gap> gaps() {
    Optional<String> whole = gap(name, all.outcomes());
    if (whole.isPresent()) {
      return List.of(new Gap(name, whole.get()));
    }
    List<Gap> gaps = new ArrayList<>();
    cases.forEach(
        (condition, count) -> {
          if (condition.isExpected()) {
            gap(name + " with " + condition.text(), count.outcomes())
                .ifPresent(text -> gaps.add(new Gap(nameOf(condition), text)));
          }
        });
    waitGap().ifPresent(text -> gaps.add(new Gap(name + "." + WAITS, text)));
    return List.copyOf(gaps);
  }

  private Optional<String> waitGap() {
    if (asked > 0 && held == 0) {
      return Optional.of(
          format("%s never waited: 0 of %,d calls that were willing to", name, asked));
    }
    return held > 0 && woken == 0
        ? Optional.of(format("%s was never woken: 0 of %,d waits", name, held))
        : Optional.empty();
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
