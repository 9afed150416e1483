package io.rialto.chaos.check;

import io.rialto.chaos.audit.ClientIds;
import io.rialto.chaos.audit.Discrepancy.Kind;
import io.rialto.chaos.audit.Findings;
import io.rialto.chaos.audit.TypedCalls;
import io.rialto.chaos.history.Answer;
import io.rialto.chaos.history.Call;
import io.rialto.proto.calls.Event;
import io.rialto.proto.calls.EventPage;
import io.rialto.proto.calls.ListEventsRequest;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.ResultCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Compares the pages of the event feed with the replay's events. Cursors are opaque: each is given
 * a position when a page shows it, and a page that is asked for after it must go on exactly there.
 */
final class FeedCheck {
  /** With an empty user, of everyone's feed. */
  private record Cursor(String user, String text) {}

  /** The position of a cursor before which the feed gave no event. */
  private static final int UNSTARTED = -1;

  private final Findings findings;
  private final ClientIds ids;
  private final List<Operation> pages;
  private final Map<String, List<Event>> feeds = new HashMap<>();
  private final Map<Cursor, Integer> positions = new HashMap<>();
  private long beganByMillis = Long.MAX_VALUE;
  private int compared;
  private int unplaced;

  FeedCheck(Findings findings, ClientIds ids, List<Operation> operations) {
    this.ids = ids;
    this.findings = findings;
    pages =
        operations.stream()
            .filter(
                each ->
                    each.call instanceof Call.Query query
                        && TypedCalls.is(query.request(), ListEventsRequest.getDefaultInstance()))
            .toList();
  }

  boolean wasRead() {
    return !pages.isEmpty();
  }

  /** Takes the replay's next event. */
  void expect(Event event) {
    feed("").add(event);
    if (!event.getUser().isEmpty()) {
      feed(event.getUser()).add(event);
    }
  }

  private List<Event> feed(String user) {
    return feeds.computeIfAbsent(user, any -> new ArrayList<>());
  }

  /** To be called after the whole log. */
  void check() {
    for (Operation operation : pages) {
      if (operation.answer instanceof Answer.OfQuery answer) {
        if (answer.reply().getCode() == ResultCode.OK) {
          check(operation, answer.reply());
        } else if (answer.reply().getCode() == ResultCode.RULE_FAILED) {
          report(
              operation,
              0,
              "reports a gap that the audit log does not have: " + answer.reply().getReason());
        }
      }
    }
  }

  private void check(Operation operation, QueryReply reply) {
    ListEventsRequest request =
        TypedCalls.parse(
            ListEventsRequest.parser(), ((Call.Query) operation.call).request().getBody());
    EventPage page = TypedCalls.parse(EventPage.parser(), reply.getBody());
    String user = request.getUser();
    List<Event> feed = feed(user);
    Integer known = positions.get(new Cursor(user, request.getAfter()));
    if (known == null && !request.getAfter().isEmpty()) {
      unplaced++;
      return;
    }
    compared++;
    int position = known == null ? UNSTARTED : known;
    if (position == UNSTARTED) {
      beganByMillis = Math.min(beganByMillis, reply.getLogTimeMillis());
      position = beginning(feed, page);
    }
    for (Event event : page.getEventsList()) {
      if (position == feed.size() || !feed.get(position).equals(plain(event))) {
        report(
            operation,
            event.getNumber(),
            "has "
                + TypedCalls.shown(event)
                + " where the audit log has "
                + (position == feed.size() ? "no more" : TypedCalls.shown(feed.get(position))));
        return;
      }
      positions.put(new Cursor(user, event.getCursor()), ++position);
    }
    if (!page.getMore()
        && position < feed.size()
        && feed.get(position).getTimeMillis() < reply.getLogTimeMillis()) {
      report(
          operation,
          feed.get(position).getNumber(),
          "ends without " + TypedCalls.shown(feed.get(position)));
    }
    boolean hasStarted = page.getEventsCount() > 0 || (known != null && known != UNSTARTED);
    positions.put(new Cursor(user, page.getCursor()), hasStarted ? position : UNSTARTED);
  }

  /**
   * The feed begins with storage format 7, which the audit log does not show. That is no later than
   * the first order, transfer or page.
   */
  private int beginning(List<Event> feed, EventPage page) {
    Event first = page.getEventsCount() == 0 ? null : plain(page.getEvents(0));
    return (int)
        feed.stream()
            .takeWhile(
                event ->
                    !event.equals(first)
                        && !event.getCommand().isEmpty()
                        && event.getTimeMillis() <= beganByMillis)
            .count();
  }

  private Event plain(Event event) {
    return TypedCalls.withoutActionIds(ids.aligned(event)).toBuilder()
        .clearCursor()
        .clearLogIndex()
        .build();
  }

  private void report(Operation operation, long number, String what) {
    findings.add(Kind.FEED, number, "the event feed " + what + ": " + operation.describe());
  }

  List<String> doubts() {
    if (unplaced > 0) {
      return List.of(
          unplaced + " pages of the event feed follow a cursor that no correct page gave");
    }
    return wasRead() && compared == 0
        ? List.of("the event feed was asked for, and never answered")
        : List.of();
  }
}
