package io.rialto.node.trading;

import io.rialto.node.application.AskedQuery;
import io.rialto.node.ingress.reads.Reads;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.trading.Companies;
import io.rialto.node.machine.trading.QueryContext;
import io.rialto.node.machine.trading.Ranking;
import io.rialto.node.machine.trading.SourcePrices;
import io.rialto.node.sequencer.Refusal;
import io.rialto.proto.calls.Closing;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/** Gives a typed query the state and the audit log, within its caller's rights and tier. */
record CallerView(
    AskedQuery query,
    Semaphore archiveReaders,
    Rankings rankings,
    QuoteInput prices,
    MarketQueries market,
    boolean isAtLeader)
    implements QueryContext {
  @Override
  public StateReader state() {
    return query.view();
  }

  @Override
  public boolean isLinearizable() {
    return query.isLinearizable();
  }

  @Override
  public boolean mayRead(String user) {
    return query.asker().mayRead(user) == null;
  }

  @Override
  public void wantPrices(String user, Collection<String> symbols) {
    prices.wanted().want(user, symbols);
  }

  @Override
  public List<String> rankedSymbols() {
    return rankings.symbols(state());
  }

  @Override
  public Fetching fetching(String stock, long freshMillis, long sinceMillis) {
    Reads.require(isAtLeader ? null : Refusal.unavailable("only the leader fetches prices"));
    long logTime = query.view().applied().logTimeMillis();
    return prices
        .outcomes()
        .of(stock, prices.checks().isArmed(stock), freshMillis, sinceMillis, logTime);
  }

  @Override
  public long valuationsLeft() {
    return prices.valuationsLeft();
  }

  @Override
  public Companies companies() {
    return market.companies();
  }

  @Override
  public SourcePrices sourcePrices() {
    return market.prices(query.prefetched());
  }

  @Override
  public AuditSource audit(String user) {
    Reads.require(query.asker().mayDump(user));
    return new FeedSource(query, user, archiveReaders);
  }

  @Override
  public Optional<Ranking> ranking(String id) {
    return id.isEmpty() ? Optional.of(rankings.current(state())) : rankings.named(id);
  }

  @Override
  public Ranking ranking(Closing closing) {
    return rankings.stored(state(), closing);
  }
}
