package io.rialto.node.machine.trading;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.rialto.machine.plugin.Contract;
import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.proto.calls.Permission;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** A typed call's schema, permission and rule together. Immutable. */
public final class DeclaredCall<Q extends Message> {
  private final Contract.Method method;
  private final Permission permission;
  private final CallRule<Q> rule;

  DeclaredCall(Contract.Method method, Permission permission, CallRule<Q> rule) {
    this.method = method;
    this.permission = permission;
    this.rule = rule;
    require(permission != Permission.PERMISSION_UNSPECIFIED, "declares no permission");
    require(
        isQuery() == (rule instanceof CallRule.OfQuery),
        "needs a CallRule." + (isQuery() ? "OfQuery" : "OfCommand"));
    if (!isQuery()) {
      requireDeterministic(method.request().getDescriptorForType(), new TreeSet<>());
      requireDeterministic(method.reply().getDescriptorForType(), new TreeSet<>());
    } else if (permission == Permission.OWNER) {
      require(userField() != null, "needs a field `user` that names the owner");
    }
  }

  /** Replies are hashed, and a map's bytes have no defined order. */
  private void requireDeterministic(Descriptor type, Set<String> seen) {
    if (!seen.add(type.getFullName())) {
      return;
    }
    for (FieldDescriptor field : type.getFields()) {
      FieldDescriptor.JavaType kind = field.getJavaType();
      require(
          !field.isMapField()
              && kind != FieldDescriptor.JavaType.FLOAT
              && kind != FieldDescriptor.JavaType.DOUBLE,
          "may use neither maps nor floating point: " + field.getName());
      if (kind == FieldDescriptor.JavaType.MESSAGE) {
        requireDeterministic(field.getMessageType(), seen);
      }
    }
  }

  private void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalStateException(method.name() + " " + otherwise);
    }
  }

  private FieldDescriptor userField() {
    return method.request().getDescriptorForType().findFieldByName("user");
  }

  boolean isQuery() {
    return method.isQuery();
  }

  /** Throws {@link IllegalArgumentException} if the request is malformed. */
  public Q parse(ByteString body) {
    Q request = rule.requestType().cast(method.parseKnownRequest(body));
    Optional<String> fault = rule.fault(request);
    if (fault.isPresent()) {
      throw new IllegalArgumentException(fault.get());
    }
    return request;
  }

  /** Whose account a query reads; empty if it is for administrators. */
  public Optional<String> ownerOf(Q query) {
    return permission == Permission.OWNER
        ? Optional.of(query.getField(userField()).toString())
        : Optional.empty();
  }

  /** Answers a query whose permission has been checked. */
  public Answer answer(Q query, StateReader state) {
    return ((CallRule.OfQuery<Q>) rule).answer(query, state);
  }

  /**
   * Executes and audits a command.
   *
   * @param caller empty for an administrator
   * @param account null if the user has none
   */
  Answer execute(Call call, String caller, Account account, long number, Trail trail) {
    CallRule.OfCommand<Q> command = (CallRule.OfCommand<Q>) rule;
    Command audited = new Command(command.auditedAs(), call.user(), "", 0, "", number);
    trail.call(number, audited, account, call);
    Answer answer;
    if (!caller.isEmpty() && permission != Permission.OWNER) {
      answer =
          Answer.rejected(
              Outcome.PERMISSION_DENIED, "only administrators may call " + method.name());
    } else if (!caller.isEmpty() && !caller.equals(call.user())) {
      answer = Rejections.permissionDenied(caller, call.user());
    } else if (account == null) {
      answer = Rejections.unknownUser(call.user());
    } else {
      answer =
          command.execute(
              rule.requestType().cast(method.parseRequest(call.body())), account, number, trail);
    }
    if (answer.isRejected()) {
      trail.rejected(number, audited, account, answer.message());
    }
    return answer;
  }
}
