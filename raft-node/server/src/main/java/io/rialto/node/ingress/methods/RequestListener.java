package io.rialto.node.ingress.methods;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.ServerCall;
import io.grpc.StatusRuntimeException;
import io.rialto.proto.shape.ShapeLimits;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Hands a call's only request to the envelope's call. That one has begun already, so a request is
 * not read before its caller is authenticated and has a slot.
 */
final class RequestListener extends ServerCall.Listener<InputStream> {
  /** The state machine may have a lower limit. */
  private static final int BYTES_MAX = ShapeLimits.LARGE_CALL_BYTES_MAX;

  private final ServerCall.Listener<InputStream> envelope;
  private final Function<ByteString, InputStream> wrap;
  private final Consumer<String> refuse;
  private boolean hasRequest;
  private boolean isOver;

  /**
   * @param wrap throws {@link IllegalArgumentException} for a malformed call
   * @param refuse ends the call as invalid, with these words
   */
  RequestListener(
      ServerCall.Listener<InputStream> envelope,
      Function<ByteString, InputStream> wrap,
      Consumer<String> refuse) {
    this.envelope = envelope;
    this.wrap = wrap;
    this.refuse = refuse;
  }

  @Override
  public void onMessage(InputStream message) {
    if (isOver) {
      return;
    }
    InputStream wrapped;
    try {
      wrapped = wrap.apply(read(message));
    } catch (IllegalArgumentException malformed) {
      refuse(malformed.getMessage());
      return;
    }
    hasRequest = true;
    envelope.onMessage(wrapped);
  }

  /** Not beyond the limit: a few compressed bytes may become many. */
  private ByteString read(InputStream message) {
    if (hasRequest) {
      throw new IllegalArgumentException("a call has only one request");
    }
    try {
      byte[] bytes = message.readNBytes(BYTES_MAX + 1);
      if (bytes.length > BYTES_MAX) {
        throw new IllegalArgumentException(
            "the request is over the limit of " + BYTES_MAX + " bytes");
      }
      return UnsafeByteOperations.unsafeWrap(bytes);
    } catch (IOException | StatusRuntimeException unreadable) {
      throw new IllegalArgumentException(
          "the message cannot be read: " + unreadable.getMessage(), unreadable);
    }
  }

  @Override
  public void onHalfClose() {
    if (isOver) {
      return;
    }
    if (hasRequest) {
      envelope.onHalfClose();
    } else {
      refuse("the request is missing");
    }
  }

  private void refuse(String fault) {
    refuse.accept(fault);
    onCancel();
  }

  @Override
  public void onCancel() {
    if (!isOver) {
      isOver = true;
      envelope.onCancel();
    }
  }

  @Override
  public void onComplete() {
    if (!isOver) {
      isOver = true;
      envelope.onComplete();
    }
  }
}
