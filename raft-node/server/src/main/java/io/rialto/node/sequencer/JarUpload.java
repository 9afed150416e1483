package io.rialto.node.sequencer;

import io.rialto.node.machine.chassis.Code;
import io.rialto.node.machine.chassis.CodePart;
import io.rialto.node.ops.Limits;

/** A jar on its way into the log, a part in each entry. Used by the sequencer's thread. */
final class JarUpload {
  private final Code jar;
  private int offset;

  JarUpload(Code jar) {
    this.jar = jar;
  }

  CodePart next() {
    CodePart part = jar.part(offset, Limits.ENTRY_BYTES_MAX);
    offset += part.bytes().length;
    return part;
  }
}
