package io.rialto.node.ops;

/** A node's two clocks. Tests and the simulation supply their own. Thread-safe. */
public interface NodeClock {

  NodeClock SYSTEM =
      new NodeClock() {
        @Override
        public long millis() {
          return System.currentTimeMillis();
        }

        @Override
        public long nanos() {
          return System.nanoTime();
        }
      };

  /** The wall clock, since 1970. It may be set at any moment. */
  long millis();

  /** The monotonic clock. Only differences have a meaning. */
  long nanos();
}
