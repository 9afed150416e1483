package io.rialto.node.ingress.batch;

import io.rialto.node.access.Identity;
import io.rialto.node.sequencer.Responder;
import io.rialto.node.sequencer.Waiting;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.Reply;
import java.util.List;
import java.util.function.Consumer;

/** The steps of the method Execute, so that a batch can take the later ones once for many calls. */
public interface CommandIntake {

  /** Returns the request's operation for the log, or null if {@code out} has got a refusal. */
  Waiting admit(Identity identity, ExecuteRequest request, Consumer<Reply> out);

  /** Hands operations to the sequencer, with the deadline of the current gRPC call. */
  void submit(List<Waiting> admitted);

  /** As {@link Responder#flushLater}: only for the reply to a submitted operation. */
  void flushLater(Responder.Outbox outbox);
}
