package io.rialto.node.raft.ratis;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.util.LifeCycle;

/**
 * The switches of the engine (3.3.0) that listeners need and that its interfaces do not offer. With
 * an engine that lacks one, no node leads, so every test of a cluster tells. Any thread.
 */
final class RatisInternals {
  private static final Method CATCH_UP = method("FollowerInfoImpl", "catchUp");
  private static final Method ROLE = method("RaftServerImpl", "getRole");
  private static final Method BECOME = method("RoleInfo", "transitionRole", RaftPeerRole.class);
  private static final Method PAUSE = method("RoleInfo", "setLeaderElectionPause", boolean.class);

  private static final Method START_TIMER =
      method("RoleInfo", "startFollowerState", type("RaftServerImpl"), Object.class);
  private static final Field LIFE_CYCLE = field("RaftServerImpl", "lifeCycle");

  private RatisInternals() {}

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
        throw new IllegalStateException("the engine hides its life cycle", e);
      }
    }
  }

  private static Class<?> type(String name) {
    try {
      return Class.forName("org.apache.ratis.server.impl." + name);
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException("this engine has no " + name, e);
    }
  }

  private static Field field(String owner, String name) {
    try {
      Field field = type(owner).getDeclaredField(name);
      field.setAccessible(true);
      return field;
    } catch (NoSuchFieldException e) {
      throw new IllegalStateException("this engine has no " + owner + "." + name, e);
    }
  }

  private static Method method(String owner, String name, Class<?>... parameters) {
    try {
      Method method = type(owner).getDeclaredMethod(name, parameters);
      method.setAccessible(true);
      return method;
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this engine has no " + owner + "." + name, e);
    }
  }

  private static Object call(Method method, Object target, Object... arguments) {
    try {
      return method.invoke(target, arguments);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("the engine refuses " + method.getName(), e);
    }
  }
}
