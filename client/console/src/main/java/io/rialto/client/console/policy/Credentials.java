package io.rialto.client.console.policy;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.eclipse.jetty.server.Request;

/** What the cookie, invitation or machine key of a request is worth. No method blocks. */
public interface Credentials {

  /** Whether authentication is known to be disabled. */
  boolean isOpen();

  /** The user or machine behind a request, if that is known without asking a node. */
  Optional<String> identity(Request request);

  /** Fails with an {@link java.io.IOException} if no node tells, or nobody is served. */
  CompletableFuture<Boolean> satisfy(Caller caller, Request request);
}
