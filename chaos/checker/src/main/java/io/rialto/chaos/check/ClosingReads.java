package io.rialto.chaos.check;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.rialto.chaos.audit.Discrepancy;
import io.rialto.chaos.audit.Findings;
import io.rialto.chaos.audit.PreviousClosing;
import io.rialto.chaos.audit.ReplayedClosings;
import io.rialto.chaos.audit.StoredClosing;
import io.rialto.chaos.audit.TypedCalls;
import io.rialto.chaos.check.CorrectionCheck.Sighting;
import io.rialto.chaos.history.Answer;
import io.rialto.chaos.history.Call;
import io.rialto.proto.calls.Closing;
import io.rialto.proto.calls.ClosingPage;
import io.rialto.proto.calls.ClosingPrice;
import io.rialto.proto.calls.ClosingValue;
import io.rialto.proto.calls.CorrectRankingRequest;
import io.rialto.proto.calls.GetClosingRequest;
import io.rialto.proto.calls.GetRankingRequest;
import io.rialto.proto.calls.ListValuesRequest;
import io.rialto.proto.calls.Portfolio;
import io.rialto.proto.calls.RankedAccount;
import io.rialto.proto.calls.RankingPage;
import io.rialto.proto.calls.ValueHistory;
import io.rialto.proto.trading.MachineCall;
import io.rialto.proto.trading.ResultCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;

/**
 * Puts stored closings together from the history's reads. Each correction makes a new version of a
 * closing, and all reads of one version must show the same.
 */
final class ClosingReads {
  private record Version(long number, long corrections) {}

  private record Value(Operation read, long number, long timeMillis, Portfolio portfolio) {}

  private final Findings findings;
  private final Map<Long, Operation> byNumber;

  /** By number. A header is final if any read said so, since a contest can reopen. */
  private final Map<Long, Closing> headers = new TreeMap<>();

  private final Map<Version, StoredClosing> versions = new LinkedHashMap<>();
  private final Map<Version, List<Operation>> reads = new LinkedHashMap<>();

  /** A history of values names no version, so these wait for the audit log's corrections. */
  private final List<Value> values = new ArrayList<>();

  /** The number of the final closing, by the time of the close. */
  private final Map<Long, Long> finals = new HashMap<>();

  /** Each is reported once, however often it is read. */
  private final Set<Object> contradicted = new HashSet<>();

  ClosingReads(Findings findings, HistoryContents history) {
    this.findings = findings;
    byNumber = history.byNumber;
    for (Operation read : history.operations) {
      if (read.call instanceof Call.Query query
          && read.answer instanceof Answer.OfQuery answer
          && answer.reply().getCode() == ResultCode.OK) {
        take(read, query.request(), answer.reply().getBody());
      } else if (read.command() != null
          && TypedCalls.is(read.command().getCall(), CorrectRankingRequest.getDefaultInstance())) {
        Optional.ofNullable(read.settledReply())
            .map(reply -> TypedCalls.parse(Closing.parser(), reply.getBody()))
            .filter(header -> header.getStatus().equals("stored"))
            .ifPresent(header -> takeHeader(read, header));
      }
    }
  }

  /** Each version that was read in full, as a read of all accounts at the closing's log index. */
  List<AccountReads.Shown> asReads() {
    return versions.values().stream()
        .filter(StoredClosing::isWhole)
        .map(
            closing ->
                new AccountReads.Shown(
                    closing.header().getLogIndex(),
                    closing.header().getValuedMillis(),
                    reads.get(versionOf(closing.header())).get(0),
                    closing))
        .toList();
  }

  /** To be called after the whole log. */
  void check(ReplayedClosings replay) {
    Map<Long, PreviousClosing> checked = new HashMap<>();
    headers.forEach(
        (number, header) -> {
          PreviousClosing unread = new PreviousClosing(header.getTimeMillis(), Map.of());
          checked.put(
              number, checkClosing(header, checked.getOrDefault(number - 1, unread), replay));
        });
    checkValues(replay);
  }

  private PreviousClosing checkClosing(
      Closing header, PreviousClosing previous, ReplayedClosings replay) {
    String name = "closing " + header.getNumber() + " at " + header.getTimeMillis() + " ";
    DecisionOrder order = new DecisionOrder(replay.decisions(header.getTimeMillis()), byNumber);
    CorrectionCheck corrections =
        new CorrectionCheck(header, order, (read, fault) -> report(read, name + fault));
    for (ClosingPrice price : corrections.check(sightings(header.getNumber(), order))) {
      if (!replay.allows(header, price, previous)) {
        findings.add(
            Discrepancy.Kind.QUOTE,
            0,
            name + "has a price that its rule cannot have chosen: " + TypedCalls.shown(price));
      }
    }
    return corrections.asPrevious();
  }

  private List<Sighting> sightings(long number, DecisionOrder order) {
    List<Sighting> sightings = new ArrayList<>();
    versions.forEach(
        (version, closing) -> {
          if (version.number == number) {
            for (Operation read : reads.get(version)) {
              order
                  .countAt(read)
                  .ifPresent(count -> sightings.add(new Sighting(read, count, closing)));
            }
          }
        });
    return sightings;
  }

  private void checkValues(ReplayedClosings replay) {
    Map<List<Object>, Portfolio> known = new HashMap<>();
    for (Value value : values) {
      OptionalInt count =
          new DecisionOrder(replay.decisions(value.timeMillis), byNumber).countAt(value.read);
      if (count.isPresent()) {
        List<Object> key = List.of(value.number, count.getAsInt(), value.portfolio.getUser());
        requireSame(value.read, known.putIfAbsent(key, value.portfolio), value.portfolio);
      }
    }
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
      takeValues(read, TypedCalls.parse(ValueHistory.parser(), body));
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
      values.add(
          new Value(
              read,
              page.getClosing().getNumber(),
              page.getClosing().getTimeMillis(),
              account.getPortfolio()));
    }
    if (request.getAfter().isEmpty() && page.getNext().isEmpty()) {
      requireSame(
          read,
          page.getClosing().getAccounts() + " accounts",
          page.getAccountsCount() + " accounts");
    }
  }

  private void takeValues(Operation read, ValueHistory history) {
    for (ClosingValue value : history.getValuesList()) {
      values.add(new Value(read, value.getClosing(), value.getTimeMillis(), value.getPortfolio()));
      if (value.getFinal() && history.hasFinalPortfolio()) {
        requireSame(
            read,
            value.getPortfolio(),
            history.getFinalPortfolio().toBuilder().clearPositions().build());
      }
    }
  }

  private StoredClosing takeHeader(Operation read, Closing header) {
    long number = header.getNumber();
    Version version = versionOf(header);
    reads.computeIfAbsent(version, any -> new ArrayList<>()).add(read);
    StoredClosing known =
        versions.computeIfAbsent(
            version, any -> new StoredClosing(header, new TreeMap<>(), new TreeMap<>()));
    requireSame(read, known.header().toBuilder().setFinal(header.getFinal()).build(), header);
    requireSame(read, lasting(headers.computeIfAbsent(number, any -> header)), lasting(header));
    if (header.getFinal()) {
      headers.put(number, header);
      versions.put(version, new StoredClosing(header, known.prices(), known.accounts()));
      finals.putIfAbsent(header.getTimeMillis(), number);
      requireSame(
          read, "final closing " + finals.get(header.getTimeMillis()), "final closing " + number);
    }
    return known;
  }

  private static Version versionOf(Closing header) {
    return new Version(header.getNumber(), header.getCorrections());
  }

  /** What neither a correction nor a reopening changes. */
  private static Closing lasting(Closing header) {
    return header.toBuilder()
        .clearFinal()
        .clearCorrections()
        .clearCorrectedMillis()
        .clearHoldingsStored()
        .clearUnrankedAccounts()
        .setAccounts(header.getAccounts() + header.getUnrankedAccounts())
        .build();
  }

  private void report(Operation read, String fault) {
    if (contradicted.add(fault)) {
      findings.add(Discrepancy.Kind.READ, 0, read.describe() + ": " + fault);
    }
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
