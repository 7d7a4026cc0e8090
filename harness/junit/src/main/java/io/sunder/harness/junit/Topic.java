package io.sunder.harness.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** A topic in {@link SunderTest#topics}. */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({})
public @interface Topic {

    /** The topic's name. */
    String name();

    /** The number of partitions. */
    int partitions() default 1;

    /** The number of replicas. Defaults to 3, or to the number of brokers if that is smaller. */
    int replicationFactor() default 0;

    /** The ids of the brokers of every partition, the first leader first. By default, Kafka chooses them. */
    int[] replicas() default {};

    /** Kafka's settings of the topic, such as {@code "min.insync.replicas=2"}. */
    String[] config() default {};
}
