package io.rialto.client.console.api;

import io.rialto.client.console.ops.ConsoleLimits;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.eclipse.jetty.server.Request;

/**
 * Bounds the orders, transfers and events in a gateway's memory. Nobody waits for it or is refused:
 * when it is used up, pages are short. Thread-safe.
 */
final class PageBudget {
  private final Semaphore items;

  PageBudget(int itemsMax) {
    items = new Semaphore(itemsMax);
  }

  /** How many items a page may have. Pass the result to {@link #release} once. */
  int acquire(int wanted) {
    return isShort(wanted) || items.tryAcquire(wanted)
        ? wanted
        : ConsoleLimits.API_SHORT_PAGE_ITEMS;
  }

  /** The size of a request's page, which counts against the budget until the client has read it. */
  int limit(ApiRequest request, Map<String, String> given) {
    long wanted = ApiRequest.number("limit", given.getOrDefault("limit", "100"));
    int acquired = acquire((int) Math.min(wanted, ConsoleLimits.API_PAGE_ITEMS_MAX));
    Request.addCompletionListener(request.http(), failure -> release(acquired));
    return acquired;
  }

  void release(int acquired) {
    items.release(isShort(acquired) ? 0 : acquired);
  }

  /** The route policy alone bounds such pages. */
  static boolean isShort(int size) {
    return size <= ConsoleLimits.API_SHORT_PAGE_ITEMS;
  }
}
