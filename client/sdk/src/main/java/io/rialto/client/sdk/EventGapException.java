package io.rialto.client.sdk;

import java.io.IOException;

/**
 * Events after the requested cursor are unavailable, so state built from the feed is incomplete.
 */
public final class EventGapException extends IOException {
  private static final long serialVersionUID = 1L;

  private final String reason;
  private final String cursor;

  EventGapException(String message, String reason, String cursor) {
    super(message);
    this.reason = reason;
    this.cursor = cursor;
  }

  /** {@code EVENTS_HIDDEN}, {@code EVENTS_LOST} or {@code EVENTS_UNDONE}. */
  public String reason() {
    return reason;
  }

  /** Where the feed resumes after the gap. */
  public String cursor() {
    return cursor;
  }
}
