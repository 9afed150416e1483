package io.rialto.node.cluster.peers;

import com.google.common.collect.Interner;
import com.google.common.collect.Interners;
import com.google.protobuf.ByteString;
import io.grpc.stub.ServerCallStreamObserver;
import io.rialto.node.sequencer.SequencerLimits;
import io.rialto.proto.cluster.JarBytes;

/** Sends a jar in parts, no faster than they are read. */
final class JarParts {
  /** All members fetch the same jar at about the same time, and share one copy. */
  private static final Interner<ByteString> JARS = Interners.newWeakInterner();

  private JarParts() {}

  /** To be called before the service method returns. */
  static void send(ByteString jar, ServerCallStreamObserver<JarBytes> call) {
    ByteString shared = JARS.intern(jar);
    int[] sent = {0};
    call.setOnCancelHandler(() -> sent[0] = shared.size());
    call.setOnReadyHandler(
        () -> {
          while (sent[0] < shared.size() && call.isReady()) {
            int from = sent[0];
            sent[0] = Math.min(shared.size(), from + SequencerLimits.ENTRY_BYTES_MAX);
            call.onNext(JarBytes.newBuilder().setContent(shared.substring(from, sent[0])).build());
            if (sent[0] == shared.size()) {
              call.onCompleted();
            }
          }
        });
  }
}
