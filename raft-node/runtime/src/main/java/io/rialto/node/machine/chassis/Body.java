package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;

/** The part of a reply that is the machine's own. */
public interface Body {

  /** Of replies that have nothing to say but their outcome. */
  Body NONE = new None();

  /** See {@link #NONE}. */
  record None() implements Body {}

  /** Shows one user's data, so only those who may read that user get it. */
  interface OfUser extends Body {
    String user();
  }

  /** How one machine's bodies are stored, {@link #NONE} among them. Stateless. */
  interface Form {
    void write(Body body, RowEncoder out);

    Body read(RowDecoder in);

    /** Writes what bodies have had since storage format 6, at the end of the row; or nothing. */
    default void writeTail(Body body, RowEncoder out) {}

    /** The body with what {@link #writeTail} wrote. */
    default Body readTail(Body body, RowDecoder in) {
      return body;
    }
  }
}
