package io.rialto.client.scripted;

import io.grpc.ServerServiceDefinition;
import java.util.List;

/** What an {@link InMemoryNetwork} leads to. */
public interface InMemoryServer {

  /** As host:port. */
  String endpoint();

  List<ServerServiceDefinition> services();

  default boolean isClosed() {
    return false;
  }

  /** Tells a call in flight that its connection is gone. */
  default void whenClosed(Runnable listener) {}
}
