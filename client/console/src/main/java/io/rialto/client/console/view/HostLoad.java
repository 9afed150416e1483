package io.rialto.client.console.view;

import io.rialto.proto.cluster.HostFigures;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * How busy a computer was between two of its reports, and how full it is. What is not known is
 * null: it is not nothing.
 *
 * @param processor share of the processor time that there was
 * @param memory share that is in use, as of the disk
 * @param networkBytes received and sent, a second
 * @param heat share of the temperature that the hottest part may have
 */
public record HostLoad(
    Double processor,
    Double memory,
    Double disk,
    Double networkBytes,
    Double celsius,
    Double heat) {

  private static final double MILLIS_PER_SECOND = 1_000;

  /** A figure that is not finite, such as a share of a total that was not reported, is unknown. */
  public HostLoad {
    processor = finite(processor);
    memory = finite(memory);
    disk = finite(disk);
    networkBytes = finite(networkBytes);
    celsius = finite(celsius);
    heat = finite(heat);
  }

  private static Double finite(Double figure) {
    return figure != null && Double.isFinite(figure) ? figure : null;
  }

  /** Out of the sums of two reports; the same one twice tells only how full it is. */
  public static HostLoad between(HostFigures before, HostFigures now) {
    long millis = now.getUptimeMillis() - before.getUptimeMillis();
    return new HostLoad(
        now.hasProcessorMillis() && millis > 0
            ? Math.min(
                1,
                (now.getProcessorMillis() - before.getProcessorMillis())
                    / (millis * now.getProcessors()))
            : null,
        now.hasMemoryUsedBytes() ? share(now.getMemoryUsedBytes(), now.getMemoryBytes()) : null,
        now.hasDiskUsedBytes() ? share(now.getDiskUsedBytes(), now.getDiskBytes()) : null,
        now.hasReceivedBytes() && millis > 0
            ? (sum(now) - sum(before)) * MILLIS_PER_SECOND / millis
            : null,
        now.hasTemperatureCelsius() ? now.getTemperatureCelsius() : null,
        now.hasTemperatureCelsius()
            ? now.getTemperatureCelsius() / now.getTemperatureMaxCelsius()
            : null);
  }

  /** What has a healthy bound, by name: shares of what there is. */
  Map<String, Double> shares() {
    Map<String, Double> shares = new LinkedHashMap<>();
    shares.put("processor", processor);
    shares.put("memory", memory);
    shares.put("disk", disk);
    shares.put("heat", heat);
    shares.values().removeIf(Objects::isNull);
    return shares;
  }

  private static double share(long part, long whole) {
    return (double) part / whole;
  }

  private static long sum(HostFigures figures) {
    return figures.getReceivedBytes() + figures.getSentBytes();
  }
}
