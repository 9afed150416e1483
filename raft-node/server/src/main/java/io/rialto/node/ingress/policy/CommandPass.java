package io.rialto.node.ingress.policy;

import io.grpc.ServerCall;
import io.rialto.node.access.Identity;
import io.rialto.node.ingress.call.CallSlots;
import io.rialto.node.ingress.call.LargeReplies;
import io.rialto.node.ingress.call.Refusals;
import io.rialto.proto.trading.Reply;
import java.util.Optional;

/**
 * One caller's right to call Execute within one batch, and the limits that each call still has to
 * meet. {@link CommandGate} then decides on each command. Thread-safe.
 */
public final class CommandPass {
  private final Identity identity;
  private final String caller;
  private final CallSlots slots;
  private final ServerCall<?, ?> batch;
  private final Refusals refusals;
  private final boolean hasRoom;

  CommandPass(
      Identity identity,
      String caller,
      CallSlots slots,
      ServerCall<?, ?> batch,
      Refusals refusals) {
    this.identity = identity;
    this.caller = caller;
    this.slots = slots;
    this.batch = batch;
    this.refusals = refusals;
    hasRoom = caller == null && slots.isUnderAQuarterFull();
  }

  public Identity identity() {
    return identity;
  }

  /** As {@code has_room} in batch.proto. */
  public boolean hasRoom() {
    return hasRoom;
  }

  /** As {@link CallSlots#take}. */
  public Optional<Runnable> takeSlot() {
    return slots.take(caller);
  }

  /** Returns the reply, or the refusal that {@link LargeReplies} puts in its place. */
  public Reply bounded(Reply reply) {
    return LargeReplies.bounded(reply, batch, refusals);
  }
}
