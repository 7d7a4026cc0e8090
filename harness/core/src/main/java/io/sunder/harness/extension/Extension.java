package io.sunder.harness.extension;

/**
 * A jar that adds something to Sunder. It names one public class, with a public constructor without parameters, in
 * {@code META-INF/services/io.sunder.harness.extension.Extension}. That class implements a subinterface for each kind
 * of thing that the jar adds, such as {@code FaultProvider} or {@code RunPartProvider}.
 *
 * <p>A JVM has one instance of each extension, which must be thread-safe.
 */
public interface Extension {
    /** Returns a unique name in lower case, such as {@code kafka-faults}. */
    String name();
}
