package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import java.security.MessageDigest;

/**
 * A command in 16 bytes of its SHA-256: enough to tell whether a sequence or request id comes again
 * with the same command, and small however long the command's texts are.
 */
public record CommandDigest(long high, long low) {

  /** Makes digests, one after the other in the same memory. */
  public static final class Maker {
    private final MessageDigest sha256 = HashChain.sha256();
    private final RowEncoder text = new RowEncoder();

    CommandDigest of(MachineCommand command) {
      command.writeTo(text.clear());
      text.addTo(sha256);
      RowDecoder digest = new RowDecoder(sha256.digest());
      return new CommandDigest(digest.fixed8(), digest.fixed8());
    }
  }
}
