package io.rialto.node.raft;

import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.machine.chassis.MachineMark;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.model.SampleLog;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/** What a state must be like, as a file of figures by name. */
public record Expectation(Map<String, String> figures) {

  /** How much an entry settled. Earlier fixtures do not say it: none of theirs has as much. */
  private static final String SETTLED_PER_ENTRY_MAX = "settledPerEntryMax";

  private static final String REQUESTS_MAX = "requestsMax";

  public static Expectation of(StateView state) {
    AppliedMark applied = state.applied();
    Map<String, String> figures = new TreeMap<>();
    figures.put("index", Long.toString(applied.index()));
    figures.put("logTimeMillis", Long.toString(applied.logTimeMillis()));
    figures.put("hash", HexFormat.of().formatHex(applied.hash()));
    figures.put("rows", StateDigest.ofRows(state));
    figures.put("form", Long.toString(Rows.formOf(state)));
    if (MachineMark.in(state).equals(MachineMark.BUILT_IN)) {
      figures.put("audit", StateDigest.ofAuditLog(state));
    }
    return new Expectation(figures);
  }

  /** What a log was applied with. */
  MachineLimits limits() {
    MachineLimits limits = SampleLog.LIMITS;
    String settled = figures.get(SETTLED_PER_ENTRY_MAX);
    return new MachineLimits(
        limits.sessionsMax(),
        limits.sequenceWindow(),
        figures.containsKey(REQUESTS_MAX) ? (int) number(REQUESTS_MAX) : limits.requestsMax(),
        limits.cachedAccountsMax(),
        limits.packedAccountsBytesMax(),
        settled == null
            ? MachineLimits.standard().settledPerEntryMax()
            : Integer.parseInt(settled));
  }

  /** Says what the log was applied with. */
  Expectation with(MachineLimits limits) {
    figures.put(SETTLED_PER_ENTRY_MAX, Integer.toString(limits.settledPerEntryMax()));
    figures.put(REQUESTS_MAX, Long.toString(limits.requestsMax()));
    return this;
  }

  /** What must be the same. */
  Map<String, String> comparable() {
    Map<String, String> comparable = new TreeMap<>(figures);
    comparable.remove(SETTLED_PER_ENTRY_MAX);
    comparable.remove(REQUESTS_MAX);
    return comparable;
  }

  int format() {
    return Integer.parseInt(figures.get("form"));
  }

  long number(String name) {
    return Long.parseLong(figures.get(name));
  }

  void write(Path file) throws IOException {
    try (Writer writer = Files.newBufferedWriter(file)) {
      for (Map.Entry<String, String> figure : figures.entrySet()) {
        writer.write(figure.getKey() + "=" + figure.getValue() + "\n");
      }
    }
  }

  static Expectation read(Path file) throws IOException {
    Properties properties = new Properties();
    try (var reader = Files.newBufferedReader(file)) {
      properties.load(reader);
    }
    Map<String, String> figures = new TreeMap<>();
    properties
        .stringPropertyNames()
        .forEach(name -> figures.put(name, properties.getProperty(name)));
    return new Expectation(figures);
  }
}
