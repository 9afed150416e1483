package io.rialto.client.console.api;

import io.rialto.client.console.ops.ConsoleLimits;
import java.util.concurrent.Semaphore;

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

  void release(int acquired) {
    items.release(isShort(acquired) ? 0 : acquired);
  }

  /** The route policy alone bounds such pages. */
  static boolean isShort(int size) {
    return size <= ConsoleLimits.API_SHORT_PAGE_ITEMS;
  }
}
