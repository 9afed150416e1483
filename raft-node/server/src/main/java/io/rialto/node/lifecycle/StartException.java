package io.rialto.node.lifecycle;

import com.google.common.base.Throwables;
import io.rialto.node.directory.DiskFullException;
import io.rialto.node.directory.Identity.ForeignDirectoryException;
import io.rialto.node.lifecycle.StartChecks.DivergedException;
import io.rialto.node.lifecycle.StartChecks.NativeCodeException;
import io.rialto.node.lifecycle.StartChecks.RemovedException;
import io.rialto.node.member.AddressException;
import io.rialto.node.offline.JarAdoption.RefusedJarException;
import io.rialto.node.process.ExitCode;
import io.rialto.node.process.Reasons;
import io.rialto.node.raft.LogDamagedException;
import io.rialto.node.repair.RestartRepair;
import io.rialto.node.store.StoreException;
import io.rialto.ratis.Patch;
import java.io.IOException;
import java.net.BindException;
import java.nio.file.AccessDeniedException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node cannot start. The message is a sentence for the operator. */
public final class StartException extends Exception {
  private static final long serialVersionUID = 1L;
  private static final Logger LOG = LoggerFactory.getLogger(StartException.class);

  private static final List<Map.Entry<Class<?>, ExitCode>> CODES =
      List.of(
          Map.entry(IllegalArgumentException.class, ExitCode.USAGE),
          Map.entry(ForeignDirectoryException.class, ExitCode.IDENTITY),
          Map.entry(RefusedJarException.class, ExitCode.IDENTITY),
          Map.entry(DivergedException.class, ExitCode.DIVERGED),
          Map.entry(RemovedException.class, ExitCode.REMOVED),
          Map.entry(LogDamagedException.class, ExitCode.LOG_DAMAGED),
          Map.entry(Patch.MissingException.class, ExitCode.ENGINE),
          Map.entry(StoreException.class, ExitCode.STORE),
          Map.entry(DiskFullException.class, ExitCode.DISK_FULL),
          Map.entry(NativeCodeException.class, ExitCode.NATIVE_CODE),
          Map.entry(AddressException.class, ExitCode.ADDRESS));

  private StartException(Exception cause) {
    super(denial(cause).map(DirectoryAccess::explain).orElseGet(() -> Reasons.of(cause)), cause);
  }

  /** Ratis wraps it in runtime exceptions. A file that an option names has a message of its own. */
  private static Optional<AccessDeniedException> denial(Throwable cause) {
    return cause instanceof IllegalArgumentException
        ? Optional.empty()
        : Throwables.getCausalChain(cause).stream()
            .filter(AccessDeniedException.class::isInstance)
            .map(AccessDeniedException.class::cast)
            .findFirst();
  }

  /** Logs an unexpected cause at once, since the node may restart before the caller sees it. */
  public static StartException of(Exception cause) {
    StartException failure = new StartException(cause);
    if (failure.code() == ExitCode.UNEXPECTED) {
      LOG.error("unexpected error", cause);
    }
    return failure;
  }

  /** The code with which a node's process exits for this failure. */
  public ExitCode code() {
    Throwable cause = getCause();
    if (cause instanceof RestartRepair.UnrepairedException unrepaired) {
      return unrepaired.code();
    }
    return CODES.stream()
        .filter(row -> row.getKey().isInstance(cause))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElseGet(() -> otherCode(cause));
  }

  private static ExitCode otherCode(Throwable cause) {
    if (!(cause instanceof IOException)) {
      return denial(cause).isPresent() ? ExitCode.STORE : ExitCode.UNEXPECTED;
    }
    // Somebody may have taken a port since it was found free.
    boolean isTaken = cause instanceof BindException || cause.getCause() instanceof BindException;
    return isTaken ? ExitCode.ADDRESS : ExitCode.STORE;
  }
}
