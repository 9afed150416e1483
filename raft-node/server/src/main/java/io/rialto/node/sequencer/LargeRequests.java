package io.rialto.node.sequencer;

import io.rialto.proto.shape.ShapeLimits;
import io.rialto.proto.trading.MachineCall;
import java.util.HashMap;
import java.util.Map;

/**
 * Bounds the bytes of the requests above {@link ShapeLimits#CALL_BYTES_MAX} that a node holds, in
 * all and for each caller. Smaller ones are bounded by their number. Thread-safe.
 */
public final class LargeRequests {
  // Guarded by this.
  private final Map<String, Long> bytesByCaller = new HashMap<>();
  private long bytes;

  /** Counts a request until it is removed, in any case. False if it is to be refused. */
  public boolean add(String caller, MachineCall call) {
    return count(caller, call.getBody().size());
  }

  public void remove(String caller, MachineCall call) {
    count(caller, -call.getBody().size());
  }

  private boolean count(String caller, long more) {
    if (Math.abs(more) <= ShapeLimits.CALL_BYTES_MAX) {
      return true;
    }
    synchronized (this) {
      bytes += more;
      bytesByCaller.merge(caller, more, (had, added) -> had + added == 0 ? null : had + added);
      return bytes <= SequencerLimits.LARGE_REQUESTS_BYTES_MAX
          && bytesByCaller.getOrDefault(caller, 0L)
              <= SequencerLimits.USER_LARGE_REQUESTS_BYTES_MAX;
    }
  }
}
