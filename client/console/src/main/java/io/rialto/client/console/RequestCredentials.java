package io.rialto.client.console;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.rialto.client.console.access.AccessCalls;
import io.rialto.client.console.api.Api;
import io.rialto.client.console.machines.MachineReports;
import io.rialto.client.console.policy.Caller;
import io.rialto.client.console.policy.Credentials;
import io.rialto.client.console.web.JsonAnswer;
import io.rialto.client.console.web.LogInCookie;
import io.rialto.client.console.web.MissingToken;
import io.rialto.proto.access.Role;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;

/** Nodes judge logins; the console judges invitations and machine keys. */
record RequestCredentials(AccessCalls access, LogInCookie cookie, MachineReports reports, Api api)
    implements Credentials {

  @Override
  public boolean isOpen() {
    return access.isOpen();
  }

  @Override
  public Optional<String> identity(Request request) {
    boolean isOfApi = JsonAnswer.isExpectedBy(request);
    String user = isOfApi ? api.knownUser(request) : access.knownUser(cookie.token(request));
    return user.isEmpty()
        ? reports.machine(request).map(id -> "machine " + id)
        : Optional.of("user " + user);
  }

  @Override
  public CompletableFuture<Boolean> satisfy(Caller caller, Request request) {
    if (access.isSuspended()) {
      return failedFuture(AccessCalls.suspension());
    }
    return switch (caller) {
      case ANYBODY -> completedFuture(true);
      case NODE_DECIDES -> access.isRequired() ? requireToken(request) : completedFuture(true);
      case LOGIN -> access.isAtLeast(Role.TRADER, cookie.token(request));
      case OPERATOR -> access.isAtLeast(Role.OPERATOR, cookie.token(request));
      case ADMINISTRATOR -> access.isAtLeast(Role.ADMINISTRATOR, cookie.token(request));
      case INVITATION_OR_MACHINE_KEY -> completedFuture(reports.admit(request));
      case MACHINE_KEY -> completedFuture(reports.machine(request).isPresent());
    };
  }

  /** A visitor without a token is told at once if the console is suspended from now on. */
  private CompletableFuture<Boolean> requireToken(Request request) {
    boolean mayHaveToken =
        request.getHeaders().contains(HttpHeader.AUTHORIZATION) || !cookie.token(request).isEmpty();
    MissingToken.forbid(request);
    return mayHaveToken ? completedFuture(true) : access.isClosed();
  }
}
