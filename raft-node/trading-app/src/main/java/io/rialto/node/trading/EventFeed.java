package io.rialto.node.trading;

import com.google.protobuf.ByteString;
import io.rialto.machine.Messages;
import io.rialto.node.application.DeclaredService;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.proto.calls.EventPage;
import io.rialto.proto.calls.FollowEventsRequest;
import io.rialto.proto.calls.ListEventsRequest;
import io.rialto.proto.shape.MachineCalls;
import io.rialto.proto.trading.MachineCall;

/** One call of FollowEvents: long polls of ListEvents, each from the last one's cursor. */
final class EventFeed implements DeclaredService.Feed {
  private final ListEventsRequest.Builder position = ListEventsRequest.newBuilder();

  /** Throws {@link IllegalArgumentException} if the request is malformed. */
  EventFeed(ByteString request) {
    FollowEventsRequest from = Messages.parse(FollowEventsRequest.parser(), request);
    if (!from.getUnknownFields().isEmpty()) {
      throw new IllegalArgumentException("the request has fields that FollowEvents does not know");
    }
    position.setUser(from.getUser()).setAfter(from.getAfter());
  }

  @Override
  public MachineCall nextQuery() {
    return MachineCalls.of(position.build());
  }

  @Override
  public boolean advance(ByteString reply) {
    EventPage page = Messages.parse(EventPage.parser(), reply);
    position
        .setAfter(page.getCursor())
        .setWaitMillis(page.getMore() ? 0 : MachineLimits.EVENT_WAIT_MILLIS_MAX);
    return page.getMore() || page.getEventsCount() > 0;
  }
}
