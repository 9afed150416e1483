package io.rialto.machine;

import com.google.protobuf.Message;
import java.util.random.RandomGenerator;

/**
 * What chaos runs need of a machine: its rules once more, as plainly as can be and with their state
 * in fields, and a workload. The checker gives a new model the commands of the audit log, and
 * compares every reply and every query's answer with the model's; of rejections, only that they are
 * ones, and the reason if the model gives one.
 *
 * <p>One thread at a time. Named in its jar's {@code META-INF/services}.
 */
public interface Model {

  /** As {@link Service#execute}; it has to reject before it changes anything. */
  Message execute(Message command, Context context) throws Rejection;

  /** As {@link Service#query}, for an administrator. */
  Message query(Message query) throws Rejection;

  /**
   * Told before each command and query: log time, in milliseconds since 1970. The model of a {@link
   * ServiceV2} is told at most once for each entry, and also of each entry in which the service's
   * method has changed rows.
   */
  default void timePassed(long timeMillis) {}

  /** As {@link ServiceV2#restored}. */
  default void restored(long timeMillis) {}

  /** As {@link ServiceV2#resumed}. */
  default void resumed(long timeMillis, long sinceMillis) {}

  /** One that a user might send. The model that is asked has executed nothing. */
  Message nextCommand(RandomGenerator random);

  /** The same for queries. */
  Message nextQuery(RandomGenerator random);
}
