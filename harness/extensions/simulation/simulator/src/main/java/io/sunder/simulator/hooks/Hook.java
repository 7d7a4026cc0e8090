package io.sunder.simulator.hooks;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a public static method that rewritten code calls. Its parameters are the receiver, if there is one, followed by
 * the arguments; it may omit trailing ones. A reference type that the hook cannot name is declared as {@code Object}.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Hook {
    /** Where the hook is called. Only {@link #USE} is supported in jars. */
    enum Point {
        /** In place of each call of a method. For a static field, the hook maps each value that is read. */
        USE,
        /** In place of the body of a method, if {@link #when} holds. */
        BODY,
        /** Before the body of a method. */
        ENTRY,
        /** Before each return of a method or constructor. */
        EXIT
    }

    /** The members in the notation of class files: {@code java/lang/System.nanoTime()J}, or {@code owner.FIELD}. */
    String[] value();

    Point at() default Point.USE;

    /** For {@link Point#BODY}, the name of a predicate in the same class. It may omit trailing parameters. */
    String when() default "";

    /** For {@link Point#USE}, prefixes of the names of the classes whose uses are replaced. */
    String[] in() default "";
}
