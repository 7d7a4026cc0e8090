package io.sunder.workloads.client;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.read.TruncatedPosition;
import io.sunder.histories.history.write.HistoryRecorder;
import io.sunder.histories.history.write.HistoryRecorder.ProducerInfo;
import io.sunder.histories.history.write.PolledRecords;
import io.sunder.histories.history.write.RecordKey;
import io.sunder.histories.history.write.RecordedTransaction;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The state shared by all clients of a workload: the history, process numbering and counters. Thread-safe. */
public final class Recording {
    private static final Logger LOG = LoggerFactory.getLogger(Recording.class);

    private final HistoryRecorder history;
    private final WorkloadRecords records;
    private final AtomicInteger nextProcess;
    private final AtomicInteger nextProducer;
    private final Counter sends;
    private final Counter polls;
    private final ClientProgress progress;
    private final AtomicLongArray lastAcknowledged;
    private final AtomicReference<Throwable> failure;

    /** The client id of the processes that this instance creates. */
    private final Optional<String> clientId;

    /** A snapshot of a workload's progress. */
    public record WorkloadStats(Totals send, Totals poll) {
        /** Returns the number of acknowledged sends. */
        public long acknowledged() {
            return send.ok();
        }
    }

    /** The numbers of operations that succeeded, definitely failed, have an unknown outcome, or are in flight. */
    public record Totals(long ok, long fail, long info, long inFlight) {}

    /** Counts the events of one kind of operation; cheap under contention. */
    private static final class Counter {
        private final Map<EventType, LongAdder> events = new EnumMap<>(EventType.class);

        Counter() {
            for (EventType type : EventType.values()) {
                events.put(type, new LongAdder());
            }
        }

        private LongAdder counter(EventType type) {
            return Objects.requireNonNull(events.get(type));
        }

        void count(EventType type, int times) {
            counter(type).add(times);
        }

        /** Returns the counts. They are not an atomic snapshot, but are never negative. */
        Totals totals() {
            long ok = counter(EventType.OK).sum();
            long fail = counter(EventType.FAIL).sum();
            long info = counter(EventType.INFO).sum();
            // Read last, so that it includes the invocation of every completion counted above.
            long invoked = counter(EventType.INVOKE).sum();
            return new Totals(ok, fail, info, Math.max(0, invoked - ok - fail - info));
        }
    }

    /** Creates a recording. {@code records} covers all partitions of the workload. */
    public Recording(HistoryRecorder history, WorkloadRecords records) {
        this.history = history;
        this.records = records;
        this.nextProcess = new AtomicInteger();
        this.nextProducer = new AtomicInteger();
        this.sends = new Counter();
        this.polls = new Counter();
        this.progress = new ClientProgress();
        this.failure = new AtomicReference<>();
        this.clientId = Optional.empty();
        this.lastAcknowledged = new AtomicLongArray(records.count());
        for (int partition = 0; partition < records.count(); partition++) {
            lastAcknowledged.set(partition, HistoryRecorder.UNKNOWN_OFFSET);
        }
    }

    private Recording(Recording shared, String clientId) {
        this.history = shared.history;
        this.records = shared.records;
        this.nextProcess = shared.nextProcess;
        this.nextProducer = shared.nextProducer;
        this.sends = shared.sends;
        this.polls = shared.polls;
        this.progress = shared.progress;
        this.failure = shared.failure;
        this.lastAcknowledged = shared.lastAcknowledged;
        this.clientId = Optional.of(clientId);
    }

    /** Returns a view of this recording whose new processes belong to the client with this id. */
    Recording ofClient(String id) {
        return new Recording(this, id);
    }

    /** Gives the name of this view's client to the worker that it serves. */
    void serves(ClientProgress.Client worker) {
        clientId.ifPresent(worker::servedBy);
    }

    /** Returns the history, for events that are not counted. */
    public HistoryRecorder history() {
        return history;
    }

    /** Returns the record mapping of all partitions. */
    public WorkloadRecords records() {
        return records;
    }

    /** Returns the progress of the clients since the cluster recovered. */
    public ClientProgress progress() {
        return progress;
    }

    /** Forgets the clients, all of which must be closed, and the offsets that a deleted topic has acknowledged. */
    public void forget(String deletedTopic) {
        progress.clear();
        for (int partition = 0; partition < records.count(); partition++) {
            if (records.partition(partition).topic().equals(deletedTopic)) {
                lastAcknowledged.set(partition, HistoryRecorder.UNKNOWN_OFFSET);
            }
        }
    }

    /** Returns a new process number. */
    public int newProcess() {
        int process = nextProcess.getAndIncrement();
        clientId.ifPresent(id -> history.setClientId(process, id));
        return process;
    }

    /** Returns a new producer number. */
    int newProducer() {
        return nextProducer.getAndIncrement();
    }

    /** Reports a harness failure that makes the recording incomplete. Only the first failure is kept. */
    public void failed(Throwable error) {
        if (failure.compareAndSet(null, error)) {
            LOG.error("A client of the workload failed", error);
        }
    }

    /** Returns the first error passed to {@link #failed}. */
    public Optional<Throwable> failure() {
        return Optional.ofNullable(failure.get());
    }

    void invokeSend(
            int process, int partition, long value, ProducerInfo producer, @Nullable RecordKey key, long lateNanos) {
        sends.count(EventType.INVOKE, 1);
        history.invokeSend(process, records.name(partition), value, producer, key, lateNanos);
    }

    void okSend(int process, int partition, long offset, long value) {
        history.completeSend(EventType.OK, process, records.name(partition), offset, value, null);
        acknowledged(partition, offset);
        sends.count(EventType.OK, 1);
    }

    void failedSend(EventType failOrInfo, int process, int partition, long value, String error) {
        history.completeSend(
                failOrInfo, process, records.name(partition), HistoryRecorder.UNKNOWN_OFFSET, value, error);
        sends.count(failOrInfo, 1);
    }

    /** Updates the highest acknowledged offset. An unknown offset is lower than all others. */
    private void acknowledged(int partition, long offset) {
        lastAcknowledged.accumulateAndGet(partition, offset, Math::max);
        progress.acknowledged(records.name(partition));
    }

    void invokeTransaction(int process, RecordedTransaction transaction, long lateNanos) {
        sends.count(EventType.INVOKE, transaction.sends());
        history.invokeTransaction(process, transaction, lateNanos);
    }

    /**
     * Records the completion of a transaction.
     *
     * @param partitions the partition of each send
     * @param offsets the offset of each send, if known
     * @param error the error message, or an empty string
     */
    void completeTransaction(
            EventType type,
            int process,
            RecordedTransaction transaction,
            List<Integer> partitions,
            AtomicLongArray offsets,
            String error) {
        for (int i = 0; i < partitions.size(); i++) {
            transaction.sent(i, offsets.get(i));
        }
        history.completeTransaction(type, process, transaction, error.isEmpty() ? null : error);
        sends.count(type, transaction.sends());
        if (type == EventType.OK) {
            for (int i = 0; i < partitions.size(); i++) {
                acknowledged(partitions.get(i), offsets.get(i));
            }
        }
    }

    void invokePoll(int process) {
        polls.count(EventType.INVOKE, 1);
        history.invokePoll(process);
    }

    void okPoll(int process, PolledRecords polled) {
        history.okPoll(process, polled);
        polls.count(EventType.OK, 1);
    }

    /**
     * Records a failed poll. The failure is always definite: a read has no effect, and kafka-clients does not advance
     * the position when a poll throws.
     */
    void failedPoll(int process, Throwable error) {
        if (error instanceof LogTruncationException truncation) {
            history.truncatedPoll(process, positions(truncation), ClientErrors.text(error));
        } else {
            history.completePoll(EventType.FAIL, process, ClientErrors.text(error));
        }
        polls.count(EventType.FAIL, 1);
    }

    private List<TruncatedPosition> positions(LogTruncationException truncation) {
        return truncation.offsetOutOfRangePartitions().entrySet().stream()
                .map(position -> new TruncatedPosition(
                        records.name(position.getKey()),
                        position.getValue(),
                        Optional.ofNullable(truncation.divergentOffsets().get(position.getKey()))
                                .map(OffsetAndMetadata::offset)
                                .orElse(HistoryRecorder.UNKNOWN_OFFSET)))
                .toList();
    }

    /** Returns the current counts; cheap. */
    public WorkloadStats stats() {
        return new WorkloadStats(sends.totals(), polls.totals());
    }

    /** Returns the highest acknowledged offset of each partition that has one. */
    public Map<String, Long> lastAcknowledged() {
        Map<String, Long> acknowledged = new TreeMap<>();
        for (int partition = 0; partition < records.count(); partition++) {
            long offset = lastAcknowledged.get(partition);
            if (offset != HistoryRecorder.UNKNOWN_OFFSET) {
                acknowledged.put(records.name(partition), offset);
            }
        }
        return acknowledged;
    }
}
