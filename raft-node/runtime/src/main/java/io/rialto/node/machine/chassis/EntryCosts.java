package io.rialto.node.machine.chassis;

import java.util.List;

/**
 * What the operations of an applied entry have cost, for the leader to size the next one.
 *
 * @param each in the entry's order; {@link Cost#NONE} unless it is a custom command that was run
 * @param fitting how many operations came before the entry was full; no later command was run
 */
public record EntryCosts(List<Cost> each, int fitting) {
  public static final EntryCosts NONE = new EntryCosts(List.of(), 0);
}
