package io.rialto.node.machine.chassis;

/** The part of a reply that is the machine's own. */
public interface Body {

  /** Of replies that have nothing to say but their outcome. */
  Body NONE = new None();

  /** See {@link #NONE}. */
  record None() implements Body {}

  /** How one machine's bodies are stored, {@link #NONE} among them. Stateless. */
  interface Form {
    void write(Body body, RowEncoder out);

    Body read(RowDecoder in);
  }
}
