package io.rialto.node.clock;

import java.util.OptionalLong;

/** A node's clocks. Tests and the simulation supply their own. Thread-safe. */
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

        @Override
        public OptionalLong uptimeMillis() {
          return Uptime.millis();
        }
      };

  /** The wall clock, since 1970. It may be set at any moment. */
  long millis();

  /** The monotonic clock. Only differences have a meaning. */
  long nanos();

  /**
   * A monotonic clock that also runs while the host is suspended, if there is one. It may read a
   * file.
   */
  default OptionalLong uptimeMillis() {
    return OptionalLong.empty();
  }
}
