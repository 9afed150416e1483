package io.rialto.client.sdk;

import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.ExecuteRequest;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The latest requests that ended as unknown. A caller settles one by sending it again, and that
 * call must stay within the retry window of the first. Thread-safe.
 */
final class UnknownRequests {

  private record Unknown(Command command, RetryWindow window) {}

  private final Map<String, Unknown> byId = new LinkedHashMap<>();

  /** Null unless the same command ended as unknown under the same id. */
  synchronized RetryWindow windowOf(ExecuteRequest request) {
    Unknown known = byId.get(request.getRequestId());
    return known != null && known.command().equals(asLogged(request)) ? known.window() : null;
  }

  /** The cluster takes a command with another fingerprint for the same one. */
  private static Command asLogged(ExecuteRequest request) {
    return request.getCommand().toBuilder().clearSchemaFingerprint().build();
  }

  /** Empty for an id that did not end as unknown. */
  synchronized Optional<Long> millisLeft(String requestId) {
    return Optional.ofNullable(byId.get(requestId)).map(known -> known.window().millisLeft());
  }

  /** A call without a request id is idempotent by itself, and may be sent again at any time. */
  synchronized void remember(ExecuteRequest request, RetryWindow window) {
    if (request.getRequestId().isEmpty()) {
      return;
    }
    byId.put(request.getRequestId(), new Unknown(asLogged(request), window));
    if (byId.size() > ClientLimits.UNKNOWN_REQUESTS_MAX) {
      byId.remove(byId.keySet().iterator().next());
    }
  }

  synchronized void forget(ExecuteRequest request) {
    if (windowOf(request) != null) {
      byId.remove(request.getRequestId());
    }
  }
}
