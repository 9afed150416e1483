package io.rialto.client.sdk;

import io.rialto.proto.calls.Company;
import io.rialto.proto.calls.CompanyList;
import io.rialto.proto.calls.PricePoint;
import io.rialto.proto.calls.PriceSeries;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads the prices in the replies of {@link TradingClient#priceSeries} and of company lists. */
public final class Prices {

  /** The list of a {@link PriceSeries} that a point is from. */
  public enum Origin {
    /** A quote or closing price that the log holds. Its source can still be a simulator. */
    LOGGED,
    /** The market simulator's path since its start. */
    SIMULATED,
    /** The invented month before the simulator's start. Nobody could trade at this price. */
    BEFORE_START
  }

  /** A price at a time in milliseconds since the Unix epoch. */
  public record Point(long timeMillis, long priceCents, Origin origin) {}

  private Prices() {}

  /**
   * The logged and the simulated points as one list, oldest first and unevenly spaced. Of two
   * points with the same time, it has the logged one.
   */
  public static List<Point> points(PriceSeries series) {
    return pointsWithBeforeStart(series.toBuilder().clearBeforeStart().build());
  }

  /** Like {@link #points}, with the invented month before the simulator's start. */
  public static List<Point> pointsWithBeforeStart(PriceSeries series) {
    Map<Long, Point> byTime = new TreeMap<>();
    put(byTime, series.getBeforeStartList(), Origin.BEFORE_START);
    put(byTime, series.getSimulatedList(), Origin.SIMULATED);
    put(byTime, series.getLoggedList(), Origin.LOGGED);
    return List.copyOf(byTime.values());
  }

  private static void put(Map<Long, Point> byTime, List<PricePoint> points, Origin origin) {
    for (PricePoint point : points) {
      byTime.put(
          point.getTimeMillis(), new Point(point.getTimeMillis(), point.getPriceCents(), origin));
    }
  }

  /**
   * Whether the prices are made up, the logged ones included. Empty if the node does not know the
   * price source.
   */
  public static Optional<Boolean> areSimulated(PriceSeries series) {
    boolean hasPath = series.getSimulatedCount() + series.getBeforeStartCount() > 0;
    return areSimulated(series.getSource(), series.getPriceModel(), hasPath);
  }

  /** The same for companies. Also empty for a list that was read without prices. */
  public static Optional<Boolean> areSimulated(CompanyList list) {
    boolean hasPath = list.getCompaniesList().stream().anyMatch(Company::getFromPath);
    return areSimulated(list.getSource(), list.getPriceModel(), hasPath);
  }

  /** The legacy quote server makes its prices up, as its simulator does. */
  private static Optional<Boolean> areSimulated(String source, String model, boolean hasPath) {
    if (hasPath || !model.isEmpty()) {
      return Optional.of(true);
    }
    return source.isEmpty()
        ? Optional.empty()
        : Optional.of(source.equals("simulated") || source.equals("quote-server"));
  }
}
