package io.rialto.ratis;

import org.apache.ratis.protocol.SetConfigurationRequest;

/** A membership change that only the leader of one term may begin. It never leaves the process. */
public final class TermBoundChange extends SetConfigurationRequest {
  private final long term;

  public TermBoundChange(SetConfigurationRequest request, long term) {
    super(
        request.getClientId(),
        request.getServerId(),
        request.getRaftGroupId(),
        request.getCallId(),
        request.getArguments());
    this.term = term;
  }

  public long term() {
    return term;
  }
}
