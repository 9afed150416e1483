package io.rialto.node.simulation;

import io.rialto.node.sequencer.Sequencer;
import io.rialto.node.sequencer.Stamps;
import java.lang.reflect.Field;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LocationAwareLogger;

/**
 * Mutes the sequencer's log, which would tell of every simulated election. The simple logger reads
 * its configuration once, perhaps for an earlier test in this JVM, so its level is set directly.
 */
final class SequencerLog {
  private SequencerLog() {}

  static void mute() {
    setLevel(Integer.MAX_VALUE);
  }

  static void unmute() {
    setLevel(LocationAwareLogger.INFO_INT);
  }

  private static void setLevel(int level) {
    for (Class<?> source : List.of(Sequencer.class, Stamps.class)) {
      Logger logger = LoggerFactory.getLogger(source);
      try {
        Field field = logger.getClass().getDeclaredField("currentLogLevel");
        field.setAccessible(true);
        field.setInt(logger, level);
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException("not the simple logger: " + logger.getClass(), e);
      }
    }
  }
}
