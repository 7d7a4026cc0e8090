package io.sunder.workloads.client;

import java.lang.reflect.Field;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.metrics.MetricConfig;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.Sensor;
import org.apache.kafka.common.metrics.stats.CumulativeSum;

/**
 * Prevents a producer's network thread from spinning. While a retried batch waits for the response to an earlier one,
 * Kafka's {@code Sender} repeatedly finds the broker ready, drains nothing and polls with a zero timeout. A fault that
 * delays responses therefore costs one CPU per producer, and starves the nodes on the same machine.
 *
 * <p>The producer has no setting or plug-in for that loop, but it updates its metric sensors on each poll and for all
 * bytes, on that thread. Pausing in a sensor is equivalent to a scheduling delay and does not change what is sent.
 */
public final class SenderBrake {
    /** The number of consecutive polls without waiting or I/O that counts as spinning. */
    static final int IDLE_POLLS = 20;

    private static final long WAIT_NANOS = Duration.ofMillis(1).toNanos();

    /** The default {@code linger.ms}. */
    private static final long PAUSE_NANOS = Duration.ofMillis(5).toNanos();

    /** Each iteration visits every partition that the producer has ever written. */
    private static final Duration LOOP_PAUSE_PER_STEP = Duration.ofMillis(4);

    private final long loopPauseNanos;
    private int idlePolls;

    private SenderBrake(PollRate rate) {
        this.loopPauseNanos = rate.pause(LOOP_PAUSE_PER_STEP).toNanos();
    }

    /**
     * Installs the brake and returns the producer. Does nothing if this release's sensors are inaccessible.
     *
     * @param slowdown the value of a {@link PollRate}; an {@code int}, because the caller may have another class loader
     */
    public static <K, V> KafkaProducer<K, V> install(KafkaProducer<K, V> producer, int slowdown) {
        try {
            Field field = KafkaProducer.class.getDeclaredField("metrics");
            if (field.trySetAccessible() && field.get(producer) instanceof Metrics metrics) {
                new SenderBrake(new PollRate(slowdown)).listen(metrics);
            }
            return producer;
        } catch (ReflectiveOperationException e) {
            return producer;
        }
    }

    private void listen(Metrics metrics) {
        Sensor bytes = metrics.getSensor("bytes-sent-received:");
        Sensor polls = metrics.getSensor("select-time:");
        if (bytes == null || polls == null) {
            return;
        }
        bytes.add(metrics.metricName("bytes-total", "sunder"), new CumulativeSum() {
            @Override
            public void record(MetricConfig config, double count, long now) {
                super.record(config, count, now);
                idlePolls = 0;
            }
        });
        polls.add(metrics.metricName("pauses-total", "sunder"), new CumulativeSum() {
            @Override
            public void record(MetricConfig config, double waitedNanos, long now) {
                idlePolls = waitedNanos >= WAIT_NANOS ? 0 : Math.min(IDLE_POLLS, idlePolls + 1);
                if (idlePolls == IDLE_POLLS) {
                    super.record(config, 1, now);
                    LockSupport.parkNanos(PAUSE_NANOS);
                }
                if (waitedNanos < loopPauseNanos) {
                    LockSupport.parkNanos(loopPauseNanos - (long) waitedNanos);
                }
            }
        });
    }
}
