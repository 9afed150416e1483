package io.rialto.machine.plugin;

import com.google.protobuf.Message;
import io.rialto.machine.Context;
import io.rialto.machine.Rejection;
import io.rialto.machine.RowReader;
import io.rialto.machine.Service;
import io.rialto.machine.ServiceV2;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Holds a service's rules to the {@link RuleLimits} and to its API level. The texts are part of the
 * state hash. Stateless.
 */
public final class RuleGuard {
  /** A service at work on one request. */
  @FunctionalInterface
  public interface Rule {
    Message apply() throws Rejection;
  }

  /** Rialto's own complaint, whose message is the same on every JVM. */
  private static final class Violation extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    Violation(String message) {
      super(message);
    }
  }

  private RuleGuard() {}

  /**
   * Runs a rule. A runtime exception or a wrong reply becomes a rejection.
   *
   * @param bugs is told of such an exception
   */
  public static Message call(
      Service service, Contract.Method method, Rule rule, Consumer<Throwable> bugs)
      throws Rejection {
    try {
      return checked(service, method, rule.apply());
    } catch (Rejection rejection) {
      throw asStored(service, rejection.reason(), rejection.getMessage());
    } catch (RuntimeException bug) {
      bugs.accept(bug);
      throw failure(service, bug);
    }
  }

  private static Message checked(Service service, Contract.Method method, Message reply)
      throws Rejection {
    if (!method.reply().getClass().isInstance(reply)) {
      throw failure(
          service, "its reply is no " + method.reply().getDescriptorForType().getFullName());
    }
    int bytesMax = method.isQuery() ? RuleLimits.QUERY_REPLY_BYTES_MAX : RuleLimits.REPLY_BYTES_MAX;
    if (reply.getSerializedSize() > bytesMax) {
      throw failure(
          service,
          "a reply of " + reply.getSerializedSize() + " bytes is over the limit of " + bytesMax);
    }
    return reply;
  }

  /**
   * What the caller is told of an exception. Its message is left out if it could depend on the JVM.
   */
  public static Rejection failure(Service service, Throwable bug) {
    return failure(
        service,
        bug instanceof Violation
            ? bug.getMessage()
            : bug.getClass().getName() + "; the node's log says where");
  }

  private static Rejection failure(Service service, String what) {
    return asStored(service, Rejection.MACHINE_FAILED, Contract.FAILURE + what);
  }

  /** For a command whose changes do not fit into its entry. */
  public static Rejection entryFull(Service service) {
    return failure(
        service,
        "the rows that one log entry changes are over the limit of "
            + RuleLimits.ENTRY_ROW_BYTES_MAX
            + " bytes");
  }

  private static Rejection asStored(Service service, String reason, String why) {
    return new Rejection(
        service instanceof ServiceV2 ? reason : "",
        why.substring(0, Math.min(why.length(), RuleLimits.REJECTION_LENGTH_MAX)));
  }

  /** Throws {@link IllegalArgumentException} if the row cannot be stored. */
  public static void checkPut(boolean isLevel2, String key, Message row) {
    requireWithin(isLevel2, row.getSerializedSize(), RuleLimits.ROW_BYTES_MAX, "bytes in a row");
    requireWithin(isLevel2, key.length(), RuleLimits.KEY_LENGTH_MAX, "characters in a key");
  }

  /** Throws {@link IllegalArgumentException} if a command has changed too much already. */
  public static void checkChanged(long bytes) {
    if (bytes > RuleLimits.ENTRY_ROW_BYTES_MAX) {
      throw new Violation(
          "the rows that one command changes are over the limit of "
              + RuleLimits.ENTRY_ROW_BYTES_MAX
              + " bytes");
    }
  }

  /**
   * The first key of {@link RowReader#scanFrom}; empty if it lies behind all keys of the prefix.
   */
  public static Optional<String> scanStart(boolean isLevel2, String prefix, String from) {
    if (!isLevel2) {
      throw new Violation("scanFrom needs API level 2: implement ServiceV2");
    }
    byte[] lowest = prefix.getBytes(StandardCharsets.UTF_8);
    byte[] wanted = from.getBytes(StandardCharsets.UTF_8);
    int order =
        Arrays.compareUnsigned(
            Arrays.copyOf(wanted, Math.min(wanted.length, lowest.length)), lowest);
    return order > 0 ? Optional.empty() : Optional.of(order == 0 ? from : prefix);
  }

  /** See {@link ServiceV2#awaits}; to be called within a {@link Rule}. */
  public static List<String> awaits(
      Service service, Message query, Context context, RowReader rows) {
    List<String> prefixes =
        service instanceof ServiceV2 second
            ? List.copyOf(second.awaits(query, context, rows))
            : List.of();
    requireWithin(true, prefixes.size(), RuleLimits.AWAITED_PREFIXES_MAX, "awaited prefixes");
    prefixes.forEach(
        prefix ->
            requireWithin(
                true, prefix.length(), RuleLimits.KEY_LENGTH_MAX, "characters in a prefix"));
    return prefixes;
  }

  /**
   * See {@link ServiceV2#nextDueMillis}. Overdue work that makes no progress gets only the usual
   * entries, or it would fill the log.
   *
   * @param hasChanged whether the entry has changed a row of the service
   */
  public static long nextDueMillis(
      ServiceV2 service, Context context, RowReader rows, boolean hasChanged) {
    long dueMillis = service.nextDueMillis(context, rows);
    return dueMillis <= context.timeMillis() && !hasChanged
        ? Long.MAX_VALUE
        : Math.max(dueMillis, context.timeMillis());
  }

  private static void requireWithin(boolean isLevel2, int count, int most, String what) {
    if (count > most) {
      String message = count + " " + what + " are over the limit of " + most;
      throw isLevel2 ? new Violation(message) : new IllegalArgumentException(message);
    }
  }
}
