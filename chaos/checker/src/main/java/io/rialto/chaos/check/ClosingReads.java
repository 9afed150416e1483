package io.rialto.chaos.check;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.rialto.chaos.audit.Discrepancy;
import io.rialto.chaos.audit.Findings;
import io.rialto.chaos.audit.ReplayedClosings;
import io.rialto.chaos.audit.StoredClosing;
import io.rialto.chaos.audit.TypedCalls;
import io.rialto.chaos.history.Answer;
import io.rialto.chaos.history.Call;
import io.rialto.proto.calls.Closing;
import io.rialto.proto.calls.ClosingPage;
import io.rialto.proto.calls.ClosingPrice;
import io.rialto.proto.calls.GetClosingRequest;
import io.rialto.proto.calls.GetRankingRequest;
import io.rialto.proto.calls.ListValuesRequest;
import io.rialto.proto.calls.Portfolio;
import io.rialto.proto.calls.RankedAccount;
import io.rialto.proto.calls.RankingPage;
import io.rialto.proto.calls.ValueHistory;
import io.rialto.proto.trading.MachineCall;
import io.rialto.proto.trading.ResultCode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Puts stored closings together from the history's reads, which must all show the same. */
final class ClosingReads {
  private final Findings findings;

  /**
   * All by a closing's number. A header is final if any read said so, since a contest can reopen.
   */
  private final Map<Long, StoredClosing> closings = new TreeMap<>();

  private final Map<Long, Operation> firstReads = new HashMap<>();
  private final Map<Long, Map<String, Portfolio>> values = new HashMap<>();

  /** The number of the final closing, by the time of the close. */
  private final Map<Long, Long> finals = new HashMap<>();

  /** Each is reported once, however often it is read. */
  private final Set<Object> contradicted = new HashSet<>();

  ClosingReads(Findings findings, List<Operation> operations) {
    this.findings = findings;
    for (Operation read : operations) {
      if (read.call instanceof Call.Query query
          && read.answer instanceof Answer.OfQuery answer
          && answer.reply().getCode() == ResultCode.OK) {
        take(read, query.request(), answer.reply().getBody());
      }
    }
  }

  /** Each that was read in full, as a read of all accounts at its own log index. */
  List<AccountReads.Shown> asReads() {
    return closings.values().stream()
        .filter(StoredClosing::isWhole)
        .map(
            closing ->
                new AccountReads.Shown(
                    closing.header().getLogIndex(),
                    closing.header().getValuedMillis(),
                    firstReads.get(closing.header().getNumber()),
                    closing))
        .toList();
  }

  /** To be called after the whole log. */
  void checkPrices(ReplayedClosings replay) {
    closings.forEach(
        (number, closing) -> {
          StoredClosing before = closings.get(number - 1);
          long freeMillis =
              before == null ? closing.header().getTimeMillis() : before.header().getValuedMillis();
          for (ClosingPrice price : replay.wrongPrices(closing, freeMillis)) {
            findings.add(
                Discrepancy.Kind.QUOTE,
                0,
                "closing "
                    + number
                    + " at "
                    + closing.header().getTimeMillis()
                    + " has a price that its rule cannot have chosen: "
                    + TypedCalls.shown(price));
          }
        });
  }

  private void take(Operation read, MachineCall request, ByteString body) {
    if (TypedCalls.is(request, GetClosingRequest.getDefaultInstance())) {
      takePrices(
          read,
          TypedCalls.parse(GetClosingRequest.parser(), request.getBody()),
          TypedCalls.parse(ClosingPage.parser(), body));
    } else if (TypedCalls.is(request, GetRankingRequest.getDefaultInstance())) {
      takeRanking(
          read,
          TypedCalls.parse(GetRankingRequest.parser(), request.getBody()),
          TypedCalls.parse(RankingPage.parser(), body));
    } else if (TypedCalls.is(request, ListValuesRequest.getDefaultInstance())) {
      TypedCalls.parse(ValueHistory.parser(), body)
          .getValuesList()
          .forEach(value -> takeValue(read, value.getClosing(), value.getPortfolio()));
    }
  }

  private void takePrices(Operation read, GetClosingRequest request, ClosingPage page) {
    if (!page.getClosing().getStatus().equals("stored")) {
      return;
    }
    StoredClosing closing = takeHeader(read, page.getClosing());
    page.getPricesList()
        .forEach(
            price ->
                requireSame(read, closing.prices().putIfAbsent(price.getSymbol(), price), price));
    if (request.getAfter().isEmpty() && page.getNext().isEmpty() && !request.getWaiting()) {
      requireSame(
          read, page.getClosing().getSymbols() + " stocks", page.getPricesCount() + " stocks");
    }
  }

  private void takeRanking(Operation read, GetRankingRequest request, RankingPage page) {
    if (!request.getFinal() && request.getClosing() == 0) {
      return;
    }
    StoredClosing closing = takeHeader(read, page.getClosing());
    for (RankedAccount shown : page.getAccountsList()) {
      // The change since the closing before ends when that one is deleted.
      RankedAccount account =
          RankedAccount.newBuilder()
              .setRank(shown.getRank())
              .setPortfolio(shown.getPortfolio())
              .build();
      requireSame(
          read, closing.accounts().putIfAbsent(account.getPortfolio().getUser(), account), account);
      takeValue(read, page.getClosing().getNumber(), account.getPortfolio());
    }
    if (request.getAfter().isEmpty() && page.getNext().isEmpty()) {
      requireSame(
          read,
          page.getClosing().getAccounts() + " accounts",
          page.getAccountsCount() + " accounts");
    }
  }

  private void takeValue(Operation read, long number, Portfolio value) {
    requireSame(
        read,
        values.computeIfAbsent(number, any -> new HashMap<>()).putIfAbsent(value.getUser(), value),
        value);
  }

  private StoredClosing takeHeader(Operation read, Closing header) {
    long number = header.getNumber();
    firstReads.putIfAbsent(number, read);
    StoredClosing known =
        closings.computeIfAbsent(
            number, any -> new StoredClosing(header, new TreeMap<>(), new TreeMap<>()));
    requireSame(read, known.header().toBuilder().setFinal(header.getFinal()).build(), header);
    if (header.getFinal()) {
      closings.put(number, new StoredClosing(header, known.prices(), known.accounts()));
      finals.putIfAbsent(header.getTimeMillis(), number);
      requireSame(
          read, "final closing " + finals.get(header.getTimeMillis()), "final closing " + number);
    }
    return known;
  }

  /** Nothing is known before the first read. */
  private void requireSame(Operation read, Object known, Object shown) {
    if (known != null && !known.equals(shown) && contradicted.add(known)) {
      findings.add(
          Discrepancy.Kind.READ,
          0,
          read.describe()
              + ": a stored closing has changed from "
              + text(known)
              + " to "
              + text(shown));
    }
  }

  private static String text(Object part) {
    return part instanceof Message message ? TypedCalls.shown(message) : part.toString();
  }
}
