package io.sunder.workloads.workload;

import io.sunder.workloads.client.ClientErrors;
import io.sunder.workloads.client.Clock;
import io.sunder.workloads.client.RecordedReader;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.WakeupException;

/**
 * Reads repeatedly until it is stopped. After a fatal error, the consumer is recorded as crashed and replaced by a new
 * consumer and process, which starts from the beginning. So is a consumer whose assignment lacks partitions that were added.
 */
final class ReaderWorker<R extends RecordedReader> implements Runnable {

    /** The read loop's behaviour for one type of consumer. */
    interface Reading<R extends RecordedReader> {
        /** Called once for each new consumer. */
        void start(R consumer);

        /** Reads once and returns how long to pause before the next read. */
        Duration read(R consumer);

        /** Returns whether to close this consumer and continue with a new one. */
        default boolean shouldReplace() {
            return false;
        }
    }

    /** Polls continuously, and pauses only after an empty poll. */
    abstract static class Polling<R extends RecordedReader> implements Reading<R> {
        static final Duration POLL_TIMEOUT = Duration.ofMillis(250);

        /**
         * The minimum interval between empty polls. A poll can return empty before its timeout, for example after a
         * transaction marker, and such polls would otherwise flood the history.
         */
        private static final Duration EMPTY_POLL_INTERVAL = Duration.ofMillis(100);

        private final Clock clock;

        Polling(Clock clock) {
            this.clock = clock;
        }

        @Override
        public final Duration read(R consumer) {
            long start = clock.nanoTime();
            int records = consumer.poll(POLL_TIMEOUT);
            polled(consumer, records);
            return records > 0 ? Duration.ZERO : EMPTY_POLL_INTERVAL.minusNanos(clock.nanoTime() - start);
        }

        /** Called after each poll with the number of records returned. */
        void polled(R consumer, int records) {}
    }

    private static final Duration INITIAL_BACKOFF = Duration.ofMillis(100);
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(5);
    private static final Duration STOP_CHECK_INTERVAL = Duration.ofMillis(100);

    private final Supplier<R> consumers;
    private final Reading<R> reading;
    private final Clock clock;
    private volatile Optional<R> current = Optional.empty();
    private volatile boolean stopping;
    private Duration reopenBackoff = INITIAL_BACKOFF;

    ReaderWorker(Supplier<R> consumers, Reading<R> reading, Clock clock) {
        this.consumers = consumers;
        this.reading = reading;
        this.clock = clock;
    }

    /** Starts no further reads. A read in progress completes normally. */
    void stop() {
        stopping = true;
    }

    /** Aborts the read in progress, which is recorded as failed. */
    void wakeup() {
        current.ifPresent(RecordedReader::wakeup);
    }

    @Override
    public void run() {
        try {
            while (!stopping) {
                R consumer = consumers.get();
                current = Optional.of(consumer);
                try {
                    readUntilFatal(consumer);
                } finally {
                    current = Optional.empty();
                    consumer.close();
                }
                pause(reopenBackoff);
            }
        } catch (InterruptedException | InterruptException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Reads until the worker is stopped or a fatal error occurs. The error is recorded. */
    private void readUntilFatal(R consumer) throws InterruptedException {
        try {
            reading.start(consumer);
            while (!stopping && !reading.shouldReplace() && !consumer.lacksAddedPartitions()) {
                pause(readOnce(consumer));
            }
        } catch (WakeupException e) {
            // The worker is being stopped; the loop in run() checks the flag.
        } catch (InterruptException e) {
            throw e;
        } catch (KafkaException | IllegalStateException e) {
            consumer.crashed(e);
            reopenBackoff = Collections.min(List.of(reopenBackoff.multipliedBy(2), MAX_BACKOFF));
        }
    }

    private Duration readOnce(R consumer) {
        try {
            Duration pause = reading.read(consumer);
            reopenBackoff = INITIAL_BACKOFF;
            return pause;
        } catch (KafkaException e) {
            if (ClientErrors.isFatalForConsumer(e)) {
                throw e;
            }
            return INITIAL_BACKOFF;
        }
    }

    private void pause(Duration pause) throws InterruptedException {
        long end = clock.nanoTime() + pause.toNanos();
        long left = pause.toNanos();
        while (left > 0 && !stopping) {
            clock.sleep(Math.min(left, STOP_CHECK_INTERVAL.toNanos()));
            left = end - clock.nanoTime();
        }
    }
}
