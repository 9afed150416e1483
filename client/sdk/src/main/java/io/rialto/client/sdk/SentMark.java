package io.rialto.client.sdk;

import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientStreamTracer;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;

/** Learns from the transport whether one call's request was handed to a connection. */
final class SentMark extends ClientStreamTracer.Factory {

  static final String NO_CONNECTION = "no connection within ";

  private volatile boolean sent;

  /**
   * Null once it has a connection, so that the timer keeps no finished call in memory. Guarded by
   * this, so that a call is cancelled either before it gets a stream or not at all.
   */
  private ClientCall<?, ?> unconnected;

  synchronized <Q, R> ClientCall<Q, R> newCall(
      Channel channel, MethodDescriptor<Q, R> method, Deadline deadline) {
    ClientCall<Q, R> call =
        channel.newCall(
            method, CallOptions.DEFAULT.withDeadline(deadline).withStreamTracerFactory(this));
    unconnected = call;
    return call;
  }

  boolean isSent() {
    return sent;
  }

  /**
   * Ends the call if it finds no connection in time. One that has a connection goes on: its request
   * may be about to leave, and cancelling it would make the outcome unknown. On the loop.
   */
  void cancelUnlessSentInTime(Wires wires) {
    long millis = wires.pace().dial();
    if (!sent) {
      wires.loop().after(millis, () -> cancelUnlessSent(millis));
    }
  }

  synchronized void cancelUnlessSent(long millis) {
    if (unconnected != null && !sent) {
      unconnected.cancel(NO_CONNECTION + millis + " ms", null);
    }
  }

  @Override
  public ClientStreamTracer newClientStreamTracer(
      ClientStreamTracer.StreamInfo info, Metadata headers) {
    return new ClientStreamTracer() {
      @Override
      public void streamCreated(Attributes transport, Metadata sentHeaders) {
        synchronized (SentMark.this) {
          unconnected = null;
        }
      }

      @Override
      public void outboundMessage(int sequence) {
        sent = true;
      }
    };
  }
}
