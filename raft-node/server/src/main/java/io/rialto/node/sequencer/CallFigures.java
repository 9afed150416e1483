package io.rialto.node.sequencer;

import io.rialto.machine.plugin.Contract;
import io.rialto.proto.trading.ResultCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Supplier;

/**
 * The calls that this node has answered, by method. Only the first methods of the API in force have
 * figures of their own, so neither clients nor a series of upgrades can add more. A method keeps
 * its figures for as long as the API has it. Thread-safe.
 */
public final class CallFigures {
  /** Stands for all other names. No method can have this one. */
  public static final String OTHER = "(other)";

  /** The upper bounds of the classes of latency; a last class has none. */
  public static final List<Long> BOUNDS_MICROS =
      List.of(1_000L, 4_000L, 16_000L, 64_000L, 256_000L, 1_024_000L, 4_096_000L, 16_384_000L);

  private final Supplier<List<Contract.Method>> inForce;
  private final OfMethod otherCommands = new OfMethod(OTHER, false);
  private final OfMethod otherQueries = new OfMethod(OTHER, true);
  private volatile Table table = new Table(List.of(), Map.of());

  private record Table(List<Contract.Method> source, Map<String, OfMethod> byRequestType) {}

  /** The figures of one command or query. */
  public static final class OfMethod {
    private final String name;
    private final boolean isQuery;
    private final AtomicLongArray byResult = new AtomicLongArray(ResultCategory.values().length);
    private final AtomicLongArray byTime = new AtomicLongArray(BOUNDS_MICROS.size() + 1);
    private final AtomicLong nanos = new AtomicLong();

    private OfMethod(String name, boolean isQuery) {
      this.name = name;
      this.isQuery = isQuery;
    }

    @SuppressWarnings("EnumOrdinal")
    private void answered(ResultCode code, long tookNanos) {
      int place = 0;
      while (place < BOUNDS_MICROS.size()
          && tookNanos > TimeUnit.MICROSECONDS.toNanos(BOUNDS_MICROS.get(place))) {
        place++;
      }
      byResult.incrementAndGet(ResultCategory.of(code).ordinal());
      byTime.incrementAndGet(place);
      nanos.addAndGet(tookNanos);
    }

    public String name() {
      return name;
    }

    public boolean isQuery() {
      return isQuery;
    }

    @SuppressWarnings("EnumOrdinal")
    public long calls(ResultCategory category) {
      return byResult.get(category.ordinal());
    }

    /** The calls in one class of {@link CallFigures#BOUNDS_MICROS}. */
    public long callsInClass(int place) {
      return byTime.get(place);
    }

    public long micros() {
      return TimeUnit.NANOSECONDS.toMicros(nanos.get());
    }
  }

  /**
   * Starts at zero.
   *
   * @param inForce gives the same instance until the API changes
   */
  public CallFigures(Supplier<List<Contract.Method>> inForce) {
    this.inForce = inForce;
  }

  /** Counts a call by the name of its request's type, as the client has sent it. */
  public void answered(String requestType, boolean isQuery, ResultCode code, long tookNanos) {
    OfMethod method = current().byRequestType().get(requestType);
    if (method == null || method.isQuery != isQuery) {
      method = isQuery ? otherQueries : otherCommands;
    }
    method.answered(code, tookNanos);
  }

  /** In no particular order, with the {@link #OTHER} commands and queries. */
  public List<OfMethod> methods() {
    List<OfMethod> all = new ArrayList<>(current().byRequestType().values());
    all.add(otherCommands);
    all.add(otherQueries);
    return all;
  }

  @SuppressWarnings("ReferenceEquality")
  private Table current() {
    Table known = table;
    return known.source() == inForce.get() ? known : rebuild();
  }

  private synchronized Table rebuild() {
    List<Contract.Method> source = inForce.get();
    Map<String, OfMethod> before = new HashMap<>();
    table.byRequestType().values().forEach(method -> before.put(method.name, method));
    Map<String, OfMethod> byRequestType = new HashMap<>();
    for (Contract.Method method :
        source.stream().limit(SequencerLimits.METRIC_METHODS_MAX).toList()) {
      OfMethod kept = before.get(method.name());
      byRequestType.put(
          method.request().getDescriptorForType().getFullName(),
          kept != null && kept.isQuery == method.isQuery()
              ? kept
              : new OfMethod(method.name(), method.isQuery()));
    }
    table = new Table(source, byRequestType);
    return table;
  }
}
