package io.sunder.workloads.workload;

import io.sunder.workloads.client.ClientErrors;
import io.sunder.workloads.client.RecordedReader;
import io.sunder.workloads.time.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.WakeupException;

/**
 * Reads repeatedly until it is stopped. After a fatal error, the consumer is recorded as crashed and replaced by a new
 * consumer and process, which starts from the beginning. So is a consumer whose assignment lacks partitions that were
 * added.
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

        /** Returns the number of records that the last read has returned. */
        default int records() {
            return 0;
        }
    }

    /** Polls continuously. It pauses after an empty poll, and for the {@link PollRate} of many partitions. */
    abstract static class Polling<R extends RecordedReader> implements Reading<R> {
        static final Duration POLL_TIMEOUT = Duration.ofMillis(250);

        /**
         * The minimum interval between empty polls. A poll can return empty before its timeout, for example after a
         * transaction marker, and such polls would otherwise flood the history.
         */
        private static final Duration EMPTY_POLL_INTERVAL = Duration.ofMillis(100);

        private static final Duration POLL_INTERVAL_PER_STEP = Duration.ofMillis(20);

        /** A poll with this many records shows a backlog, which is read at once. */
        private static final int BACKLOG_RECORDS = 50;

        private final Clock clock;
        private int records;

        Polling(Clock clock) {
            this.clock = clock;
        }

        @Override
        public final Duration read(R consumer) {
            long start = clock.nanoTime();
            records = 0;
            records = consumer.poll(POLL_TIMEOUT);
            polled(consumer, records);
            if (records >= BACKLOG_RECORDS) {
                return Duration.ZERO;
            }
            Duration interval = records > 0 ? consumer.pollRate().pause(POLL_INTERVAL_PER_STEP) : EMPTY_POLL_INTERVAL;
            return interval.isZero() ? interval : interval.minusNanos(clock.nanoTime() - start);
        }

        @Override
        public final int records() {
            return records;
        }

        /** Called after each poll with the number of records returned. */
        void polled(R consumer, int records) {}
    }

    /**
     * How far a consumer lags on purpose.
     *
     * @param start the time until its first read
     * @param rate the records that it processes per second; 0 means all
     * @param over returns whether it must catch up now
     */
    record Pace(Duration start, int rate, BooleanSupplier over) {
        static final Pace PROMPT = new Pace(Duration.ZERO, 0, () -> true);

        Duration processingTime(int records) {
            return rate == 0 ? Duration.ZERO : Duration.ofSeconds(records).dividedBy(rate);
        }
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
    private Pace pace = Pace.PROMPT;

    ReaderWorker(Supplier<R> consumers, Reading<R> reading, Clock clock) {
        this.consumers = consumers;
        this.reading = reading;
        this.clock = clock;
    }

    /** Sets the pace, before the worker runs. */
    ReaderWorker<R> pacedBy(Pace chosen) {
        pace = chosen;
        return this;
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
            pause(pace.start, pace.over);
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
                pause(pace.processingTime(reading.records()), pace.over);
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
        pause(pause, () -> false);
    }

    private void pause(Duration pause, BooleanSupplier over) throws InterruptedException {
        long end = clock.nanoTime() + pause.toNanos();
        long left = pause.toNanos();
        while (left > 0 && !stopping && !over.getAsBoolean()) {
            clock.sleep(Math.min(left, STOP_CHECK_INTERVAL.toNanos()));
            left = end - clock.nanoTime();
        }
    }
}
