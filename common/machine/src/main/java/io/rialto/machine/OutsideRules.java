package io.rialto.machine;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks code that never runs while an entry is applied, such as {@link Service#signers} or a tool.
 * The build does not check it for clocks, randomness and I/O. On a field of the service, it says
 * that no rule reads the field, which may then change, such as a counter for a log message.
 */
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.TYPE, ElementType.METHOD, ElementType.CONSTRUCTOR, ElementType.FIELD})
public @interface OutsideRules {}
