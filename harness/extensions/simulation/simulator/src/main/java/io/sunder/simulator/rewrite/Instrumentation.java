package io.sunder.simulator.rewrite;

import java.io.IOException;

/** A change to the classes of a jar that is applied before the simulator's own, such as probes for code coverage. */
public interface Instrumentation {
    /** Changes nothing. */
    Instrumentation NONE = new Instrumentation() {
        @Override
        public String key() {
            return "";
        }

        @Override
        public byte[] apply(String path, byte[] classFile) {
            return classFile;
        }
    };

    /** Returns a text that differs whenever the result of {@link #apply} may. It is part of the cache key. */
    String key();

    /** Returns the changed class file, or the argument. {@code path} is its path within the jar. Thread-safe. */
    byte[] apply(String path, byte[] classFile) throws IOException;
}
