package io.sunder.workloads.client;

import io.sunder.workloads.time.Clock;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerInterceptor;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Holds the application's thread within some polls, after the consumer has advanced its position and before it returns
 * the records. A background thread that commits this position meanwhile would lose the records in a crash.
 */
public final class SlowPolls implements ConsumerInterceptor<byte[], byte[]> {
    /** The consumer property with the time for which a poll is held, in milliseconds. */
    static final String PAUSE_MS = "sunder.poll.pause.ms";

    private static final int POLLS_PER_PAUSE = 5;

    private long pauseNanos;
    private int polls;

    @Override
    public void configure(Map<String, ?> properties) {
        pauseNanos = TimeUnit.MILLISECONDS.toNanos(Long.parseLong(String.valueOf(properties.get(PAUSE_MS))));
    }

    @Override
    public ConsumerRecords<byte[], byte[]> onConsume(ConsumerRecords<byte[], byte[]> records) {
        if (!records.isEmpty() && ++polls % POLLS_PER_PAUSE == 0) {
            try {
                Clock.system().sleep(pauseNanos);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt(); // the consumer would swallow an exception
            }
        }
        return records;
    }

    @Override
    public void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        // The history has the committed offsets from the coordinator.
    }

    @Override
    public void close() {
        // The interceptor holds no resources.
    }
}
