package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;

/**
 * Which machine rows belong to.
 *
 * @param version of that machine's own rows, from 1; 0 while its first jar is arriving
 */
public record MachineMark(String name, int version) {

  /** Of rows and logs that name none. */
  public static final MachineMark BUILT_IN = new MachineMark("trading", 1);

  /** That of the rows. */
  public static MachineMark in(StateReader reader) {
    byte[] row = reader.get(Table.META, Keys.MACHINE);
    if (row == null) {
      return BUILT_IN;
    }
    RowDecoder decoder = new RowDecoder(row);
    return new MachineMark(decoder.text(), (int) decoder.number());
  }

  byte[] encode() {
    return new RowEncoder().text(name).number(version).toBytes();
  }

  /**
   * Throws unless a machine of this mark can work on rows of that one.
   *
   * @param holdCode whether the rows bring their own code, so that any version will do
   */
  void requireFitFor(MachineMark rows, boolean holdCode) {
    if (!name.equals(rows.name) || (!holdCode && version < rows.version)) {
      throw new OtherMachineException(rows, this);
    }
  }

  @Override
  public String toString() {
    return name + ", version " + version;
  }
}
