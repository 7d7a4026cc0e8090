package io.sunder.harness.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Gives each test method its own run: a cluster whose links pass through a proxy, and clients that write and read.
 * Annotate a class or a single method. Test methods still need {@code @Test}, {@code @RepeatedTest} or
 * {@code @ParameterizedTest}, and may take {@link Cluster}, {@link Links}, {@link Nemesis} and {@link Run} as
 * parameters.
 *
 * <p>If {@link Cluster} is requested outside a test, by a {@code @BeforeAll} method or with {@link Cluster#of}, the
 * tests of the class share one cluster and its topics. They take turns, and each still has its own faults, history and
 * verdict.
 *
 * <p>When a test method returns, the verdict must be {@code valid}, or what {@code expect} says. Only
 * {@link HistoryAssert#isValid}, {@link HistoryAssert#isInvalid} and {@link HistoryAssert#isUnknown} replace that
 * expectation.
 *
 * <p>An annotation on a method replaces the one on its class entirely. The JUnit configuration parameters
 * {@code sunder.target}, {@code sunder.runtime}, {@code sunder.seed} and {@code sunder.store} override the annotation.
 * {@code sunder.toxiproxy} is the option {@code --toxiproxy}, and {@code sunder.image.KIND} is {@code --image}.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@ExtendWith(SunderExtension.class)
public @interface SunderTest {
    /**
     * The system under test: {@code kafka}, {@code kafka:VERSION}, {@code kafka-home:DIR} or {@code target-broker}.
     * Defaults to the scenario's target, or {@code kafka}.
     */
    String target() default "";

    /** Where the nodes run. */
    NodeRuntime runtime() default NodeRuntime.DEFAULT;

    /** The number of brokers. Defaults to the scenario's, or 3. */
    int brokers() default 0;

    /**
     * The topics. Sunder's workload writes to those that are not {@link #clientTopics}. If there is none, it gets the
     * topic {@code sunder-workload}; see {@link Run#partition}.
     */
    Topic[] topics() default {};

    /** Kafka's settings of all nodes, such as {@code "replica.lag.time.max.ms=30000"}. */
    String[] properties() default {};

    /** The racks, which are assigned to the brokers round-robin in the order of their ids. */
    String[] racks() default {};

    /** What Sunder's own clients do. Defaults to the scenario's workload, or {@link WorkloadType#LOG}. */
    WorkloadType workload() default WorkloadType.DEFAULT;

    /** The workload's sends per second; 0 means as many as possible. Defaults to the scenario's, or 500. */
    int rate() default -1;

    /** The number of the workload's producers. Defaults to the scenario's, or 4. */
    int producers() default -1;

    /** The number of the workload's consumers that read during the faults. Defaults to the scenario's, or 3. */
    int consumers() default -1;

    /** The size of the values that the workload sends, in bytes. Defaults to the scenario's, or 100. */
    int recordSize() default -1;

    /** Kafka's settings of the producers of Sunder's workload, such as {@code "acks=1"}. */
    String[] producer() default {};

    /** Kafka's settings of the consumers of Sunder's workload, such as {@code "max.poll.records=10"}. */
    String[] consumer() default {};

    /**
     * Guarantees that must hold whatever the settings allow, such as {@code "no-duplicates"}, in addition to those of
     * the scenario. By default no record may be lost, and no consumer may go back; {@code "contract"} removes that
     * default.
     */
    String[] require() default {};

    /**
     * A scenario to run in full: a file, or a name from the library. The other attributes override it. Without one, the
     * test injects its own faults.
     */
    String scenario() default "";

    /**
     * Allows the commands, programs, images and servers of the {@link #scenario} file, like {@code --trust}. Library
     * scenarios and {@link #settings} do not need that. It also allows the changes that the file or the settings make
     * to the topics and groups of an existing cluster.
     */
    boolean trust() default false;

    /**
     * Scenario YAML for all that the other attributes lack, such as {@code security}. It excludes {@link #scenario}.
     */
    String settings() default "";

    /**
     * The topics of the test's own clients. Sunder creates them, and faults can name their partitions, but its workload
     * does not use them. A topic that {@code topics} does not list gets the settings of the first one that it lists.
     */
    String[] clientTopics() default {};

    /** The seed for random choices; repetition n of a repeated test adds n - 1. Defaults to the scenario's, or 1. */
    long seed() default 0;
}
