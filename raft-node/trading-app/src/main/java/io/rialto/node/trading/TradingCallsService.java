package io.rialto.node.trading;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import io.rialto.node.application.DeclaredService;
import io.rialto.proto.calls.CallsProto;
import io.rialto.proto.calls.EventPage;
import io.rialto.proto.calls.Permission;
import java.util.Optional;

/** The service TradingCalls of calls.proto. */
final class TradingCallsService implements DeclaredService {
  private static final ServiceDescriptor SERVICE =
      CallsProto.getDescriptor().findServiceByName("TradingCalls");

  @Override
  public ServiceDescriptor descriptor() {
    return SERVICE;
  }

  @Override
  public Optional<FieldDescriptor> clientIdField(MethodDescriptor command) {
    return Optional.ofNullable(command.getInputType().findFieldByName("client_id"));
  }

  @Override
  public Optional<FieldDescriptor> userField(MethodDescriptor query) {
    return Optional.ofNullable(query.getInputType().findFieldByName("user"));
  }

  @Override
  public boolean readsOwnAccount(MethodDescriptor query, boolean isAdministrator) {
    return query.getOptions().getExtension(CallsProto.permission) == Permission.OWNER
        || (!isAdministrator && query.getOutputType().equals(EventPage.getDescriptor()));
  }

  @Override
  public Feed feed(MethodDescriptor followEvents, ByteString request) {
    return new EventFeed(request);
  }
}
