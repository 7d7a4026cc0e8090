package io.sunder.workloads.workload;

import io.sunder.workloads.client.ClientErrors;
import io.sunder.workloads.client.RecordedConsumer;
import io.sunder.workloads.client.WorkloadRecords;
import io.sunder.workloads.time.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.WakeupException;

/**
 * Performs the final read: requests the end offsets, then reads every partition from the beginning up to them. After an
 * error it starts again with a new consumer, until the timeout expires. The timeout starts again whenever the read
 * gets further than before: with small fetches, each request returns only one batch.
 */
public final class FinalReader {
    /** The maximum duration of a read that keeps advancing, as a multiple of its timeout. */
    public static final int MAX_TIMEOUTS = 5;

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(4);
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(500);

    /** The timeout for a position lookup, which usually needs no request. */
    private static final Duration POSITION_TIMEOUT = Duration.ofMillis(100);

    private static final Duration RETRY_BACKOFF = Duration.ofMillis(250);

    /**
     * How long to retry while an end offset is below an acknowledged send. Just after a heal, a deposed leader may
     * still report the end of its own shorter log, and every later record would then appear to be lost.
     */
    private static final Duration STALE_END_OFFSET_TIMEOUT = Duration.ofSeconds(5);

    private final Function<WorkloadRecords, RecordedConsumer> consumers;
    private final WorkloadRecords records;
    private final Supplier<Map<String, Long>> lastAcknowledged;
    private final Clock clock;
    private final BooleanSupplier stopping;
    private volatile Optional<RecordedConsumer> current = Optional.empty();

    /**
     * The result of the final read.
     *
     * @param partitions the progress by partition; empty if the end offsets could not be obtained
     * @param complete whether every existing partition was read from the beginning to its end offset
     * @param attempts the number of consumers used; 0 only if no partition exists or the workload was already closed
     * @param lastError the message of the error that ended the last failed attempt
     */
    public record Extent(
            Map<String, PartitionExtent> partitions, boolean complete, int attempts, Optional<String> lastError) {
        public Extent {
            partitions = Map.copyOf(partitions);
        }
    }

    /** The offset up to which a partition was read (exclusive), and its end offset before the read. */
    public record PartitionExtent(long reached, long endOffset) {
        boolean complete() {
            return reached >= endOffset;
        }
    }

    /** The time at which a read gives up, unless it advances. */
    private final class Deadline {
        private final long timeoutNanos;
        private final long latestNanos;
        private long nanos;
        private long furthest;

        Deadline(Duration timeout) {
            long now = clock.nanoTime();
            this.timeoutNanos = timeout.toNanos();
            this.latestNanos = now + MAX_TIMEOUTS * timeoutNanos;
            this.nanos = now + timeoutNanos;
        }

        void extendIfAdvanced(Map<String, PartitionExtent> partitions) {
            long reached = partitions.values().stream()
                    .mapToLong(PartitionExtent::reached)
                    .sum();
            if (reached > furthest) {
                long now = clock.nanoTime();
                furthest = reached;
                nanos = now + Math.min(timeoutNanos, latestNanos - now);
            }
        }
    }

    /** {@code lastAcknowledged} supplies the highest acknowledged offset of each partition. */
    FinalReader(
            Function<WorkloadRecords, RecordedConsumer> consumers,
            WorkloadRecords records,
            Supplier<Map<String, Long>> lastAcknowledged,
            Clock clock,
            BooleanSupplier stopping) {
        this.consumers = consumers;
        this.records = records;
        this.lastAcknowledged = lastAcknowledged;
        this.clock = clock;
        this.stopping = stopping;
    }

    /** Aborts a read in another thread. {@code stopping} must already return true. */
    void wakeup() {
        current.ifPresent(RecordedConsumer::wakeup);
    }

    Extent read(Duration timeout) {
        Deadline deadline = new Deadline(timeout);
        Map<String, PartitionExtent> partitions = Map.of();
        Optional<String> lastError = Optional.empty();
        int attempts = 0;
        try {
            while (shouldContinue(deadline.nanos) && !complete(partitions)) {
                attempts++;
                Map<String, PartitionExtent> reached = new LinkedHashMap<>();
                lastError = attempt(reached, deadline);
                partitions = reached;
                if (lastError.isPresent() && shouldContinue(deadline.nanos)) {
                    clock.sleep(RETRY_BACKOFF.toNanos());
                }
            }
        } catch (InterruptedException | InterruptException e) {
            Thread.currentThread().interrupt();
        }
        return new Extent(partitions, complete(partitions), attempts, lastError);
    }

    /** Makes one attempt with a new consumer. Updates the progress, and returns the error that ended it, if any. */
    private Optional<String> attempt(Map<String, PartitionExtent> partitions, Deadline deadline)
            throws InterruptedException {
        RecordedConsumer consumer = consumers.apply(records);
        current = Optional.of(consumer);
        try {
            settledEndOffsets(consumer, deadline.nanos)
                    .forEach((partition, end) -> partitions.put(partition, new PartitionExtent(0, end)));
            consumer.assignFromBeginning();
            readToTheEnd(consumer, partitions, deadline);
            return Optional.empty();
        } catch (WakeupException e) {
            return Optional.of("the workload was closed");
        } catch (InterruptException e) {
            throw e;
        } catch (KafkaException | IllegalStateException e) {
            consumer.crashed(e);
            return Optional.of(ClientErrors.text(e));
        } finally {
            current = Optional.empty();
            consumer.close();
        }
    }

    private Map<String, Long> settledEndOffsets(RecordedConsumer consumer, long deadline) throws InterruptedException {
        long settled = Math.min(deadline, clock.nanoTime() + STALE_END_OFFSET_TIMEOUT.toNanos());
        Map<String, Long> ends = consumer.endOffsets(requestTimeout(deadline));
        while (behindAcknowledged(ends) && shouldContinue(settled)) {
            clock.sleep(RETRY_BACKOFF.toNanos());
            ends = consumer.endOffsets(requestTimeout(deadline));
        }
        return ends;
    }

    private Duration requestTimeout(long deadline) {
        Duration left = Duration.ofNanos(Math.max(1, deadline - clock.nanoTime()));
        return left.compareTo(REQUEST_TIMEOUT) < 0 ? left : REQUEST_TIMEOUT;
    }

    private boolean behindAcknowledged(Map<String, Long> ends) {
        Map<String, Long> acknowledged = lastAcknowledged.get();
        return ends.entrySet().stream().anyMatch(end -> end.getValue() <= acknowledged.getOrDefault(end.getKey(), -1L));
    }

    private void readToTheEnd(RecordedConsumer consumer, Map<String, PartitionExtent> partitions, Deadline deadline) {
        while (!complete(partitions) && shouldContinue(deadline.nanos)) {
            try {
                consumer.poll(POLL_TIMEOUT);
            } catch (KafkaException e) {
                if (ClientErrors.isFatalForConsumer(e)) {
                    throw e;
                }
            }
            for (int partition = 0; partition < records.count(); partition++) {
                int index = partition;
                partitions.computeIfPresent(
                        records.name(partition),
                        (name, known) -> known.complete()
                                ? known
                                : new PartitionExtent(
                                        Math.max(known.reached(), consumer.position(index, POSITION_TIMEOUT)),
                                        known.endOffset()));
            }
            deadline.extendIfAdvanced(partitions);
        }
    }

    private boolean complete(Map<String, PartitionExtent> partitions) {
        return partitions.size() == records.count()
                && partitions.values().stream().allMatch(PartitionExtent::complete);
    }

    private boolean shouldContinue(long deadline) {
        return !stopping.getAsBoolean() && deadline - clock.nanoTime() > 0;
    }
}
