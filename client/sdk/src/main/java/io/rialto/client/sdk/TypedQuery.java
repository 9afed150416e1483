package io.rialto.client.sdk;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;
import io.rialto.proto.shape.MachineCalls;
import io.rialto.proto.shape.SchemaFingerprint;
import io.rialto.proto.trading.MachineCall;
import java.util.Optional;

/**
 * An encoded query, with the schema that its caller uses. A node refuses it if the jar in force
 * would read the request, or write the reply, differently.
 */
public record TypedQuery(MachineCall call, ByteString schemaFingerprint) {

  /** The reply's schema is checked too if the request's own file declares the service. */
  public static TypedQuery of(Message request) {
    return new TypedQuery(
        MachineCalls.of(request), SchemaFingerprint.of(request.getDescriptorForType()));
  }

  /** For a caller who will decode the reply as this type. */
  public static TypedQuery of(Message request, Descriptor reply) {
    return new TypedQuery(
        MachineCalls.of(request),
        SchemaFingerprint.of(request.getDescriptorForType(), Optional.of(reply)));
  }
}
