package io.rialto.node.cluster.peers;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.sequencer.SequencerLimits;
import io.rialto.proto.cluster.JarBytes;
import io.rialto.proto.cluster.JarTakeover;
import io.rialto.proto.cluster.PeersGrpc;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class JarPartsTest {
  @Test
  void aJarOfSeveralPartsArrivesWhole() throws IOException {
    byte[] jar = new byte[3 * SequencerLimits.ENTRY_BYTES_MAX + 1];
    new Random(1).nextBytes(jar);
    Server server =
        NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
            .addService(
                new PeersGrpc.PeersImplBase() {
                  @Override
                  public void fetchTakeover(JarTakeover request, StreamObserver<JarBytes> out) {
                    JarParts.send(
                        ByteString.copyFrom(jar), (ServerCallStreamObserver<JarBytes>) out);
                  }
                })
            .build()
            .start();
    ManagedChannel channel =
        NettyChannelBuilder.forAddress("127.0.0.1", server.getPort()).usePlaintext().build();
    try {
      List<ByteString> parts = new ArrayList<>();
      PeersGrpc.newBlockingStub(channel)
          .withDeadlineAfter(TestNode.PATIENCE)
          .fetchTakeover(JarTakeover.getDefaultInstance())
          .forEachRemaining(part -> parts.add(part.getContent()));

      assertThat(ByteString.copyFrom(parts)).isEqualTo(ByteString.copyFrom(jar));
    } finally {
      channel.shutdownNow();
      server.shutdownNow();
    }
  }
}
