package io.rialto.node.machine.chassis;

import java.util.Arrays;
import java.util.HexFormat;

/** The jar of a custom state machine, as bytes. Immutable as long as nobody alters the array. */
public final class Code {
  private static final int DIGITS_SHOWN = 12;

  private final byte[] bytes;
  private final String digest;

  public Code(byte[] bytes) {
    this.bytes = bytes;
    this.digest = HexFormat.of().formatHex(HashChain.sha256().digest(bytes));
  }

  /** The start of a digest, for messages. */
  public static String abbreviated(String digest) {
    return digest.substring(0, Math.min(digest.length(), DIGITS_SHOWN));
  }

  public byte[] bytes() {
    return bytes;
  }

  /** SHA-256, in hex. */
  public String digest() {
    return digest;
  }

  /** At most so many bytes from an offset on. */
  public CodePart part(int offset, int bytesMax) {
    int end = offset + Math.min(bytesMax, bytes.length - offset);
    return new CodePart(
        digest, offset, Arrays.copyOfRange(bytes, offset, end), end == bytes.length);
  }

  @Override
  public String toString() {
    return abbreviated(digest);
  }
}
