package io.rialto.client.console.ops;

import java.util.LinkedHashMap;
import java.util.Map;

/** What is kept of visitors: the least recently used entries make room. Not thread-safe. */
public final class LruMap<V> extends LinkedHashMap<String, V> {
  private static final long serialVersionUID = 1L;

  private final int entriesMax;

  public LruMap() {
    this(ConsoleLimits.CALLERS_KEPT);
  }

  public LruMap(int entriesMax) {
    super(16, 0.75f, true);
    this.entriesMax = entriesMax;
  }

  @Override
  protected boolean removeEldestEntry(Map.Entry<String, V> eldest) {
    return size() > entriesMax;
  }
}
