package io.rialto.client.cli;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares that {@link ClusterVariables} do not apply to a subcommand with {@code --cluster}. It is
 * a server, makes a cluster of its own, or can only read local files.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface IgnoresClusterVariables {

  /** The flag with which that holds; empty if it always does. */
  String with() default "";
}
