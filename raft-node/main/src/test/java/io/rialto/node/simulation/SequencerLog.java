package io.rialto.node.simulation;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.rialto.node.ingress.policy.HeapGate;
import io.rialto.node.sequencer.Sequencer;
import io.rialto.node.sequencer.Stamps;
import java.util.List;
import org.slf4j.LoggerFactory;

/** Mutes the log of the sequencer and its gate: every simulated election and overload is in it. */
final class SequencerLog {
  private SequencerLog() {}

  static void mute() {
    setLevel(Level.OFF);
  }

  static void unmute() {
    setLevel(Level.INFO);
  }

  private static void setLevel(Level level) {
    for (Class<?> source : List.of(Sequencer.class, Stamps.class, HeapGate.class)) {
      ((Logger) LoggerFactory.getLogger(source)).setLevel(level);
    }
  }
}
