package io.sunder.simulator.hooks;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a native method that stands for an inaccessible member of the JDK. Its body is generated when the JDK is
 * patched. For a field, a method with a result reads it, and a method without one writes it.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Internal {
    /** The member, in the notation of {@link Hook#value}. */
    String value();

    /** Whether the member is a field that the patch adds. */
    boolean added() default false;
}
