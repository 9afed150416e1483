package io.rialto.node.plugged;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.rialto.machine.plugin.Contract;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Gives audited calls the field names of the jar in force. Earlier jars are not kept, so it leaves
 * alone the calls that one of them may have applied. Thread-safe.
 *
 * @param digest of the jar; empty before storage format 6
 * @param knownFromIndex that jar has applied every entry from this one on
 */
public record CallText(Contract contract, String digest, long knownFromIndex) {
  private static final MessageText TEXT = new MessageText(StandardCharsets.UTF_8);

  /**
   * A call by field name.
   *
   * @param reply empty if the call was rejected, or the bytes are not of the reply's type
   * @param isAssumed whether only the reader says that the names fit
   */
  public record Named(String method, String request, String reply, boolean isAssumed) {}

  /**
   * Empty if the names may be wrong, or the jar cannot read the call.
   *
   * @param assumedFromIndex from where on the reader vouches for the schema; 0 for nowhere
   */
  public Optional<Named> of(PluggedAudit.Executed executed, long assumedFromIndex) {
    boolean isAssumed = executed.logIndex() < knownFromIndex;
    if (isAssumed && (assumedFromIndex <= 0 || executed.logIndex() < assumedFromIndex)) {
      return Optional.empty();
    }
    var call = executed.command().call();
    Contract.Method method;
    try {
      method = contract.command(call.getType());
    } catch (IllegalArgumentException ofAnotherJar) {
      return Optional.empty();
    }
    var answer = executed.answer();
    String reply =
        answer.isRejected()
            ? ""
            : text(method.reply(), PluggedReply.replyOf(answer.outcome(), answer.body()))
                .orElse("");
    return text(method.request(), call.getBody())
        .map(request -> new Named(method.name(), request, reply, isAssumed));
  }

  private static Optional<String> text(Message type, ByteString bytes) {
    return TEXT.of(type.getDescriptorForType(), bytes);
  }
}
