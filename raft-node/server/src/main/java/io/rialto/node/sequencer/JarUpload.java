package io.rialto.node.sequencer;

import io.rialto.node.machine.chassis.Code;
import io.rialto.node.machine.chassis.CodePart;

/**
 * A jar on its way into the log, a part in each entry. Used by the sequencer's thread.
 *
 * <p>A jar above {@link SequencerLimits#ENTRY_BYTES_MAX} takes several entries. The first raises
 * the storage format, and {@code cluster upgrade} prints the index of the last. An interrupted
 * upgrade may therefore have raised the format without activating the jar.
 */
final class JarUpload {
  private final Code jar;
  private int offset;

  JarUpload(Code jar) {
    this.jar = jar;
  }

  CodePart next() {
    CodePart part = jar.part(offset, SequencerLimits.ENTRY_BYTES_MAX);
    offset += part.bytes().length;
    return part;
  }
}
