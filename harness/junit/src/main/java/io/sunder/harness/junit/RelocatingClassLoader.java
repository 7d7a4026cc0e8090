package io.sunder.harness.junit;

/**
 * Lets settings such as {@code partition.assignment.strategy} use Kafka's normal class names, although this jar
 * relocates those classes. Kafka's clients load them through the context class loader, and accept a class with a
 * different name.
 */
final class RelocatingClassLoader extends ClassLoader {
    /** The prefix that the build adds to relocated packages. */
    static final String RELOCATION_PREFIX = "io.sunder.shaded.";

    RelocatingClassLoader() {
        super(RelocatingClassLoader.class.getClassLoader());
    }

    /** Does work with such a loader as that of the current thread. The threads that it starts inherit the loader. */
    static <T> T during(Waits.Blocking<T> work) {
        Thread thread = Thread.currentThread();
        ClassLoader original = thread.getContextClassLoader();
        thread.setContextClassLoader(new RelocatingClassLoader());
        try {
            return Waits.unchecked(work);
        } finally {
            thread.setContextClassLoader(original);
        }
    }

    @Override
    public Class<?> loadClass(String name) throws ClassNotFoundException {
        boolean relocated = name.startsWith("org.apache.kafka.")
                && getResource((RELOCATION_PREFIX + name).replace('.', '/') + ".class") != null;
        return super.loadClass(relocated ? RELOCATION_PREFIX + name : name);
    }
}
