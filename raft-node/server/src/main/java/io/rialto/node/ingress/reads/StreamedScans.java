package io.rialto.node.ingress.reads;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.rialto.node.access.Identity;
import io.rialto.node.ingress.auth.Authentication;
import io.rialto.node.ingress.call.Failures;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.Refusal;
import java.io.IOException;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;

/** Answers a call with replies out of one view, no faster than they are taken. Thread-safe. */
public final class StreamedScans {
  private final ReplicatedMachine machine;
  private final ReadThreads threads;

  @FunctionalInterface
  public interface Scan<R> {
    void run(StateView view, Consumer<R> replies) throws IOException;
  }

  public StreamedScans(ReplicatedMachine machine, ReadThreads threads) {
    this.machine = machine;
    this.threads = threads;
  }

  /**
   * To be called before the service method returns.
   *
   * @param refusal why the caller, as the view knows them, may not read it; null if they may
   */
  public <R> void run(StreamObserver<R> out, Function<Identity, Refusal> refusal, Scan<R> scan) {
    ServerCallStreamObserver<R> call = (ServerCallStreamObserver<R>) out;
    Readiness readiness = new Readiness(call);
    Identity identity = Authentication.identity();
    threads
        .scan(
            ReadCaller.current(),
            () -> {
              try (StateView view = machine.view()) {
                Reads.require(refusal.apply(identity.in(view)));
                scan.run(view, reply -> send(reply, readiness, call));
              } catch (IOException e) {
                throw new CompletionException(
                    Status.UNAVAILABLE.withDescription(e.toString()).asException());
              }
            })
        .whenComplete(
            (done, failure) -> {
              if (failure == null) {
                call.onCompleted();
              } else {
                call.onError(Failures.status(failure).asException());
              }
            });
  }

  private static <R> void send(R reply, Readiness readiness, StreamObserver<R> call) {
    if (!readiness.await()) {
      throw new CompletionException(Readiness.stalled().asException());
    }
    call.onNext(reply);
  }
}
