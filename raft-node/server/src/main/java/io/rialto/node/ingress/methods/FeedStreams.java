package io.rialto.node.ingress.methods;

import com.google.protobuf.ByteString;
import io.grpc.Context;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.rialto.node.application.DeclaredService;
import io.rialto.node.ingress.call.CallSlots;
import io.rialto.node.sequencer.Refusal;
import io.rialto.proto.trading.TradingGrpc;
import java.io.InputStream;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves streaming methods as loops of queries, without a thread for each. Every query passes the
 * policy again, so a login that has ended gets no further message. The next one is asked only when
 * the reader has room, so a slow reader holds one reply. Any failure ends the stream, and its
 * client resumes from the last message. Thread-safe.
 */
final class FeedStreams {
  /**
   * The FollowEvents streams on one node. A further one gets UNAVAILABLE.
   *
   * @see "Limits: Nodes"
   */
  static final int EVENT_STREAMS_MAX = 512;

  /**
   * The FollowEvents streams of one user who has logged in, on one node.
   *
   * @see "Limits: Nodes"
   */
  static final int EVENT_STREAMS_PER_USER_MAX = 32;

  /** A query that had nothing new is followed by the next no sooner than this after it began. */
  private static final long IDLE_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  /** A stream needs no deadline, so this ends a query that a silent leader holds. */
  private static final long QUERY_NANOS_MAX = TimeUnit.SECONDS.toNanos(20);

  /** Tells a follower that the query may wait, so that such queries leave room for commands. */
  private static final int MAY_WAIT_MILLIS = 1;

  private static final Logger LOG = LoggerFactory.getLogger(FeedStreams.class);
  private static final Refusal STOPPING = Refusal.unavailable("this node is stopping");

  private final Envelope envelope;
  private final Executor threads;
  private final CallSlots slots = new CallSlots(EVENT_STREAMS_MAX, EVENT_STREAMS_PER_USER_MAX);
  private final Set<Stream> open = ConcurrentHashMap.newKeySet();
  private volatile boolean isStopping;

  FeedStreams(Envelope envelope, Executor threads) {
    this.envelope = envelope;
    this.threads = threads;
  }

  /** To be called in the context of the call. */
  ServerCall.Listener<InputStream> start(
      ServerCall<InputStream, InputStream> call, Translation translation) {
    return new Stream(call, translation).start();
  }

  void endOverdue() {
    open.forEach(Stream::endIfOverdue);
  }

  void close() {
    isStopping = true;
    open.forEach(stream -> stream.end(STOPPING));
  }

  /**
   * A stream has one query in flight, or pauses, or waits for its reader, until it is over. Its
   * steps run on the call threads under its lock, which no handler's thread ever waits for.
   */
  private final class Stream {
    private final ServerCall<InputStream, InputStream> call;
    private final Translation translation;
    private final Response response;
    private final Executor inCall = Context.current().fixedContextExecutor(threads);

    // Guarded by this.
    private DeclaredService.Feed feed;
    private Optional<Runnable> slot = Optional.empty();
    private Optional<ServerCall.Listener<InputStream>> inFlight = Optional.empty();
    private long askedNanos;
    private boolean waitsForReader;
    private boolean isOver;

    Stream(ServerCall<InputStream, InputStream> call, Translation translation) {
      this.call = call;
      this.translation = translation;
      this.response = new Response(call);
    }

    /** The first query is the caller's own request, and decides whether the stream begins. */
    synchronized ServerCall.Listener<InputStream> start() {
      open.add(this);
      if (isStopping) {
        end(STOPPING);
        return new ServerCall.Listener<>() {};
      }
      askedNanos = System.nanoTime();
      // gRPC itself tells the first query of the call's end.
      inFlight = Optional.of(new ServerCall.Listener<>() {});
      RequestListener first =
          new RequestListener(
              new EnvelopeCall(envelope.query(), call, translation, call::request, this::answered)
                  .start(),
              this::firstQuery,
              fault -> end(Refusal.invalid(fault)));
      return new SimpleForwardingServerCallListener<>(first) {
        @Override
        public void onReady() {
          resume();
        }

        @Override
        public void onCancel() {
          super.onCancel();
          release();
        }
      };
    }

    private synchronized InputStream firstQuery(ByteString request) {
      feed = translation.feed(request);
      return nextQuery(0);
    }

    private InputStream nextQuery(int waitMillis) {
      return TradingGrpc.getQueryMethod()
          .streamRequest(translation.query(feed.nextQuery(), waitMillis));
    }

    private void answered(Outcome outcome) {
      inCall.execute(() -> step(() -> deliver(outcome)));
    }

    /** Nobody else would end a stream whose step has thrown. */
    private synchronized void step(Runnable step) {
      try {
        if (!isOver) {
          step.run();
        }
      } catch (RuntimeException bug) {
        LOG.warn("a stream of {} failed", translation.method().getName(), bug);
        end(Outcome.ofFailure(Status.INTERNAL.withDescription("the node failed to answer")));
      }
    }

    private void deliver(Outcome outcome) {
      inFlight = Optional.empty();
      if (!outcome.status().isOk()) {
        end(outcome);
      } else if (slot.isPresent() || admit()) {
        response.send(outcome);
        long pauseNanos =
            feed.advance(outcome.body())
                ? 0
                : IDLE_INTERVAL_NANOS - (System.nanoTime() - askedNanos);
        CompletableFuture.delayedExecutor(pauseNanos, TimeUnit.NANOSECONDS, inCall)
            .execute(() -> step(this::ask));
      }
    }

    /** Only after the first answer, so that a caller without rights takes no slot. */
    private boolean admit() {
      String login = translation.login();
      slot = slots.take(login.isEmpty() ? null : login);
      if (slot.isEmpty()) {
        end(
            Refusal.overloaded(
                "too many streams at once: a node takes "
                    + EVENT_STREAMS_MAX
                    + ", and "
                    + EVENT_STREAMS_PER_USER_MAX
                    + " of one user"));
        return false;
      }
      return true;
    }

    private void ask() {
      waitsForReader = !call.isReady();
      if (waitsForReader) {
        return;
      }
      askedNanos = System.nanoTime();
      ServerCall.Listener<InputStream> query =
          new EnvelopeCall(envelope.query(), call, translation, any -> {}, this::answered).start();
      inFlight = Optional.of(query);
      query.onMessage(nextQuery(MAY_WAIT_MILLIS));
      query.onHalfClose();
    }

    private synchronized void resume() {
      if (waitsForReader) {
        step(this::ask);
      }
    }

    synchronized void endIfOverdue() {
      if (inFlight.isPresent() && System.nanoTime() - askedNanos > QUERY_NANOS_MAX) {
        end(Refusal.unavailable("the next page has not come in time"));
      }
    }

    synchronized void end(Refusal refusal) {
      if (!isOver) {
        end(envelope.refuse(refusal, translation));
      }
    }

    /** The slot first, so that a caller who has the status finds it free. */
    private void end(Outcome failure) {
      release();
      response.end(failure);
    }

    private synchronized void release() {
      isOver = true;
      slot.ifPresent(Runnable::run);
      open.remove(this);
      inFlight.ifPresent(ServerCall.Listener::onCancel);
      inFlight = Optional.empty();
    }
  }
}
