package io.rialto.proto.shape;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.rialto.proto.trading.MachineCall;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Makes and checks what carries a request of a machine's own contract (trading.proto, {@code
 * MachineCall}). Any thread.
 */
public final class MachineCalls {
  private static final String ALGORITHM = "Ed25519";
  private static final int SIGNATURE_BYTES = 64;
  private static final Pattern TYPE =
      Pattern.compile("[\\w.]{1," + ShapeLimits.CALL_TYPE_LENGTH_MAX + "}");

  private MachineCalls() {}

  /** Of a command or a query. */
  public static MachineCall of(Message request) {
    return MachineCall.newBuilder()
        .setType(request.getDescriptorForType().getFullName())
        .setBody(request.toByteString())
        .build();
  }

  /**
   * Of a fact from outside.
   *
   * @param atMillis since 1970; later than that of the last fact of this type
   * @throws IllegalArgumentException if the key is none of Ed25519
   */
  public static MachineCall signed(Message fact, long atMillis, PrivateKey key) {
    MachineCall call = of(fact).toBuilder().setSignedAtMillis(atMillis).build();
    try {
      Signature signature = Signature.getInstance(ALGORITHM);
      signature.initSign(key);
      signature.update(signedBytes(call));
      return call.toBuilder().setSignature(ByteString.copyFrom(signature.sign())).build();
    } catch (GeneralSecurityException e) {
      throw new IllegalArgumentException("this key cannot sign: " + e.getMessage(), e);
    }
  }

  /** Whether the call is what the owner of this key has signed. */
  public static boolean isSignedBy(MachineCall call, PublicKey key) {
    try {
      Signature signature = Signature.getInstance(ALGORITHM);
      signature.initVerify(key);
      signature.update(signedBytes(call));
      return signature.verify(call.getSignature().toByteArray());
    } catch (GeneralSecurityException malformed) {
      return false;
    }
  }

  private static byte[] signedBytes(MachineCall call) {
    return ByteString.copyFromUtf8(
            "rialto-fact-v1\n" + call.getType() + "\n" + call.getSignedAtMillis() + "\n")
        .concat(call.getBody())
        .toByteArray();
  }

  /** What is wrong with a call for any machine, in words for the sender; empty if nothing. */
  public static Optional<String> check(MachineCall call) {
    return check(call, ShapeLimits.CALL_BYTES_MAX);
  }

  /** The same for a state machine whose requests may have so many bytes. */
  public static Optional<String> check(MachineCall call, int bytesMax) {
    if (!TYPE.matcher(call.getType()).matches()) {
      return Optional.of("type " + Shown.of(call.getType()) + " is no name of a message");
    }
    if (call.getBody().size() > bytesMax) {
      return checkSize(call, bytesMax);
    }
    boolean isWhole =
        call.getSignature().isEmpty()
            ? call.getSignedAtMillis() == 0
            : call.getSignature().size() == SIGNATURE_BYTES && call.getSignedAtMillis() > 0;
    if (!isWhole) {
      return Optional.of(
          "a signed input needs a time and a signature of " + SIGNATURE_BYTES + " bytes");
    }
    return call.getUnknownFields().getSerializedSize() == 0
        ? Optional.empty()
        : Optional.of("the call has fields that are not known");
  }

  /** The same for its size alone. */
  public static Optional<String> checkSize(MachineCall call, int bytesMax) {
    return call.getBody().size() > bytesMax
        ? Optional.of(
            "a request of " + call.getBody().size() + " bytes is over the limit of " + bytesMax)
        : Optional.empty();
  }
}
