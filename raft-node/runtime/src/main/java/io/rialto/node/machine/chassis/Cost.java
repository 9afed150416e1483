package io.rialto.node.machine.chassis;

/**
 * What commands have cost their log entry; the same on every replica.
 *
 * @param bytes of heap that they take until the entry is stored
 * @param rowAccesses a measure of their work
 */
public record Cost(long bytes, long rowAccesses) {
  public static final Cost NONE = new Cost(0, 0);

  Cost minus(Cost earlier) {
    return equals(earlier)
        ? NONE
        : new Cost(bytes - earlier.bytes, rowAccesses - earlier.rowAccesses);
  }
}
