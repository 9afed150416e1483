package io.rialto.machine;

import com.google.protobuf.Message;
import java.util.random.RandomGenerator;

/**
 * What chaos runs need of a machine: its rules once more, as plainly as can be and with their state
 * in fields, and a workload. The checker gives a new model the commands of the audit log, and
 * compares every reply and every query's answer with the model's; of rejections, only that they are
 * ones.
 *
 * <p>One thread at a time. Named in its jar's {@code META-INF/services}.
 */
public interface Model {

  /** As {@link Service#execute}; it has to reject before it changes anything. */
  Message execute(Message command, Context context) throws Rejection;

  /** As {@link Service#query}, for an administrator. */
  Message query(Message query) throws Rejection;

  /** Told before each command and query: log time, in milliseconds since 1970. */
  default void timePassed(long timeMillis) {}

  /** One that a user might send. The model that is asked has executed nothing. */
  Message nextCommand(RandomGenerator random);

  /** The same for queries. */
  Message nextQuery(RandomGenerator random);
}
