package io.rialto.node.sequencer;

import java.util.function.Supplier;

/**
 * Keeps commands out of the log until the replicated setting that they need is in force. Called on
 * the sequencer's thread.
 */
public interface SettingGate extends EntryContributor {
  SettingGate OPEN = new SettingGate() {};

  /** Puts a change of the setting into the entry, if one is due. */
  @Override
  default void addTo(EntryBuilder entry) {}

  /**
   * Null if the applied state accepts the operation. Otherwise the sequencer asks for the refusal
   * after a barrier: without one, a deposed leader could reject the retry of a command that its
   * successor has applied after a change.
   */
  default Supplier<Refusal> refusalOf(Waiting operation) {
    return null;
  }
}
