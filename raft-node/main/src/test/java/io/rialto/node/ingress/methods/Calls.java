package io.rialto.node.ingress.methods;

import static io.rialto.node.ingress.TestNode.PATIENCE;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import io.grpc.reflection.v1.ServerReflectionRequest;
import io.grpc.reflection.v1.ServerReflectionResponse;
import io.grpc.reflection.v1.ServiceResponse;
import io.grpc.stub.MetadataUtils;
import io.rialto.machine.Messages;
import io.rialto.proto.calls.MakeTransferRequest;
import io.rialto.proto.calls.TradingCallsGrpc;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** Calls a node as a program with only generated stubs does. */
final class Calls {
  private Calls() {}

  /** The headers alternate between names and values. */
  static Channel with(Channel channel, String... headers) {
    Metadata all = new Metadata();
    for (int i = 0; i < headers.length; i += 2) {
      all.put(RequestHeaders.key(headers[i]), headers[i + 1]);
    }
    return ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(all));
  }

  static TradingCallsGrpc.TradingCallsBlockingStub trading(Channel channel, String... headers) {
    return TradingCallsGrpc.newBlockingStub(with(channel, headers)).withDeadlineAfter(PATIENCE);
  }

  static MakeTransferRequest transfer(String type, String clientId, long cents) {
    return MakeTransferRequest.newBuilder()
        .setType(type)
        .setClientId(clientId)
        .setAmountCents(cents)
        .build();
  }

  static StatusRuntimeException failure(ThrowingCallable call) {
    return catchThrowableOfType(StatusRuntimeException.class, call);
  }

  static String value(Metadata metadata, String name) {
    return metadata.get(RequestHeaders.key(name));
  }

  static List<String> services(Channel channel) throws Exception {
    return reflect(channel, ServerReflectionRequest.newBuilder().setListServices(""))
        .getListServicesResponse()
        .getServiceList()
        .stream()
        .map(ServiceResponse::getName)
        .toList();
  }

  /** The file in which reflection finds a symbol. */
  static FileDescriptorProto fileOf(Channel channel, String symbol) throws Exception {
    ByteString file =
        reflect(channel, ServerReflectionRequest.newBuilder().setFileContainingSymbol(symbol))
            .getFileDescriptorResponse()
            .getFileDescriptorProto(0);
    return Messages.parse(FileDescriptorProto.parser(), file);
  }

  private static ServerReflectionResponse reflect(
      Channel channel, ServerReflectionRequest.Builder request) throws Exception {
    var call = ServerReflectionGrpc.newBlockingV2Stub(channel).serverReflectionInfo();
    call.write(request.build());
    call.halfClose();
    return call.read(PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }
}
