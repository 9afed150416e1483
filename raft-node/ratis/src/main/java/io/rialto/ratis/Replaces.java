package io.rialto.ratis;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a static method that Ratis calls in place of one of its own. Its first parameters are the
 * original call's receiver, if any, and arguments. A further parameter gets the calling object or
 * the caller's argument of that type, unless it is a {@link CallerField}.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Replaces {
  /** The name of the method whose calls are replaced. */
  String call();

  /**
   * Where they are replaced, as {@code Class.method} in the patch's own package. A constructor is
   * {@code <init>}.
   */
  String[] in();

  /** Passes a field of the calling object. */
  @Retention(RetentionPolicy.RUNTIME)
  @Target(ElementType.PARAMETER)
  @interface CallerField {
    String value();
  }
}
