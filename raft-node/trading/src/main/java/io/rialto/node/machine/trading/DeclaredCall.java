package io.rialto.node.machine.trading;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.rialto.machine.plugin.Contract;
import io.rialto.node.machine.chassis.AccessReader;
import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.Feature;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.chassis.User;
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
        Feature.TYPED_CALLS.isIn(feature().firstFormat()),
        "declares a feature that is older than typed calls");
    require(
        isQuery() == (rule instanceof CallRule.OfQuery),
        "needs a CallRule." + (isQuery() ? "OfQuery" : "OfCommand"));
    if (!isQuery()) {
      require(permission != Permission.ANY_USER, "is a command, so it cannot be for ANY_USER");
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

  /** Whose account a query reads; empty unless it is for the owner. */
  public Optional<String> ownerOf(Q query) {
    return permission == Permission.OWNER
        ? Optional.of(query.getField(userField()).toString())
        : Optional.empty();
  }

  /** Answers a query whose permission has been checked. */
  public Answer answer(Q query, QueryContext context) {
    return ((CallRule.OfQuery<Q>) rule).answer(query, context);
  }

  /** As {@link CallRule#feature}. */
  public Feature feature() {
    return rule.feature();
  }

  /** The same for a well-formed request. */
  public Feature feature(Q request) {
    return rule.feature(request);
  }

  public boolean isForAdministrators() {
    return permission == Permission.ADMINISTRATOR;
  }

  /** As {@link CallRule.OfCommand#symbol}; this and the next four take what {@link #parse} gave. */
  public String symbolOf(Q request) {
    return command().symbol(request);
  }

  public boolean needsQuote(Q request) {
    return command().needsQuote(request);
  }

  public boolean isWorthAQuote(Q request, String user, StateReader state) {
    return command().isWorthAQuote(request, user, state);
  }

  public boolean isIdTaken(Q request, String user, StateReader state) {
    return command().isIdTaken(request, user, state);
  }

  public boolean mayAddOrder(Q request, String user, StateReader state) {
    return command().mayAddOrder(request, user, state);
  }

  /** Executes and audits a command. */
  Answer execute(Call call, Invocation invocation) {
    Q request = rule.requestType().cast(method.parseRequest(call.body()));
    Optional<Answer> decided =
        denial(invocation.caller(), invocation).or(() -> command().decided(request, invocation));
    if (decided.isPresent() && CallReply.in(decided.get()).isRepeat()) {
      return decided.get();
    }
    long number = invocation.number();
    boolean isOwn = isAuditedAsCluster(invocation);
    Account account = isOwn ? null : invocation.account();
    Command audited =
        new Command(
            command().auditedAs(request),
            isOwn ? ClusterNames.audited(call.user()) : call.user(),
            "",
            0,
            "",
            number);
    invocation.trail().call(number, audited, account, call);
    Answer answer = decided.orElseGet(() -> command().execute(request, invocation));
    if (answer.isRejected()) {
      invocation.trail().rejected(number, audited, account, answer.message());
    }
    return answer;
  }

  /** A name such as "admin" may be a trader's, now or later, unless an administrator has it. */
  private boolean isAuditedAsCluster(Invocation call) {
    StateReader state = call.parts().state();
    if (!command().isOfCluster()
        || !call.caller().isEmpty()
        || !Feature.CLUSTER_NAMES.isIn(state)) {
      return false;
    }
    User named = AccessReader.user(state, call.user());
    return named == null || !named.isAdministrator();
  }

  private Optional<Answer> denial(String caller, Invocation call) {
    if (!caller.isEmpty() && isForAdministrators()) {
      return Optional.of(
          Answer.rejected(
              Outcome.PERMISSION_DENIED, "only administrators may call " + method.name()));
    }
    if (!caller.isEmpty() && !caller.equals(call.user())) {
      return Optional.of(Rejections.permissionDenied(caller, call.user()));
    }
    return call.account() == null && command().needsAccount()
        ? Optional.of(Rejections.unknownUser(call.user()))
        : Optional.empty();
  }

  private CallRule.OfCommand<Q> command() {
    return (CallRule.OfCommand<Q>) rule;
  }
}
