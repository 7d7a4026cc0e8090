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
 * Keeps a producer's network thread from spinning. While a retried batch waits for the answer to an earlier one, Kafka's {@code Sender}
 * finds a broker ready, drains nothing for it, and polls without a timeout, again and again. So a fault that holds answers back costs a
 * processor for each producer, which the nodes on the same machine then lack.
 *
 * <p>The producer has no setting for this, and calls no plug-in in that loop. But it tells its sensors of each poll and of all bytes, in
 * that thread. A pause there is one that any scheduler might make; what is sent stays the same.
 */
final class SenderBrake {
    /** So many polls in a row without a wait and without a byte are spinning. */
    static final int IDLE_POLLS = 20;

    private static final long WAIT_NANOS = Duration.ofMillis(1).toNanos();

    /** As long as a batch lingers by default. */
    private static final long PAUSE_NANOS = Duration.ofMillis(5).toNanos();

    private int idlePolls;

    private SenderBrake() {}

    /** Returns the producer. One of a release whose sensors are out of reach works without a brake. */
    static <K, V> KafkaProducer<K, V> fitted(KafkaProducer<K, V> producer) {
        try {
            Field field = KafkaProducer.class.getDeclaredField("metrics");
            if (field.trySetAccessible() && field.get(producer) instanceof Metrics metrics) {
                new SenderBrake().listen(metrics);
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
            }
        });
    }
}
