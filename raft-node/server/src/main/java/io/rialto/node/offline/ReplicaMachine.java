package io.rialto.node.offline;

import io.rialto.machine.plugin.MachineJar;
import io.rialto.node.machine.chassis.Blueprint;
import io.rialto.node.machine.chassis.MachineMark;
import io.rialto.node.plugged.MachineOption;
import io.rialto.node.plugged.Plugged;
import java.io.IOException;
import java.util.Optional;

/**
 * The state machine of a replica, and its code if that is at hand.
 *
 * @param jar empty for trading, and if nobody has named the jar of a custom state machine
 */
public record ReplicaMachine(MachineMark mark, Optional<MachineJar> jar) {

  /**
   * Finds the code.
   *
   * @param named what {@code --machine} says, or null
   * @throws IOException if that is another state machine
   */
  public static ReplicaMachine of(MachineMark mark, String named) throws IOException {
    Optional<MachineJar> jar = Optional.ofNullable(named).map(MachineJar::load);
    if (jar.isPresent() && !jar.get().contract().name().equals(mark.name())) {
      throw new IOException(
          "the data is of the state machine "
              + mark.name()
              + ", and "
              + named
              + " holds "
              + jar.get().contract().name());
    }
    return new ReplicaMachine(mark, jar);
  }

  public boolean isTrading() {
    return mark.name().equals(MachineMark.BUILT_IN.name());
  }

  /** Whether entries can be applied. */
  public boolean hasCode() {
    return isTrading() || jar.isPresent();
  }

  /** Throws unless {@link #hasCode}. */
  public Blueprint blueprint() throws IOException {
    if (!hasCode()) {
      throw new IOException(
          "replaying the log takes the state machine " + mark + ": name its jar with --machine");
    }
    return isTrading() ? new MachineOption().blueprint() : new Plugged(jar.get().service());
  }

  public EntryText text() {
    return new EntryText(jar.map(MachineJar::contract));
  }
}
