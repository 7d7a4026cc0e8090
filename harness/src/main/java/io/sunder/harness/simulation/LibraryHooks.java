package io.sunder.harness.simulation;

import io.sunder.simulator.hooks.Hook;
import io.sunder.simulator.kernel.StaticFields;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** What the simulator must know about Kafka and Netty: the static state that processes must not share. */
public final class LibraryHooks {
    /**
     * The static variables and counters that are restored before each simulation. Netty's other counters number static
     * fields, and must keep counting.
     */
    static final Predicate<String> RESTORED_FIELDS = Pattern.compile(
                    "(kafka|org\\.apache\\.kafka|io\\.sunder)\\..*|io\\.netty\\..*\\.(nextSequence|poolId)")
            .asMatchPredicate();

    private LibraryHooks() {}

    /** Singletons with threads or state that depends on time. */
    @Hook({
        "org/apache/kafka/server/metrics/KafkaYammerMetrics.INSTANCE",
        "org/apache/kafka/common/record/CompressionRatioEstimator.COMPRESSION_RATIO",
        "org/apache/kafka/common/record/internal/CompressionRatioEstimator.COMPRESSION_RATIO",
        "io/netty/util/concurrent/GlobalEventExecutor.INSTANCE"
    })
    public static Object perProcess(Object shared) {
        return StaticFields.perProcess(shared);
    }

    /** Signal handlers would belong to the whole JVM, and a simulated process has no JMX clients to report to. */
    @Hook({
        "org/apache/kafka/common/utils/LoggingSignalHandler.register()V",
        "org/apache/kafka/common/utils/internals/LoggingSignalHandler.register()V",
        "org/apache/kafka/server/metrics/FilteringJmxReporter.start()V"
    })
    public static void skip() {}

    /**
     * Metrics that only a JMX client could read take a tenth of a simulation's time. The sensors of quotas and throttles
     * affect behaviour, and are in other packages.
     */
    @Hook(
            value = {
                "org/apache/kafka/common/metrics/Sensor.record(DJ)V",
                "org/apache/kafka/common/metrics/Sensor.record(DJZ)V",
                "org/apache/kafka/common/metrics/Sensor.record(D)V",
                "org/apache/kafka/common/metrics/Sensor.record()V"
            },
            in = {"org/apache/kafka/common/network/", "org/apache/kafka/clients/"})
    public static void skipSensor() {}

    @Hook({"com/yammer/metrics/core/Histogram.update(J)V", "com/yammer/metrics/core/Histogram.update(I)V"})
    public static void skipHistogram() {}

    @Hook(
            value = {
                "org/apache/kafka/common/metrics/MetricsReporter.metricChange(Lorg/apache/kafka/common/metrics/KafkaMetric;)V",
                "org/apache/kafka/common/metrics/MetricsReporter.metricRemoval(Lorg/apache/kafka/common/metrics/KafkaMetric;)V"
            },
            in = "org/apache/kafka/common/metrics/Metrics")
    public static void skipReporter() {}
}
