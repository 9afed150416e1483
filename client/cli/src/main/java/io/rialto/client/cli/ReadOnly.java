package io.rialto.client.cli;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares that a subcommand changes nothing in a cluster. So it may go ahead where the user could
 * mean another cluster ({@link ClusterVariables}), and can be run again if its output is lost
 * ({@link ReadingSubcommands}). Any other subcommand counts as a change.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface ReadOnly {

  /**
   * The options and parameter values, in upper or lower case, with which it does make a change. It
   * then calls {@link io.rialto.files.StandardOutput#noteChange}.
   */
  String[] unless() default {};

  /** Whether it sends a command that the audit log records, so that its cluster must be certain. */
  boolean isAudited() default false;
}
