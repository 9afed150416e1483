package io.rialto.node.ingress.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import io.grpc.health.v1.HealthProto;
import io.grpc.reflection.v1.ServerReflectionProto;
import io.rialto.node.ingress.call.Refusals;
import io.rialto.proto.access.LogInRequest;
import io.rialto.proto.archive.ArchivePolicy;
import io.rialto.proto.batch.CallBatch;
import io.rialto.proto.cluster.JoinRequest;
import io.rialto.proto.cluster.StatusRequest;
import io.rialto.proto.quotes.QuotesGrpc;
import io.rialto.proto.roster.RosterProto;
import io.rialto.proto.trading.Command;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PolicyTableTest {

  /** Every method of every contract that a node serves. */
  static List<MethodDescriptor> methods() {
    return Stream.of(
            Command.getDescriptor().getFile(),
            LogInRequest.getDescriptor().getFile(),
            RosterProto.getDescriptor(),
            StatusRequest.getDescriptor().getFile(),
            ArchivePolicy.getDescriptor().getFile(),
            JoinRequest.getDescriptor().getFile(),
            CallBatch.getDescriptor().getFile(),
            HealthProto.getDescriptor(),
            ServerReflectionProto.getDescriptor())
        .flatMap(file -> file.getServices().stream())
        .map(ServiceDescriptor::getMethods)
        .flatMap(List::stream)
        .toList();
  }

  static String fullName(MethodDescriptor method) {
    return method.getService().getFullName() + "/" + method.getName();
  }

  @Test
  void everyMethodHasARowAndEveryRowAMethod() {
    assertThat(PolicyTable.rows().keySet())
        .containsExactlyInAnyOrderElementsOf(
            methods().stream().map(PolicyTableTest::fullName).toList());
  }

  @Test
  void aServiceWithoutRowsCannotBeServed() {
    assertThatThrownBy(() -> new MessageGuard(QuotesGrpc.getServiceDescriptor(), new Refusals()))
        .hasMessageContaining("has no row in the policy table");
  }
}
