package io.rialto.chaos.check;

import io.rialto.chaos.history.Answer;
import io.rialto.client.sdk.CommandResult;
import io.rialto.proto.trading.ResultCode;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Counts how some calls ended. Not thread-safe. */
final class OutcomeCount {
  private static final Pattern REASON = Pattern.compile("[A-Z0-9_]{1,64}");
  private static final String OTHER_REASONS = "(other)";

  /** Result codes from here on mean "retry" or "unknown". */
  private static final int NO_RESULT_CODE_MIN = 8_000;

  private final Map<String, Long> rejected = new TreeMap<>();
  private long calls;
  private long succeeded;

  void add(Operation operation) {
    calls++;
    if (operation.answer instanceof Answer.OfQuery query) {
      add(query.reply().getCode(), query.reply().getReason());
    } else if (operation.answer instanceof Answer.OfRead read) {
      add(read.reply().getCode(), "");
    } else {
      operation
          .results()
          .filter(OutcomeCount::isResult)
          .findFirst()
          .ifPresent(result -> add(result.reply().getCode(), result.reply().getReason()));
    }
  }

  private static boolean isResult(CommandResult result) {
    return result.kind() == CommandResult.Kind.DONE
        || (result.kind() == CommandResult.Kind.REJECTED && !Settled.bySession(result));
  }

  private void add(ResultCode code, String reason) {
    if (code == ResultCode.OK) {
      succeeded++;
    } else if (code != ResultCode.UNRECOGNIZED && code.getNumber() < NO_RESULT_CODE_MIN) {
      String name = REASON.matcher(reason).matches() ? reason : code.name();
      boolean fits = rejected.containsKey(name) || rejected.size() < CheckLimits.REASONS_MAX;
      rejected.merge(fits ? name : OTHER_REASONS, 1L, Long::sum);
    }
  }

  Coverage.Outcomes outcomes() {
    Map<String, Long> sorted = new LinkedHashMap<>();
    rejected.entrySet().stream()
        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
        .forEach(reason -> sorted.put(reason.getKey(), reason.getValue()));
    long rejections = rejected.values().stream().mapToLong(Long::longValue).sum();
    return new Coverage.Outcomes(calls, succeeded, sorted, calls - succeeded - rejections);
  }
}
