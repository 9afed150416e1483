package io.rialto.chaos.experiments;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rialto.chaos.experiments.Shopper.Times;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * What experiment f came to.
 *
 * @param miss of a lookup right after a purchase of the same book
 * @param stockAfterCrash by node
 */
record BookstoreResult(List<Row> rows, Times hit, Times miss, Map<String, Integer> stockAfterCrash)
    implements Result {

  /** Mean milliseconds of search, lookup and buy, by clients and cache. */
  private static final Map<String, List<String>> PUBLISHED =
      Map.of(
          "1, with", List.of("67.2 / 15.9 / 2.9", "90.1 / 38.8 / 1.8", "396.5 / 346 / 2.5 / 278.2"),
          "1, without",
              List.of("110.2 / 55.3 / 2.6", "100.8 / 52.1 / 1.96", "373.9 / 321 / 2.61 / 255.7"),
          "5, with",
              List.of("92.9 / 22.4 / 3.0", "103.3 / 44.6 / 2.19", "400.8 / 341 / 2.9 / 271.3"),
          "5, without",
              List.of("103.4 / 59.9 / 3.6", "120.3 / 60.9 / 2.2", "404.1 / 325 / 2.6 / 260.4"),
          "10, with",
              List.of("70.7 / 14.5 / 4.2", "99.6 / 46.1 / 2.29", "463.3 / 374 / 3.1 / 301.2"),
          "10, without",
              List.of("118.3 / 66.2 / 4.4", "129.1 / 67.4 / 2.5", "437 / 360 / 3.2 / 288.3"));

  private static final List<String> REQUESTS = List.of("search", "lookup", "buy");

  record Row(int clients, boolean cache, String request, Times times) {}

  @Override
  public Experiment experiment() {
    return Experiment.BOOKSTORE;
  }

  @Override
  public boolean holds() {
    return miss.hits() == 0 && stockAfterCrash.values().stream().allMatch(stock -> stock == 1);
  }

  @Override
  public ObjectNode json() {
    return new ObjectMapper().valueToTree(this);
  }

  @Override
  public String markdown() {
    MarkdownTable table =
        new MarkdownTable(
            2,
            "clients, cache",
            "request",
            "client",
            "front end",
            "nodes",
            "published: client / front end / catalogue / order");
    for (Row row : rows) {
      String setting = row.clients() + (row.cache() ? ", with" : ", without");
      table.row(
          setting,
          row.request(),
          Decimals.shown(row.times().clientMillis()),
          Decimals.shown(row.times().frontEndMillis()),
          Decimals.shown(row.times().nodesMillis()),
          PUBLISHED.containsKey(setting)
              ? PUBLISHED.get(setting).get(REQUESTS.indexOf(row.request()))
              : "–");
    }
    return String.format(
        Locale.ROOT,
"""
Mean milliseconds. Each client sends %s requests of a kind, one after the other and for the same book or topic, after as
many to warm up. Nodes are catalogue and orders in one, timed by the front end; their reads are strict. The published
figures are of other computers and networks.

%s
A hit takes a client %s ms, the miss after a purchase of the same book %s ms (published: 1.9 and 9.0).

Nine purchases of a book with ten in stock, the leader killed after the fourth and the next one after the seventh, each
brought back: all nine succeeded. Stock by node: %s.
""",
        Decimals.shown(miss.count()),
        table.text(),
        Decimals.shown(hit.clientMillis()),
        Decimals.shown(miss.clientMillis()),
        stockAfterCrash);
  }

  @Override
  public List<Picture> pictures() {
    return List.of();
  }
}
