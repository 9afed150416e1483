package io.rialto.locks;

import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.Message;
import io.rialto.machine.Context;
import io.rialto.machine.Rejection;
import io.rialto.machine.RowReader;
import io.rialto.machine.RowWriter;
import io.rialto.machine.ServiceV2;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The rules: who may do what, and how leases and tokens get through an outage or a restore. */
public final class Locks implements ServiceV2 {
  private static final Pattern NAME = Pattern.compile("[\\w.:-]{1,64}");
  private static final int LEASE_MILLIS_MIN = 5_000;
  private static final int LEASE_MILLIS_MAX = 3_600_000;
  private static final int PAGE_PLACES_MAX = 100;
  private static final int ENTRY_EXPIRIES_MAX = 100;

  /** More than any cluster issues. */
  private static final long TOKENS_PER_MILLI = 1_000;

  private static final String COUNTERS = "counters";

  @Override
  public ServiceDescriptor contract() {
    return LocksProto.getDescriptor().findServiceByName("Locks");
  }

  @Override
  public Message execute(Message command, Context context, RowWriter rows) throws Rejection {
    if (command instanceof AcquireRequest acquire) {
      return acquire(acquire, context, rows);
    }
    if (command instanceof RenewRequest renew) {
      return renew(ownLease(renew.getLock(), renew.getOwner(), context, rows), context, rows);
    }
    ReleaseRequest release = (ReleaseRequest) command;
    Leases.end(ownLease(release.getLock(), release.getOwner(), context, rows), rows);
    return Released.getDefaultInstance();
  }

  private static Claim acquire(AcquireRequest request, Context context, RowWriter rows)
      throws Rejection {
    String lock = request.getLock();
    String owner = request.getOwner();
    int millis = request.getLeaseMillis();
    if (!NAME.matcher(lock).matches() || !NAME.matcher(owner).matches()) {
      throw new Rejection("BAD_NAME", "a name has 1 to 64 letters, digits and _.:-");
    }
    if (millis < LEASE_MILLIS_MIN || millis > LEASE_MILLIS_MAX) {
      throw new Rejection("BAD_LEASE", "a lease lasts from 5,000 to 3,600,000 ms, not " + millis);
    }
    long now = leaseTime(context, rows);
    Optional<Lease> earlier = Leases.find(lock, owner, rows);
    if (earlier.isPresent() && earlier.get().getEndMillis() > now) {
      return renew(
          ownLease(lock, owner, context, rows).toBuilder().setMillis(millis).build(),
          context,
          rows);
    }
    earlier.ifPresent(overdue -> Leases.end(overdue, rows));
    Lease lease =
        Lease.newBuilder()
            .setPlace(Place.newBuilder().setLock(lock).setOwner(owner).setToken(nextToken(rows)))
            .setUser(context.user())
            .setHeld(Leases.queue(lock, 0, 1, rows).isEmpty())
            .setMillis(millis)
            .setEndMillis(now + millis)
            .build();
    Leases.add(lease, rows);
    return claimOf(lease);
  }

  private static Claim renew(Lease lease, Context context, RowWriter rows) {
    Leases.extend(lease, leaseTime(context, rows) + lease.getMillis(), rows);
    return claimOf(lease);
  }

  @Override
  public Message query(Message query, Context context, RowReader rows) throws Rejection {
    if (query instanceof QueueRequest queue) {
      return Places.newBuilder()
          .addAllPlaces(Leases.queue(queue.getLock(), queue.getFromToken(), PAGE_PLACES_MAX, rows))
          .build();
    }
    HoldsRequest check = (HoldsRequest) query;
    return claimOf(ownLease(check.getLock(), check.getOwner(), context, rows));
  }

  /** Each contender waits for its own row, so a release wakes only the next one. */
  @Override
  public List<String> awaits(Message query, Context context, RowReader rows) {
    return query instanceof HoldsRequest check
            && !Leases.find(check.getLock(), check.getOwner(), rows).orElseThrow().getHeld()
        ? List.of(Leases.key(check.getLock(), check.getOwner()))
        : List.of();
  }

  @Override
  public void timePassed(Context context, RowWriter rows) {
    long now = leaseTime(context, rows);
    for (int ended = 0; ended < ENTRY_EXPIRIES_MAX; ended++) {
      Optional<Lease> due = Leases.firstToEnd(rows).filter(lease -> lease.getEndMillis() <= now);
      if (due.isEmpty()) {
        return;
      }
      Leases.end(due.get(), rows);
    }
  }

  @Override
  public long nextDueMillis(Context context, RowReader rows) {
    return Leases.firstToEnd(rows)
        .map(lease -> lease.getEndMillis() - counters(rows).getOffsetMillis())
        .orElse(Long.MAX_VALUE);
  }

  /** Nobody could renew a lease meanwhile, so lease time has stood still. */
  @Override
  public void resumed(Context context, long sinceMillis, RowWriter rows) {
    moveLeaseTime(sinceMillis - context.timeMillis(), rows);
  }

  /** Ends all leases, and skips every token that can have been issued since the backup. */
  @Override
  public void restored(Context context, RowWriter rows) {
    moveLeaseTime(LEASE_MILLIS_MAX, rows);
    Counters counters = counters(rows);
    long skipped = Math.max(counters.getLastToken(), context.timeMillis() * TOKENS_PER_MILLI);
    rows.put(COUNTERS, counters.toBuilder().setLastToken(skipped).build());
  }

  /** An entry ends only so many leases, so the row of one that is over may still be there. */
  private static Lease ownLease(String lock, String owner, Context context, RowReader rows)
      throws Rejection {
    Lease lease =
        Leases.find(lock, owner, rows)
            .filter(found -> found.getEndMillis() > leaseTime(context, rows))
            .orElseThrow(() -> new Rejection("NO_CLAIM", owner + " has no claim to " + lock));
    if (!context.isAdministrator() && !lease.getUser().equals(context.user())) {
      throw new Rejection("NOT_YOURS", "the claim of " + owner + " is another user's");
    }
    return lease;
  }

  private static Claim claimOf(Lease lease) {
    return Claim.newBuilder()
        .setToken(lease.getPlace().getToken())
        .setHeld(lease.getHeld())
        .build();
  }

  private static long nextToken(RowWriter rows) {
    Counters counters = counters(rows);
    long token = counters.getLastToken() + 1;
    rows.put(COUNTERS, counters.toBuilder().setLastToken(token).build());
    return token;
  }

  private static long leaseTime(Context context, RowReader rows) {
    return context.timeMillis() + counters(rows).getOffsetMillis();
  }

  private static void moveLeaseTime(long millis, RowWriter rows) {
    Counters counters = counters(rows);
    rows.put(
        COUNTERS,
        counters.toBuilder().setOffsetMillis(counters.getOffsetMillis() + millis).build());
  }

  private static Counters counters(RowReader rows) {
    return rows.get(COUNTERS, Counters.parser()).orElse(Counters.getDefaultInstance());
  }
}
