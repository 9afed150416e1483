package io.rialto.quoteproxy.proxy;

import io.grpc.stub.ServerCallStreamObserver;
import io.rialto.proto.quotes.ListedCompany;
import io.rialto.proto.quotes.ListingsPart;
import java.util.List;

/** Sends a list in parts, no faster than its caller reads. gRPC runs it one thread at a time. */
final class ListingsStream implements Runnable {
  private static final int PART_SIZE = 2_000;

  private final ListingsPart head;
  private final ServerCallStreamObserver<ListingsPart> caller;
  private List<ListedCompany> unsent;
  private boolean isComplete;

  ListingsStream(
      ListingsPart whole, long knownMillis, ServerCallStreamObserver<ListingsPart> caller) {
    this.head = whole.toBuilder().clearCompanies().build();
    this.unsent = whole.getFetchedMillis() == knownMillis ? List.of() : whole.getCompaniesList();
    this.caller = caller;
  }

  @Override
  public void run() {
    while (!isComplete && caller.isReady()) {
      int size = Math.min(PART_SIZE, unsent.size());
      caller.onNext(head.toBuilder().addAllCompanies(unsent.subList(0, size)).build());
      unsent = unsent.subList(size, unsent.size());
      if (unsent.isEmpty()) {
        isComplete = true;
        caller.onCompleted();
      }
    }
  }
}
