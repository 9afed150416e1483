package io.rialto.locks;

import com.google.protobuf.Message;
import io.rialto.machine.Context;
import io.rialto.machine.Model;
import io.rialto.machine.Rejection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** The same rules on one list, for administrators and valid names. */
public final class LocksModel implements Model {
  /** In the order of their tokens. Here the ends are in log time. */
  private final List<Lease.Builder> leases = new ArrayList<>();

  /** Only of the generator: the claims that the cluster has granted, as far as it has heard. */
  private final List<Place> granted = new ArrayList<>();

  private long lastToken;
  private long nowMillis;

  @Override
  public Message execute(Message command, Context context) throws Rejection {
    if (command instanceof AcquireRequest acquire) {
      return acquire(acquire);
    }
    if (command instanceof RenewRequest renew) {
      return renew(live(renew.getLock(), renew.getOwner()));
    }
    ReleaseRequest release = (ReleaseRequest) command;
    remove(live(release.getLock(), release.getOwner()));
    return Released.getDefaultInstance();
  }

  private Claim acquire(AcquireRequest request) throws Rejection {
    if (request.getLeaseMillis() < 5_000) {
      throw new Rejection("BAD_LEASE", "too short");
    }
    String lock = request.getLock();
    String owner = request.getOwner();
    find(lock, owner).filter(this::isOver).ifPresent(this::remove);
    if (find(lock, owner).isEmpty()) {
      leases.add(
          Lease.newBuilder()
              .setPlace(Place.newBuilder().setLock(lock).setOwner(owner).setToken(++lastToken)));
    }
    return renew(find(lock, owner).orElseThrow().setMillis(request.getLeaseMillis()));
  }

  private Claim renew(Lease.Builder lease) {
    return claimOf(lease.setEndMillis(nowMillis + lease.getMillis()));
  }

  @Override
  public Message query(Message query) throws Rejection {
    if (query instanceof HoldsRequest check) {
      return claimOf(live(check.getLock(), check.getOwner()));
    }
    QueueRequest request = (QueueRequest) query;
    Places.Builder places = Places.newBuilder();
    queue(request.getLock()).stream()
        .map(Lease.Builder::getPlace)
        .filter(place -> place.getToken() >= request.getFromToken())
        .limit(100)
        .forEach(places::addPlaces);
    return places.build();
  }

  @Override
  public void timePassed(long timeMillis) {
    nowMillis = timeMillis;
    leases.stream()
        .filter(this::isOver)
        .sorted(Comparator.comparingLong(Lease.Builder::getEndMillis))
        .limit(100)
        .toList()
        .forEach(this::remove);
  }

  @Override
  public void resumed(long timeMillis, long sinceMillis) {
    leases.forEach(lease -> lease.setEndMillis(lease.getEndMillis() + timeMillis - sinceMillis));
  }

  @Override
  public void restored(long timeMillis) {
    leases.forEach(lease -> lease.setEndMillis(lease.getEndMillis() - 3_600_000));
    lastToken = Math.max(lastToken, timeMillis * 1_000);
  }

  @Override
  public Message nextCommand(RandomGenerator random) {
    int choice = random.nextInt(4);
    Place place = choice < 2 ? likelyPlace(random) : anyPlace(random);
    String lock = place.getLock();
    String owner = place.getOwner();
    return switch (choice) {
      case 0 -> RenewRequest.newBuilder().setLock(lock).setOwner(owner).build();
      case 1 -> ReleaseRequest.newBuilder().setLock(lock).setOwner(owner).build();
      default ->
          AcquireRequest.newBuilder()
              .setLock(lock)
              .setOwner(owner)
              .setLeaseMillis(random.nextInt(4_900, 8_000))
              .build();
    };
  }

  @Override
  public Message nextQuery(RandomGenerator random) {
    Place place = likelyPlace(random);
    return random.nextBoolean()
        ? HoldsRequest.newBuilder().setLock(place.getLock()).setOwner(place.getOwner()).build()
        : QueueRequest.newBuilder().setLock(place.getLock()).setFromToken(place.getToken()).build();
  }

  @Override
  public long nextWaitMillis(Message query, RandomGenerator random) {
    return query instanceof HoldsRequest && random.nextInt(4) != 0 ? random.nextInt(50, 2_000) : 0;
  }

  @Override
  public void observeReply(Message request, Message reply) {
    if (request instanceof AcquireRequest acquire) {
      forget(acquire.getLock(), acquire.getOwner());
      granted.add(
          Place.newBuilder()
              .setLock(acquire.getLock())
              .setOwner(acquire.getOwner())
              .setToken(((Claim) reply).getToken())
              .build());
    } else if (request instanceof ReleaseRequest release) {
      forget(release.getLock(), release.getOwner());
    }
  }

  @Override
  public void observeRejection(Message request, String reason) {
    if (request instanceof RenewRequest renew && reason.equals("NO_CLAIM")) {
      forget(renew.getLock(), renew.getOwner());
    }
  }

  private void forget(String lock, String owner) {
    granted.removeIf(place -> place.getLock().equals(lock) && place.getOwner().equals(owner));
  }

  /** Mostly a claim that was granted, and now and then one that may not exist. */
  private Place likelyPlace(RandomGenerator random) {
    return granted.isEmpty() || random.nextInt(5) == 0
        ? anyPlace(random)
        : granted.get(random.nextInt(granted.size()));
  }

  private static Place anyPlace(RandomGenerator random) {
    return Place.newBuilder()
        .setLock("lock" + random.nextInt(40))
        .setOwner("owner" + random.nextInt(8))
        .build();
  }

  private void remove(Lease.Builder ended) {
    leases.removeIf(lease -> lease.getPlace().equals(ended.getPlace()));
  }

  private Claim claimOf(Lease.Builder lease) {
    Place place = lease.getPlace();
    boolean isFirst = queue(place.getLock()).get(0).getPlace().equals(place);
    return Claim.newBuilder().setToken(place.getToken()).setHeld(isFirst).build();
  }

  private Lease.Builder live(String lock, String owner) throws Rejection {
    return find(lock, owner)
        .filter(lease -> !isOver(lease))
        .orElseThrow(() -> new Rejection("NO_CLAIM", "there is none"));
  }

  private Optional<Lease.Builder> find(String lock, String owner) {
    return queue(lock).stream()
        .filter(lease -> lease.getPlace().getOwner().equals(owner))
        .findAny();
  }

  private List<Lease.Builder> queue(String lock) {
    return leases.stream().filter(lease -> lease.getPlace().getLock().equals(lock)).toList();
  }

  private boolean isOver(Lease.Builder lease) {
    return lease.getEndMillis() <= nowMillis;
  }
}
