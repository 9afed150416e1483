package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.node.machine.rows.Table;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Replies to commands outside sessions, kept 10 minutes of steady time by request id. Two rows
 * each: by id for duplicates, by time for the end. In memory there are only their counts and the
 * time of the oldest.
 */
final class RequestTable {
  private final Rows rows;
  private final int requestsMax;
  private final Supplier<LogClock> clock;
  private final Map<String, Integer> countByOwner = new LinkedHashMap<>();
  private int count;
  private long oldestMillis = Long.MAX_VALUE;

  RequestTable(Rows rows, int requestsMax, Supplier<LogClock> clock) {
    this.clock = clock;
    this.rows = rows;
    this.requestsMax = requestsMax;
    rows.scan(
        Table.REQUESTS,
        Keys.requestTimeStart(),
        null,
        (key, value) -> {
          if (count == 0) {
            oldestMillis = Keys.requestTimeOf(key);
          }
          count(new RowDecoder(value).textToZero(), 1);
          return true;
        });
  }

  private void count(String requestId, int more) {
    count += more;
    countByOwner.merge(
        Actor.ownerOf(requestId), more, (had, added) -> had + added == 0 ? null : had + added);
  }

  boolean isOverQuota(String owner) {
    return countByOwner.getOrDefault(owner, 0) >= ChassisLimits.USER_REQUESTS_MAX;
  }

  boolean isFull() {
    return count >= requestsMax;
  }

  /** What the request has come to, or null if nothing is recorded. */
  byte[] recorded(String requestId) {
    return rows.get(Table.REQUESTS, Keys.request(requestId));
  }

  /**
   * Records what a request has come to. Since the fifth form, its second row says whose it is:
   * whoever moves a user takes it along.
   */
  void record(String requestId, String user, Moment moment, int place, RowEncoder reply) {
    RowEncoder named = new RowEncoder().rawText(requestId);
    if (rows.has(Feature.REQUEST_OWNERS)) {
      named.byte1(0).rawText(user);
    }
    rows.put(Table.REQUESTS, Keys.request(requestId), reply.toBytes());
    rows.put(
        Table.REQUESTS,
        Keys.requestTime(steadyMillis(moment), moment.index(), place),
        named.toBytes());
    count(requestId, 1);
    oldestMillis = Math.min(oldestMillis, steadyMillis(moment));
  }

  /** Whether there are requests whose time is over. */
  boolean isDue(Moment moment) {
    return count > 0 && isOver(oldestMillis, moment);
  }

  /** Forgets the requests whose time is over, as many as one entry may. */
  void endOld(Moment moment) {
    if (!isDue(moment)) {
      return;
    }
    List<byte[]> over = new ArrayList<>();
    long overMax = rows.expiryRowsMax() / 2;
    // Not from the table's start: the store would step over all that earlier entries deleted.
    byte[] oldest = Keys.requestTime(Math.max(0, oldestMillis), 0, 0);
    oldestMillis = Long.MAX_VALUE;
    rows.scan(
        Table.REQUESTS,
        oldest,
        null,
        (key, value) -> {
          long time = Keys.requestTimeOf(key);
          if (over.size() == overMax || !isOver(time, moment)) {
            oldestMillis = time;
            return false;
          }
          over.add(key.clone());
          return true;
        });
    over.forEach(this::forget);
  }

  private void forget(byte[] timeKey) {
    String requestId = new RowDecoder(rows.get(Table.REQUESTS, timeKey)).textToZero();
    rows.delete(Table.REQUESTS, timeKey);
    rows.delete(Table.REQUESTS, Keys.request(requestId));
    count(requestId, -1);
  }

  private boolean isOver(long recordedMillis, Moment moment) {
    return steadyMillis(moment) - recordedMillis > ChassisLimits.REQUEST_LIFE_MILLIS;
  }

  private long steadyMillis(Moment moment) {
    return clock.get().steadyMillis(moment.logTimeMillis());
  }
}
