package io.rialto.client.cli;

import io.grpc.MethodDescriptor;
import io.rialto.client.sdk.AccessClient;
import io.rialto.proto.access.AccessGrpc;
import io.rialto.proto.access.AccessReply;
import io.rialto.proto.access.CloseRequest;
import io.rialto.proto.access.ListUsersRequest;
import io.rialto.proto.access.LogInReply;
import io.rialto.proto.access.PutUserRequest;
import io.rialto.proto.access.Role;
import io.rialto.proto.access.UserEntry;
import io.rialto.proto.trading.ResultCode;
import java.io.IOException;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/**
 * Changes of access that survive a leader change. Both attempts have one request id. The second is
 * refused if the first has enabled authentication, or has added the user before storage format 11;
 * the cluster's state then shows that it did.
 */
public final class AccessChanges {

  private AccessChanges() {}

  /** Enables authentication. The reply has no log index if that of the first attempt was lost. */
  public static AccessReply close(AccessClient client, CloseRequest request) {
    return settle(
        client,
        AccessGrpc.getCloseMethod(),
        request,
        ResultCode.NOT_LOGGED_IN,
        () -> {
          LogInReply login = client.logIn(request.getUser(), request.getPassword());
          return login.getCode() == ResultCode.OK && login.getRole() == Role.ADMINISTRATOR;
        });
  }

  /** Adds a user; a repeated attempt that finds its own user counts as done. */
  public static AccessReply addUser(AccessClient client, PutUserRequest request) {
    return settle(
        client,
        AccessGrpc.getPutUserMethod(),
        request,
        ResultCode.USER_EXISTS,
        () -> existsAsNew(client, request));
  }

  /**
   * @param whenRepeated what the cluster answers to a change that it has made already
   */
  private static <Q> AccessReply settle(
      AccessClient client,
      MethodDescriptor<Q, AccessReply> method,
      Q request,
      ResultCode whenRepeated,
      BooleanSupplier tookEffect) {
    AccessClient once =
        client.requestId().isPresent()
            ? client
            : client.withRequestId(UUID.randomUUID().toString());
    AccessReply first = once.call(method, request);
    if (first.getCode() != ResultCode.UNKNOWN_OUTCOME || Thread.currentThread().isInterrupted()) {
      return first;
    }
    AccessReply second = once.call(method, request);
    if (second.getCode() == ResultCode.OK) {
      return second;
    }
    return second.getCode() == whenRepeated && tookEffect.getAsBoolean()
        ? AccessReply.getDefaultInstance()
        : first;
  }

  private static boolean existsAsNew(AccessClient client, PutUserRequest request) {
    UserEntry expected =
        UserEntry.newBuilder()
            .setUser(request.getUser())
            .setRole(request.getRole() == Role.ROLE_UNSPECIFIED ? Role.TRADER : request.getRole())
            .setIsPremium(request.getIsPremium())
            .build();
    try {
      return client
          .list(AccessGrpc.getListUsersMethod(), ListUsersRequest.getDefaultInstance())
          .contains(expected);
    } catch (IOException unanswered) {
      return false;
    }
  }
}
