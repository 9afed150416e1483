package io.rialto.chaos.run;

import io.rialto.chaos.audit.TypedCalls;
import io.rialto.chaos.history.RecordingClient;
import io.rialto.proto.calls.EventPage;
import io.rialto.proto.calls.ListEventsRequest;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.ResultCode;
import java.util.List;

/** Follows an event feed with a saved cursor, a page at a time. Thread-safe. */
final class FeedFollower {
  private final String user;
  private final List<RecordingClient> clients;
  private String cursor = "";
  private int pages;
  private long askedNanos = System.nanoTime();
  private long currentAsOfNanos = askedNanos;
  private boolean isInFlight;
  private boolean hasMore;

  /**
   * Starts at the feed's beginning.
   *
   * @param user empty for everyone's events
   * @param clients take turns; none may die, because the checker needs every page
   */
  FeedFollower(String user, List<RecordingClient> clients) {
    this.user = user;
    this.clients = clients;
  }

  /** Asks for the next page if one is due. */
  synchronized void poll() {
    long now = System.nanoTime();
    if (isInFlight || (!hasMore && now - askedNanos < RunLimits.FEED_EVERY.toNanos())) {
      return;
    }
    isInFlight = true;
    askedNanos = now;
    pages++;
    ListEventsRequest request =
        ListEventsRequest.newBuilder()
            .setUser(user)
            .setAfter(cursor)
            .setLimit(RunLimits.FEED_PAGE_SIZES.get(pages % RunLimits.FEED_PAGE_SIZES.size()))
            .setWaitMillis((int) RunLimits.FEED_EVERY.toMillis())
            .build();

    clients.get(pages % clients.size()).query(request, Consistency.STRICT).thenAccept(this::take);
  }

  private synchronized void take(QueryReply reply) {
    isInFlight = false;
    hasMore = false;
    if (reply.getCode() == ResultCode.OK) {
      EventPage page = TypedCalls.parse(EventPage.parser(), reply.getBody());
      // Consumers save either kind of cursor.
      int count = page.getEventsCount();
      cursor =
          count > 0 && pages % 2 == 1 ? page.getEvents(count - 1).getCursor() : page.getCursor();
      hasMore = page.getMore();
      if (!hasMore) {
        currentAsOfNanos = askedNanos;
      }
    }
  }

  /** Whether it has all events from before a moment of {@link System#nanoTime}. */
  synchronized boolean hasReached(long nanos) {
    return currentAsOfNanos - nanos > 0;
  }
}
