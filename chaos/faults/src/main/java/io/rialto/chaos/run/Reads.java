package io.rialto.chaos.run;

import io.rialto.chaos.history.HistoryWriter;
import io.rialto.chaos.history.RecordingClient;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.ReadPreference;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.trading.Consistency;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Reads of users' accounts: of every consistency by the clients that trade, and by one client for
 * each node that knows only that node, so that followers and cut-off leaders are asked too. Those
 * read what a node answers by itself: after a strict read, which is the leader's to answer, they
 * would stay with the leader. Used by the workload's one thread; answers come on others.
 */
final class Reads implements AutoCloseable {

  private static final Consistency[] CONSISTENCIES = {
    Consistency.STRICT, Consistency.STRICT, Consistency.SESSION, Consistency.STALE
  };

  private static final Consistency[] OF_ONE_NODE = {Consistency.SESSION, Consistency.STALE};

  /** One read in so many goes to the read replica, if the run has one. */
  private static final int REPLICA_READ_EVERY = 4;

  private final List<ClientSeat> seats;
  private final List<RecordingClient> readers = new ArrayList<>();
  private final RecordingClient replicaReader;
  private final RecordingClient feedReader;
  private final List<FeedFollower> followers = new ArrayList<>();
  private final LoadRecorder recorder;
  private final Wishes wishes;
  private final Random random;
  private final AtomicInteger underWay = new AtomicInteger();
  private long begun;

  Reads(
      ClientOptions options,
      List<ClientSeat> seats,
      HistoryWriter history,
      LoadRecorder recorder,
      Wishes wishes,
      Random random) {
    this.wishes = wishes;
    this.seats = seats;
    this.recorder = recorder;
    this.random = random;
    replicaReader =
        RecordingClient.of(
            RialtoClient.connect(options, ReadPreference.READ_REPLICAS), history, "replica-reader");
    feedReader = RecordingClient.connect(options, history, "feed-reader");
    for (String endpoint : options.endpoints()) {
      readers.add(
          RecordingClient.connect(
              options.withEndpoints(List.of(endpoint)), history, "reader-" + (readers.size() + 1)));
    }
  }

  /** Begins those that are due; leaves out what there is no room for. */
  void upTo(long elapsedNanos, List<String> users) {
    long due = elapsedNanos * RunLimits.READS_PER_SECOND / TimeUnit.SECONDS.toNanos(1);
    while (begun < due) {
      begun++;
      if (!users.isEmpty() && underWay.get() < RunLimits.READS_IN_FLIGHT_MAX) {
        begin(users.get(random.nextInt(users.size())));
      }
    }
  }

  private void begin(String user) {
    if (random.nextInt(REPLICA_READ_EVERY) == 0) {
      read(replicaReader, user, CONSISTENCIES);
    } else if (random.nextBoolean()) {
      read(seats.get(random.nextInt(seats.size())).client(), user, CONSISTENCIES);
    } else {
      read(readers.get(random.nextInt(readers.size())), user, OF_ONE_NODE);
    }
  }

  private void read(RecordingClient client, String user, Consistency[] choice) {
    Consistency consistency = choice[random.nextInt(choice.length)];
    underWay.incrementAndGet();
    wishes
        .read(client, user, consistency)
        .whenComplete(
            (code, failure) -> {
              underWay.decrementAndGet();
              if (code != null && code / 1000 < 8) {
                recorder.read();
              }
            });
  }

  /** Begins to follow everyone's events and this user's, unless it has begun. */
  void follow(String user) {
    if (followers.isEmpty()) {
      List<RecordingClient> clients = List.of(feedReader, replicaReader);
      followers.add(new FeedFollower("", clients));
      followers.add(new FeedFollower(user, clients));
    }
  }

  void pollFeeds() {
    followers.forEach(FeedFollower::poll);
  }

  boolean feedsHaveReached(long nanos) {
    return followers.stream().allMatch(follower -> follower.hasReached(nanos));
  }

  boolean isIdle() {
    return underWay.get() == 0;
  }

  @Override
  public void close() {
    readers.forEach(RecordingClient::close);
    replicaReader.close();
    feedReader.close();
  }
}
