package io.rialto.node.application;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import io.rialto.proto.trading.MachineCall;
import java.util.Optional;

/** The gRPC service that declares a state machine's commands and queries. Any thread. */
@FunctionalInterface
public interface DeclaredService {

  /** One call of a streaming method, as a series of queries whose replies are its messages. */
  interface Feed {
    /** The first query must not wait. Later ones may, for a few seconds. */
    MachineCall nextQuery();

    /** Moves behind a reply; returns false if that had nothing new. */
    boolean advance(ByteString reply);
  }

  /** That of the code in force; the same instance until that changes. */
  ServiceDescriptor descriptor();

  /** The string by which the state machine itself applies a command once, if it has one. */
  default Optional<FieldDescriptor> clientIdField(MethodDescriptor command) {
    return Optional.empty();
  }

  /** The string that names the account which a query reads, if it has one. */
  default Optional<FieldDescriptor> userField(MethodDescriptor query) {
    return Optional.empty();
  }

  /**
   * Whether that field, if it is empty, stands for the caller's account. Otherwise an empty one has
   * a meaning of its own, such as "everyone".
   */
  default boolean readsOwnAccount(MethodDescriptor query, boolean isAdministrator) {
    return false;
  }

  /**
   * Begins a call of a server-streaming method.
   *
   * @throws IllegalArgumentException if the request is malformed
   */
  default Feed feed(MethodDescriptor method, ByteString request) {
    throw new IllegalArgumentException(method.getName() + " does not stream");
  }
}
