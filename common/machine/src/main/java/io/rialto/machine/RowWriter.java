package io.rialto.machine;

import com.google.protobuf.Message;

/** Rows that may be changed; what is read includes the changes. */
public interface RowWriter extends RowReader {

  /**
   * Writes a row.
   *
   * @throws IllegalArgumentException if key or row are too large (docs/reference/limits.md)
   */
  void put(String key, Message row);

  /** Takes a row away, if it is there. */
  void delete(String key);
}
