package io.sunder.workloads.client;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.HistoryRecorder;
import io.sunder.histories.history.HistoryRecorder.ProducerNote;
import io.sunder.histories.history.PolledRecords;
import io.sunder.histories.history.RecordedTransaction;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where all clients of a workload record what they do: the history, with the numbering of processes and counters beside it.
 * Thread-safe.
 */
public final class Recording {
    private static final Logger LOG = LoggerFactory.getLogger(Recording.class);

    private final HistoryRecorder history;
    private final WorkloadRecords records;
    private final AtomicInteger nextProcess = new AtomicInteger();
    private final AtomicInteger nextProducer = new AtomicInteger();
    private final Counter sends = new Counter();
    private final Counter polls = new Counter();
    private final GroupDeliveries group = new GroupDeliveries();
    private final AtomicLongArray lastAcknowledged;
    private final AtomicReference<Throwable> failure = new AtomicReference<>();

    /**
     * The progress of a workload at one moment.
     *
     * @param lastAcknowledged highest acknowledged offset by key; a key without a known one is absent
     */
    public record WorkloadStats(Totals send, Totals poll, Map<String, Long> lastAcknowledged) {
        /** Acknowledged sends so far. */
        public long acknowledged() {
            return send.ok();
        }
    }

    /**
     * How many operations of one kind ended in which way so far.
     *
     * @param ok succeeded
     * @param fail certainly had no effect
     * @param info unknown outcome
     * @param inFlight invoked and not yet completed
     */
    public record Totals(long ok, long fail, long info, long inFlight) {}

    /** Counts the events of one kind of operation; cheap under contention. */
    private static final class Counter {
        private final Map<EventType, LongAdder> events = new EnumMap<>(EventType.class);

        Counter() {
            for (EventType type : EventType.values()) {
                events.put(type, new LongAdder());
            }
        }

        void count(EventType type) {
            count(type, 1);
        }

        void count(EventType type, int times) {
            events.get(type).add(times);
        }

        /** While operations run the numbers may be of slightly different moments, but none is negative. */
        Totals totals() {
            long ok = events.get(EventType.OK).sum();
            long fail = events.get(EventType.FAIL).sum();
            long info = events.get(EventType.INFO).sum();
            // Read last: whatever completed above was invoked before.
            long invoked = events.get(EventType.INVOKE).sum();
            return new Totals(ok, fail, info, Math.max(0, invoked - ok - fail - info));
        }
    }

    /** @param records of all keys of the workload */
    public Recording(HistoryRecorder history, WorkloadRecords records) {
        this.history = history;
        this.records = records;
        this.lastAcknowledged = new AtomicLongArray(records.count());
        for (int key = 0; key < records.count(); key++) {
            lastAcknowledged.set(key, HistoryRecorder.UNKNOWN_OFFSET);
        }
    }

    /** The history itself, for what is neither counted nor numbered. */
    public HistoryRecorder history() {
        return history;
    }

    /** The records of all keys. */
    public WorkloadRecords records() {
        return records;
    }

    /** What the clients that subscribe have received. */
    public GroupDeliveries group() {
        return group;
    }

    /** A process number that was never used before. */
    public int newProcess() {
        return nextProcess.getAndIncrement();
    }

    /** A producer's number that was never used before. */
    int newProducer() {
        return nextProducer.getAndIncrement();
    }

    /** Something broke down that is no fault of the cluster's, so that not all is recorded any more. The first one is kept. */
    public void failed(Throwable error) {
        if (failure.compareAndSet(null, error)) {
            LOG.error("A client of the workload failed", error);
        }
    }

    /** The first of what {@link #failed} was told. */
    public Optional<Throwable> failure() {
        return Optional.ofNullable(failure.get());
    }

    void invokeSend(int process, int key, long value, ProducerNote producer) {
        sends.count(EventType.INVOKE);
        history.invokeSend(process, records.name(key), value, producer, records.recordKey(key, value));
    }

    void okSend(int process, int key, long offset, long value) {
        history.completeSend(EventType.OK, process, records.name(key), offset, value, null);
        acknowledged(key, offset);
        sends.count(EventType.OK);
    }

    void failedSend(EventType failOrInfo, int process, int key, long value, String error) {
        history.completeSend(failOrInfo, process, records.name(key), HistoryRecorder.UNKNOWN_OFFSET, value, error);
        sends.count(failOrInfo);
    }

    /** An unknown offset is below all others. */
    private void acknowledged(int key, long offset) {
        lastAcknowledged.accumulateAndGet(key, offset, Math::max);
    }

    void invokeTransaction(int process, RecordedTransaction transaction) {
        sends.count(EventType.INVOKE, transaction.sends());
        history.invokeTransaction(process, transaction);
    }

    /**
     * A transaction ended.
     *
     * @param keys of its sends
     * @param offsets of its sends, as far as known
     * @param error empty where there was none
     */
    void completeTransaction(
            EventType type,
            int process,
            RecordedTransaction transaction,
            List<Integer> keys,
            AtomicLongArray offsets,
            String error) {
        for (int i = 0; i < keys.size(); i++) {
            transaction.sent(i, offsets.get(i));
        }
        history.completeTransaction(type, process, transaction, error.isEmpty() ? null : error);
        sends.count(type, transaction.sends());
        if (type == EventType.OK) {
            for (int i = 0; i < keys.size(); i++) {
                acknowledged(keys.get(i), offsets.get(i));
            }
        }
    }

    void invokePoll(int process) {
        polls.count(EventType.INVOKE);
        history.invokePoll(process);
    }

    void okPoll(int process, PolledRecords polled) {
        history.okPoll(process, polled);
        polls.count(EventType.OK);
    }

    /**
     * A poll threw. A read changes nothing, and kafka-clients does not move a consumer past records of a poll that threw, so
     * every failed read is definite, whatever its error.
     */
    void failedPoll(int process, Throwable error) {
        history.completePoll(EventType.FAIL, process, ClientErrors.text(error));
        polls.count(EventType.FAIL);
    }

    /** The counts now; cheap. */
    public WorkloadStats stats() {
        Map<String, Long> acknowledged = new TreeMap<>();
        for (int key = 0; key < records.count(); key++) {
            long offset = lastAcknowledged.get(key);
            if (offset != HistoryRecorder.UNKNOWN_OFFSET) {
                acknowledged.put(records.name(key), offset);
            }
        }
        return new WorkloadStats(sends.totals(), polls.totals(), acknowledged);
    }
}
