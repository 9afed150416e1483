package io.rialto.node.raft.ratis;

import io.rialto.node.raft.ratis.filter.AddresseeCheck;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.UnaryOperator;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LogAppenderBase;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogCache;
import org.apache.ratis.thirdparty.io.grpc.ClientInterceptor;
import org.apache.ratis.thirdparty.io.grpc.stub.AbstractStub;
import org.apache.ratis.util.AwaitForSignal;
import org.apache.ratis.util.DataQueue;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.PeerProxyMap;
import org.apache.ratis.util.TimeoutExecutor;
import org.apache.ratis.util.function.CheckedFunction;

/**
 * The fields and methods of Ratis 3.3.1 that its interfaces do not offer. With a version that lacks
 * one, no node starts, so every test of a cluster tells. Any thread.
 */
final class RatisInternals {
  private static final Method CATCH_UP = method("FollowerInfoImpl", "catchUp");
  private static final Method ROLE = method("RaftServerImpl", "getRole");
  private static final Method BECOME = method("RoleInfo", "transitionRole", RaftPeerRole.class);
  private static final Method PAUSE = method("RoleInfo", "setLeaderElectionPause", boolean.class);

  private static final Method START_TIMER =
      method("RoleInfo", "startFollowerState", type("RaftServerImpl"), Object.class);
  private static final Field LIFE_CYCLE = field("RaftServerImpl", "lifeCycle");

  private static final Field SERVER_LIFE_CYCLE = field("RaftServerProxy", "lifeCycle");
  private static final Field SERVER_EXECUTOR = field("RaftServerImpl", "serverExecutor");
  private static final Method STATE = method("RaftServerImpl", "getState");
  private static final Method UPDATER = method("ServerState", "getStateMachineUpdater");
  private static final Field APPLY_SIGNAL = field("StateMachineUpdater", "awaitForSignal");
  private static final Field LOG_LOCK = field(RaftLogBase.class, "lock");
  private static final Field TIMEOUTS = field(GrpcLogAppender.class, "scheduler");
  private static final Method LAST_ENTRY = method("ServerState", "getLastEntry");

  private static final Class<?> CONNECTION =
      load("org.apache.ratis.grpc.server.GrpcServerProtocolClient");
  private static final Field STUB = field(CONNECTION, "asyncStub");
  private static final Field HEARTBEAT_STUB = field(CONNECTION, "hbAsyncStub");
  private static final Field VOTE_STUB = field(CONNECTION, "blockingStub");
  private static final Field CONNECT = field(PeerProxyMap.class, "createProxy");

  private static final Field PEERS = field(PeerProxyMap.class, "peers");
  private static final Field PEERS_LOCK = field(PeerProxyMap.class, "resetLock");
  private static final Field PEER =
      field(load("org.apache.ratis.util.PeerProxyMap$PeerAndProxy"), "peer");

  private static final Field BUFFER = field(LogAppenderBase.class, "buffer");
  private static final Method PURGE = method(SegmentedRaftLog.class, "purgeImpl", long.class);
  private static final Field SEGMENTS = field(SegmentedRaftLog.class, "cache");
  private static final Field OPEN_SEGMENT = field(SegmentedRaftLogCache.class, "openSegment");
  private static final Field SEGMENT_START = field(OPEN_SEGMENT.getType(), "startIndex");
  private static final Field SEGMENT_BYTES = field(OPEN_SEGMENT.getType(), "totalFileSize");

  private RatisInternals() {}

  static void replaceServerExecutor(
      RaftServer.Division server, UnaryOperator<ExecutorService> replacement) {
    set(SERVER_EXECUTOR, server, replacement.apply((ExecutorService) get(SERVER_EXECUTOR, server)));
  }

  /** The apply thread notices the new one when its current wait times out. */
  static void replaceApplySignal(RaftServer.Division server, AwaitForSignal signal) {
    set(APPLY_SIGNAL, call(UPDATER, call(STATE, server)), signal);
  }

  static LifeCycle lifeCycle(RaftServer server) {
    return (LifeCycle) get(SERVER_LIFE_CYCLE, server);
  }

  static ReentrantReadWriteLock logLock(RaftLog log) {
    return (ReentrantReadWriteLock) get(LOG_LOCK, log);
  }

  /**
   * Deletes the closed segments that end at or before an index, including those kept for followers.
   */
  static CompletableFuture<?> purge(RaftLog log, long index) {
    return (CompletableFuture<?>) call(PURGE, log, index);
  }

  /**
   * Makes the open segment count as full. The caller holds the log's write lock.
   *
   * @return its first index; empty if no open segment has an entry
   */
  static OptionalLong fillOpenSegment(RaftLog log) {
    Object segment = get(OPEN_SEGMENT, get(SEGMENTS, log));
    if (segment == null || (long) get(SEGMENT_START, segment) >= log.getNextIndex()) {
      return OptionalLong.empty();
    }
    set(SEGMENT_BYTES, segment, (long) Integer.MAX_VALUE);
    return OptionalLong.of((long) get(SEGMENT_START, segment));
  }

  /** After a failed read: the next request must begin with an empty buffer. */
  static void dropBufferedEntries(GrpcLogAppender sender) {
    ((DataQueue<?>) get(BUFFER, sender)).clear();
  }

  static void replaceTimeouts(GrpcLogAppender sender, TimeoutExecutor timeouts) {
    set(TIMEOUTS, sender, timeouts);
  }

  /** Of log and snapshot, as a vote request would name it; null if there is none. */
  static TermIndex lastEntry(RaftServer.Division server) {
    return (TermIndex) call(LAST_ENTRY, call(STATE, server));
  }

  /** Gives each connection that is opened from now on the interceptors of its replies, and more. */
  @SuppressWarnings("unchecked")
  static void interceptCalls(PeerProxyMap<?> proxies, MoveGossip moves, ClientInterceptor... more) {
    var connect = (CheckedFunction<RaftPeer, Object, IOException>) get(CONNECT, proxies);
    CheckedFunction<RaftPeer, Object, IOException> intercepted =
        cached -> {
          RaftPeer peer = moves.locate(cached);
          Object connection = connect.apply(peer);
          AddresseeCheck check = new AddresseeCheck(peer.getId());
          ClientInterceptor unmoved = moves.callsTo(peer);
          intercept(STUB, connection, check, unmoved, new InlineReplies());
          intercept(HEARTBEAT_STUB, connection, check, unmoved);
          intercept(VOTE_STUB, connection, check, unmoved);
          List.of(STUB, HEARTBEAT_STUB, VOTE_STUB)
              .forEach(stub -> intercept(stub, connection, more));
          return connection;
        };
    set(CONNECT, proxies, intercepted);
  }

  /** The first interceptor is the first to see a reply. */
  private static void intercept(Field stub, Object connection, ClientInterceptor... interceptors) {
    set(stub, connection, ((AbstractStub<?>) get(stub, connection)).withInterceptors(interceptors));
  }

  static List<RaftPeer> cachedPeers(PeerProxyMap<?> proxies) {
    Map<?, ?> peers = (Map<?, ?>) get(PEERS, proxies);
    synchronized (get(PEERS_LOCK, proxies)) {
      return peers.values().stream().map(entry -> (RaftPeer) get(PEER, entry)).toList();
    }
  }

  /** Closes the connection to a cached peer; the next one goes to the given address. */
  static void replacePeer(PeerProxyMap<?> proxies, RaftPeer peer) {
    synchronized (get(PEERS_LOCK, proxies)) {
      set(PEER, ((Map<?, ?>) get(PEERS, proxies)).get(peer.getId()), peer);
    }
    proxies.resetProxy(peer.getId());
  }

  /** Ends a leader's belief that it is still bringing a node up. */
  static void markBroughtUp(FollowerInfo follower) {
    call(CATCH_UP, follower);
  }

  /**
   * While paused it answers candidates, but asks for no votes. Also before the engine has heard of
   * a leader.
   */
  static void pauseElections(RaftServer.Division engine, boolean isPaused) {
    call(PAUSE, call(ROLE, engine), isPaused);
  }

  /**
   * Gives an engine that has the role of a listener that of a follower. The configuration stays as
   * it is.
   */
  static void follow(RaftServer.Division engine) {
    synchronized (engine) {
      if (engine.getInfo().isListener()) {
        call(BECOME, call(ROLE, engine), RaftPeerRole.FOLLOWER);
      }
    }
  }

  /** Has an engine that waits for a leader's first word take part in elections without one. */
  static void run(RaftServer.Division engine) {
    synchronized (engine) {
      try {
        if (((LifeCycle) LIFE_CYCLE.get(engine))
            .compareAndTransition(LifeCycle.State.STARTING, LifeCycle.State.RUNNING)) {
          call(START_TIMER, call(ROLE, engine), engine, "is a newcomer");
        }
      } catch (IllegalAccessException e) {
        throw new IllegalStateException("cannot access the life cycle state of Ratis", e);
      }
    }
  }

  private static Class<?> type(String name) {
    return load("org.apache.ratis.server.impl." + name);
  }

  private static Class<?> load(String name) {
    try {
      return Class.forName(name);
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException("this version of Ratis has no " + name, e);
    }
  }

  private static Field field(String owner, String name) {
    return field(type(owner), name);
  }

  private static Field field(Class<?> owner, String name) {
    try {
      Field field = owner.getDeclaredField(name);
      field.setAccessible(true);
      return field;
    } catch (NoSuchFieldException e) {
      throw new IllegalStateException("this version of Ratis has no " + owner + "." + name, e);
    }
  }

  private static Method method(String owner, String name, Class<?>... parameters) {
    return method(type(owner), name, parameters);
  }

  private static Method method(Class<?> owner, String name, Class<?>... parameters) {
    try {
      Method method = owner.getDeclaredMethod(name, parameters);
      method.setAccessible(true);
      return method;
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this version of Ratis has no " + owner + "." + name, e);
    }
  }

  private static Object get(Field field, Object target) {
    try {
      return field.get(target);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("Ratis hides " + field, e);
    }
  }

  private static void set(Field field, Object target, Object value) {
    try {
      field.set(target, value);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("Ratis hides " + field, e);
    }
  }

  private static Object call(Method method, Object target, Object... arguments) {
    try {
      return method.invoke(target, arguments);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot call the Ratis method " + method.getName(), e);
    }
  }
}
