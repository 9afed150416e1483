package io.rialto.node.main;

import io.rialto.machine.plugin.Contract;
import io.rialto.machine.plugin.MachineJar;
import io.rialto.node.machine.chassis.Code;
import io.rialto.node.machine.chassis.MachineMark;
import io.rialto.node.offline.EntryText;
import io.rialto.node.offline.History;
import io.rialto.node.plugged.Plugged;
import io.rialto.node.statemachine.HostedMachine;
import io.rialto.proto.calls.CallsProto;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
   * @param named what {@code --machine} says; null for the jar that the replica holds, if it does
   * @throws IOException if that is another state machine
   */
  public static ReplicaMachine of(History history, Path work, String named) throws IOException {
    MachineMark mark = history.machine(work);
    Optional<MachineJar> jar = Optional.ofNullable(named).map(MachineJar::load);
    Optional<Code> stored =
        jar.isPresent() || mark.equals(MachineMark.BUILT_IN)
            ? Optional.empty()
            : history.storedJar(work);
    if (stored.isPresent()) {
      Path file = Files.createTempFile(work, "stored-", ".jar");
      jar = Optional.of(MachineJar.load(Files.write(file, stored.get().bytes()).toString()));
    }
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
  public HostedMachine blueprint() throws IOException {
    if (!hasCode()) {
      throw new IOException(
          "replaying the log takes the state machine " + mark + ": name its jar with --machine");
    }
    return isTrading() ? new MachineOption().blueprint() : new Plugged(jar.get().service());
  }

  public EntryText text() {
    return new EntryText(
        isTrading()
            ? Optional.of(
                Contract.of(
                    mark.name(), CallsProto.getDescriptor().findServiceByName("TradingCalls")))
            : jar.map(MachineJar::contract));
  }
}
