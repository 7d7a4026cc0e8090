package io.sunder.harness.junit;

/**
 * Lets settings such as {@code partition.assignment.strategy} name Kafka's classes as everybody does, although this jar has them
 * under other names. Kafka's clients ask their thread's loader for such a class, and accept one of another name.
 */
final class KafkaNames extends ClassLoader {
    /** What the build puts in front of the packages of libraries. */
    static final String RENAMED = "io.sunder.shaded.";

    KafkaNames() {
        super(KafkaNames.class.getClassLoader());
    }

    @Override
    public Class<?> loadClass(String name) throws ClassNotFoundException {
        boolean renamed = name.startsWith("org.apache.kafka.")
                && getResource((RENAMED + name).replace('.', '/') + ".class") != null;
        return super.loadClass(renamed ? RENAMED + name : name);
    }
}
