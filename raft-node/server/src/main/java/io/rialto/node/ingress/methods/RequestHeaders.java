package io.rialto.node.ingress.methods;

import com.google.protobuf.ByteString;
import io.grpc.Metadata;
import io.rialto.node.ingress.auth.Authentication;
import io.rialto.proto.shape.AdministrativeChanges;
import io.rialto.proto.shape.RequestIds;
import io.rialto.proto.trading.Consistency;
import java.util.Iterator;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What a caller says in headers, because the method's request has no field for it. A malformed or
 * repeated header throws {@link IllegalArgumentException} with words for the caller.
 */
record RequestHeaders(Metadata all) {
  static final Metadata.Key<String> USER = key("rialto-user");
  static final Metadata.Key<String> IDEMPOTENCY_KEY = key("idempotency-key");

  private static final Metadata.Key<String> CONSISTENCY = key("rialto-consistency");
  private static final Metadata.Key<String> MIN_LOG_INDEX = key("rialto-min-log-index");
  private static final Metadata.Key<String> WAIT_MILLIS = key("rialto-wait-millis");
  private static final Metadata.Key<String> SIGNED_AT_MILLIS = key("rialto-signed-at-millis");
  private static final Metadata.Key<byte[]> SIGNATURE =
      Metadata.Key.of("rialto-signature-bin", Metadata.BINARY_BYTE_MARSHALLER);

  /** gRPC's clients add it when their retry policy repeats a call. */
  private static final Metadata.Key<String> PREVIOUS_ATTEMPTS = key("grpc-previous-rpc-attempts");

  private static final Pattern NUMBER = Pattern.compile("[0-9]{1,18}");

  static Metadata.Key<String> key(String name) {
    return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
  }

  /** The only header that the envelope's call gets. */
  Metadata credentials() {
    Metadata credentials = new Metadata();
    String token = all.get(Authentication.AUTHORIZATION);
    if (token != null) {
      credentials.put(Authentication.AUTHORIZATION, token);
    }
    return credentials;
  }

  Optional<String> namedUser() {
    return only(USER);
  }

  Optional<String> idempotencyKey() {
    Optional<String> key = only(IDEMPOTENCY_KEY);
    if (key.isPresent() && !RequestIds.isKey(key.get())) {
      throw malformed(IDEMPOTENCY_KEY, "must be 1 to 255 ASCII characters, such as a UUID");
    }
    return key;
  }

  long sentMillis() {
    return number(AdministrativeChanges.SENT_MILLIS);
  }

  long signedAtMillis() {
    return number(SIGNED_AT_MILLIS);
  }

  ByteString signature() {
    return only(SIGNATURE).map(ByteString::copyFrom).orElse(ByteString.EMPTY);
  }

  /** A stale read that names a log index is what the envelope calls SESSION. */
  Consistency consistency() {
    return switch (only(CONSISTENCY).orElse("strict")) {
      case "strict" -> Consistency.STRICT;
      case "stale" -> minLogIndex() == 0 ? Consistency.STALE : Consistency.SESSION;
      default -> throw malformed(CONSISTENCY, "must be strict or stale");
    };
  }

  long minLogIndex() {
    return number(MIN_LOG_INDEX);
  }

  int waitMillis() {
    return Math.clamp(number(WAIT_MILLIS), 0, Integer.MAX_VALUE);
  }

  boolean isRetry() {
    return all.containsKey(PREVIOUS_ATTEMPTS);
  }

  private long number(Metadata.Key<String> name) {
    String text = only(name).orElse("0");
    if (!NUMBER.matcher(text).matches()) {
      throw malformed(name, "must be a whole number of at most 18 digits");
    }
    return Long.parseLong(text);
  }

  private <T> Optional<T> only(Metadata.Key<T> name) {
    Iterable<T> values = all.getAll(name);
    if (values == null) {
      return Optional.empty();
    }
    Iterator<T> each = values.iterator();
    T first = each.next();
    if (each.hasNext()) {
      throw malformed(name, "is repeated");
    }
    return Optional.of(first);
  }

  private static IllegalArgumentException malformed(Metadata.Key<?> name, String fault) {
    return new IllegalArgumentException("the header " + name.name() + " " + fault);
  }
}
