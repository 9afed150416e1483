package io.rialto.node.trading;

import com.google.protobuf.CodedOutputStream;
import io.rialto.node.sequencer.EntryBuilder;
import io.rialto.node.sequencer.SequencerLimits;
import io.rialto.node.trading.quotes.QuoteLimits;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.log.MissingQuote;
import io.rialto.proto.trading.RejectionDetail;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Gets the source's final answers into the log when no command waits for them. Confined to the
 * sequencer's thread.
 *
 * <p>A ranking needs them to name a dropped stock. One is logged at most once a minute for each
 * symbol, or at each fetch for a closing.
 */
final class FinalAnswers {
  private final Map<String, RejectionDetail> waiting = new LinkedHashMap<>();
  private final Map<String, Long> loggedMillis = new HashMap<>();

  static void addTo(EntryBuilder entry, String symbol, RejectionDetail reason) {
    MissingQuote missing = MissingQuote.newBuilder().setSymbol(symbol).setReason(reason).build();
    entry
        .input(CodedOutputStream.computeMessageSize(LogEntry.MISSING_QUOTES_FIELD_NUMBER, missing))
        .addMissingQuotes(missing);
  }

  /** A symbol's answer is logged once a minute at most, unless a closing waits for it. */
  void add(String symbol, RejectionDetail reason, boolean isAwaited, long logTime) {
    loggedMillis
        .values()
        .removeIf(time -> Math.abs(logTime - time) >= QuoteLimits.QUOTE_AGE_MILLIS_MAX);
    if (loggedMillis.putIfAbsent(symbol, logTime) == null || isAwaited) {
      waiting.put(symbol, reason);
    }
  }

  void priced(String symbol) {
    waiting.remove(symbol);
    loggedMillis.remove(symbol);
  }

  void supply(EntryBuilder entry) {
    Iterator<Map.Entry<String, RejectionDetail>> answers = waiting.entrySet().iterator();
    for (int count = 0; count < SequencerLimits.ENTRY_QUOTES_MAX && answers.hasNext(); count++) {
      Map.Entry<String, RejectionDetail> answer = answers.next();
      addTo(entry, answer.getKey(), answer.getValue());
      answers.remove();
    }
  }

  /** This node leads no more. */
  void clear() {
    waiting.clear();
    loggedMillis.clear();
  }
}
