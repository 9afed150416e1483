package io.rialto.client.sdk;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.rialto.proto.access.LoginLinksGrpc;
import io.rialto.proto.roster.RosterGrpc;
import io.rialto.proto.trading.ResultCode;
import java.util.Optional;

/** Answers for a node of a release without the class list, as a later one does in format 9. */
final class BeforeRoster {

  private BeforeRoster() {}

  /** Empty unless the method is one that such a node lacks. */
  static <R extends Message> Optional<R> answer(MethodDescriptor<?, R> method) {
    if (method.equals(LoginLinksGrpc.getUseLoginLinkMethod())) {
      return OwnReplies.of(method, ResultCode.WRONG_PASSWORD, message("a login link"));
    }
    if (method.equals(LoginLinksGrpc.getCreateLoginLinkMethod())) {
      return Optional.of(needsFormat(method, "a login link"));
    }
    return RosterGrpc.SERVICE_NAME.equals(method.getServiceName())
        ? Optional.of(needsFormat(method, "a class list"))
        : Optional.empty();
  }

  @SuppressWarnings("unchecked") // The copy is of the reply's own class.
  static <R extends Message> R needsFormat(MethodDescriptor<?, R> method, String subject) {
    R reply = OwnReplies.of(method, ResultCode.RULE_FAILED, message(subject)).orElseThrow();
    return (R)
        reply.toBuilder()
            .setField(reply.getDescriptorForType().findFieldByName("reason"), "NEEDS_FORMAT_10")
            .build();
  }

  private static String message(String subject) {
    return subject
        + " needs storage format 10: upgrade every node, and then run ./rialto cluster upgrade";
  }
}
