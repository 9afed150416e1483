package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.AuditReader;
import io.rialto.node.machine.rows.StateReader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Reads out of a consistent view of the rows what entries have changed. The audit log tells: no
 * account changes without an event of its user. Stateless, any thread.
 */
public final class ChangeReader {

  private ChangeReader() {}

  /**
   * What some entries have changed.
   *
   * @param users whose accounts may look different; some of them may have none
   * @param quotes the newest of each symbol that got one, by symbol
   */
  public record Changed(Set<String> users, Collection<WatchedQuote> quotes) {}

  /**
   * What all entries behind a log index have changed.
   *
   * @return empty if more than {@code entriesMax} of them have changed something
   */
  public static Optional<Changed> behind(StateReader reader, long index, int entriesMax) {
    Set<String> users = new TreeSet<>();
    TreeMap<String, WatchedQuote> quotes = new TreeMap<>();
    boolean isWhole =
        AuditReader.behind(
            reader,
            index,
            entriesMax,
            block -> {
              AuditBlocks.Opening opening = AuditBlocks.opening(block);
              users.addAll(opening.users());
              for (AuditEvent.QuoteServer quote : opening.quotes()) {
                quotes.put(
                    quote.symbol(),
                    new WatchedQuote(
                        quote.symbol(),
                        quote.priceCents(),
                        quote.timestampMillis(),
                        quote.quoteServerTimeMillis()));
              }
            });
    // Of who reads everyone's log, which is nobody's.
    users.remove("");
    // An outdated price is audited too, if orders were waiting for it.
    quotes.replaceAll(
        (symbol, audited) ->
            QuoteRow.find(reader, symbol).map(ChangeReader::watched).orElse(audited));
    quotes.values().removeIf(Predicate.not(new Listings(reader)::counts));
    return isWhole ? Optional.of(new Changed(users, quotes.values())) : Optional.empty();
  }

  /** The newest quote of each symbol, valid or not, by symbol. */
  public static List<WatchedQuote> quotes(StateReader reader) {
    List<WatchedQuote> quotes = new ArrayList<>();
    QuoteRow.forEach(reader, row -> quotes.add(watched(row)));
    quotes.removeIf(Predicate.not(new Listings(reader)::counts));
    return quotes;
  }

  private static WatchedQuote watched(QuoteRow row) {
    HeldQuote held = row.quote();
    return new WatchedQuote(
        row.notes().spelling(), held.priceCents(), held.timeMillis(), held.sourceTimeMillis());
  }
}
