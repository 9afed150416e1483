package io.rialto.node.trading.market;

import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.rialto.node.process.Schedulers;
import io.rialto.node.trading.quotes.QuoteLimits;
import io.rialto.node.transport.Transport;
import io.rialto.proto.quotes.ListedCompany;
import io.rialto.proto.quotes.ListingsPart;
import io.rialto.proto.quotes.ListingsRequest;
import io.rialto.proto.quotes.PastPricesReply;
import io.rialto.proto.quotes.PastPricesRequest;
import io.rialto.proto.quotes.QuoteProxyStatus;
import io.rialto.proto.quotes.QuoteProxyStatusRequest;
import io.rialto.proto.quotes.QuotesGrpc;
import io.rialto.proto.shape.SymbolRules;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows a quote proxy's source and list of companies on a thread of its own, and gets past prices
 * on demand. What it has learned stays while no proxy answers. Thread-safe; no public method
 * blocks.
 */
public final class MarketFeed implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(MarketFeed.class);

  private static final long POLL_MILLIS = 5_000;
  private static final long LISTINGS_MILLIS_MAX = 30_000;

  /** As in quotes.proto's ListedCompany. */
  private static final int NAME_LENGTH_MAX = 120;

  private final ProxyChannels proxies;
  private final PastPriceCache pastPrices;
  private final ScheduledExecutorService thread = Schedulers.daemon("rialto-listings");

  private volatile QuoteProxyStatus status = QuoteProxyStatus.getDefaultInstance();

  /** Null without a provider's list, so that a node's start does not wait for the shipped one. */
  private volatile CompanyIndex withProvider;

  /**
   * @param endpoints host:port of each quote proxy, the preferred one first
   */
  public MarketFeed(Transport transport, List<String> endpoints) {
    proxies = new ProxyChannels(transport, endpoints);
    pastPrices = new PastPriceCache(proxies);
  }

  public void start() {
    if (!proxies.isEmpty()) {
      var unused = thread.scheduleWithFixedDelay(this::poll, 0, POLL_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  public CompanyIndex companies() {
    return Objects.requireNonNullElse(withProvider, CompanyIndex.SHIPPED);
  }

  /** The name of the proxy's price source; empty until a proxy has answered. */
  public String source() {
    QuoteProxyStatus latest = status;
    return latest.hasHttpSource() ? latest.getHttpSource().getName() : latest.getSourceName();
  }

  /** As in quotes.proto's QuoteProxyStatus. */
  public String priceModel() {
    return status.getPriceModel();
  }

  /**
   * Never fails. It is empty if asking again may bring more, and a reply without prices if the
   * source has none.
   */
  public CompletableFuture<Optional<PastPricesReply>> pastPrices(PastPricesRequest request) {
    return proxies.isEmpty() || priceModel().equals("legacy")
        ? CompletableFuture.completedFuture(Optional.of(PastPricesReply.getDefaultInstance()))
        : pastPrices.get(request);
  }

  /** Blocks until the proxy has answered or failed to. */
  void poll() {
    ManagedChannel channel = proxies.current();
    // Left alone, a channel that could not connect tries again after up to two minutes.
    channel.resetConnectBackoff();
    try {
      status =
          QuotesGrpc.newBlockingStub(channel)
              .withDeadlineAfter(QuoteLimits.QUOTE_CALL_MILLIS_MAX, TimeUnit.MILLISECONDS)
              .status(QuoteProxyStatusRequest.getDefaultInstance());
      long listedMillis = status.getListingsMillis();
      if (listedMillis != 0 && listedMillis != companies().fetchedMillis()) {
        fetchListings(channel);
      } else if (listedMillis == 0 && !source().equals(companies().provider())) {
        withProvider = null;
      }
    } catch (StatusRuntimeException e) {
      // The leader's quote desk raises the alarm about a proxy that is down.
      LOG.debug("a quote proxy gave no status or list of companies: {}", e.toString());
      proxies.failed(channel);
    }
  }

  private void fetchListings(ManagedChannel channel) {
    List<ListedCompany> listed = new ArrayList<>();
    ListingsPart part = ListingsPart.getDefaultInstance();
    // Closing it cancels the rest of a list that is too long.
    try (Context.CancellableContext call = Context.current().withCancellation()) {
      Iterator<ListingsPart> parts = openListings(channel, call);
      while (listed.size() < MarketLimits.LISTED_COMPANIES_MAX && parts.hasNext()) {
        part = parts.next();
        part.getCompaniesList().stream()
            .filter(MarketFeed::isWellFormed)
            .limit((long) MarketLimits.LISTED_COMPANIES_MAX - listed.size())
            .forEach(listed::add);
      }
    }
    if (part.getFetchedMillis() != 0 && part.getFetchedMillis() != companies().fetchedMillis()) {
      withProvider = new CompanyIndex(part.getProvider(), part.getFetchedMillis(), listed);
      LOG.info(
          "the search has {} companies of the price provider, and room for {}",
          listed.size(),
          MarketLimits.LISTED_COMPANIES_MAX);
    }
  }

  private Iterator<ListingsPart> openListings(ManagedChannel channel, Context call) {
    Context before = call.attach();
    try {
      return QuotesGrpc.newBlockingStub(channel)
          .withDeadlineAfter(LISTINGS_MILLIS_MAX, TimeUnit.MILLISECONDS)
          .getListings(
              ListingsRequest.newBuilder().setKnownMillis(companies().fetchedMillis()).build());
    } finally {
      call.detach(before);
    }
  }

  private static boolean isWellFormed(ListedCompany company) {
    String name = company.getName();
    return SymbolRules.EXCHANGE.accepts(company.getSymbol())
        && name.codePointCount(0, name.length()) <= NAME_LENGTH_MAX
        && name.chars().noneMatch(Character::isISOControl);
  }

  @Override
  public void close() {
    thread.shutdownNow();
    proxies.close();
  }
}
