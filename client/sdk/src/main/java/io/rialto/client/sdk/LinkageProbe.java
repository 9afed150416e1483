package io.rialto.client.sdk;

import io.grpc.Deadline;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.ChannelOption;
import io.netty.channel.DefaultEventLoopGroup;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.local.LocalAddress;
import io.netty.channel.local.LocalChannel;
import io.netty.channel.local.LocalServerChannel;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.StatusRequest;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Makes one call through gRPC and Netty, in memory and without TLS, to see whether their jars fit
 * together. Only a linkage error on the client's side counts: an application needs no server, and a
 * timeout says nothing about its class path.
 */
final class LinkageProbe {

  private static final int CALL_SECONDS_MAX = 10;
  private static final int CAUSES_MAX = 16;

  private LinkageProbe() {}

  /**
   * Returns how the call has ended, which is unimplemented if it has reached the server.
   *
   * @throws LinkageError that the client's calls would meet
   */
  // Netty 4.1 lacks the replacement of DefaultEventLoopGroup.
  @SuppressWarnings("deprecation")
  static Status run() {
    LocalAddress address = new LocalAddress("rialto-" + UUID.randomUUID());
    EventLoopGroup loop = new DefaultEventLoopGroup(1);
    Optional<Server> server = serve(address, loop);
    try {
      return unlessLinkageError(call(address, loop));
    } catch (RuntimeException e) {
      return unlessLinkageError(Status.fromThrowable(e));
    } finally {
      server.ifPresent(Server::shutdownNow);
      loop.shutdownGracefully(100, 2_000, TimeUnit.MILLISECONDS);
    }
  }

  private static Status unlessLinkageError(Status status) {
    for (Throwable cause :
        Stream.iterate(status.getCause(), Objects::nonNull, Throwable::getCause)
            .limit(CAUSES_MAX)
            .toList()) {
      if (cause instanceof LinkageError error) {
        throw error;
      }
    }
    return status;
  }

  /** It answers every call as unimplemented. Without it, the call gets as far as connecting. */
  private static Optional<Server> serve(LocalAddress address, EventLoopGroup loop) {
    try {
      return Optional.of(
          NettyServerBuilder.forAddress(address)
              .channelType(LocalServerChannel.class)
              .bossEventLoopGroup(loop)
              .workerEventLoopGroup(loop)
              .withChildOption(ChannelOption.SO_KEEPALIVE, null)
              .directExecutor()
              .build()
              .start());
    } catch (IOException | RuntimeException | LinkageError e) {
      return Optional.empty();
    }
  }

  private static Status call(LocalAddress address, EventLoopGroup loop) {
    ManagedChannel channel =
        NettyChannelBuilder.forAddress(address, InsecureChannelCredentials.create())
            .channelType(LocalChannel.class, LocalAddress.class)
            .eventLoopGroup(loop)
            // Netty would warn that a local channel has no such option.
            .withOption(ChannelOption.SO_KEEPALIVE, null)
            .directExecutor()
            .disableRetry()
            .build();
    try {
      // Not with a stub, which needs classes that the client does not.
      CompletableFuture<Status> ended = new CompletableFuture<>();
      UnaryCall.start(
          channel,
          ClusterGrpc.getStatusMethod(),
          StatusRequest.getDefaultInstance(),
          Deadline.after(CALL_SECONDS_MAX, TimeUnit.SECONDS),
          answer -> ended.complete(answer.status()));
      // A broken gRPC may never end the call.
      return ended.completeOnTimeout(Status.UNKNOWN, CALL_SECONDS_MAX, TimeUnit.SECONDS).join();
    } finally {
      channel.shutdownNow();
    }
  }
}
