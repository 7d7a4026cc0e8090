package io.sunder.workloads.client;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.write.HistoryRecorder;
import io.sunder.histories.history.write.HistoryRecorder.ProducerInfo;
import io.sunder.histories.history.write.RecordKey;
import io.sunder.workloads.client.ClientErrors.Attempts;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicIntegerArray;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One producer and the logical processes that send through it, each with at most one send in flight. After a send with
 * an unknown outcome, the process is retired and replaced by a new one.
 *
 * <p>Each partition may occupy only its share of the processes, so that an unavailable partition does not block sends
 * to the others.
 *
 * <p>A single thread sends, so invocations are recorded in the order in which the producer receives the records.
 * Completions arrive on the producer's I/O thread.
 */
public final class ProducerSession {
    private static final Logger LOG = LoggerFactory.getLogger(ProducerSession.class);

    private final ProducerClient producer;
    private final Recording recording;
    private final WorkloadRecords records;
    private final Attempts attemptsOnceQueued;
    private final ProducerInfo info;
    private final BlockingQueue<Integer> idle = new LinkedBlockingQueue<>();
    private final Set<PendingSend> inFlight = ConcurrentHashMap.newKeySet();
    private final AtomicIntegerArray inFlightByPartition;
    private final int processes;
    private int startedProcesses;
    private volatile Optional<ClientProgress.Client> client = Optional.empty();
    private volatile boolean broken;
    private OptionalInt flushProcess = OptionalInt.empty();

    /**
     * Creates a session that takes ownership of a new producer.
     *
     * @param records the partitions to write, which must be a prefix of the recording's partitions
     * @param processes the maximum number of sends in flight
     * @param attemptsOnceQueued {@link Attempts#ONE} if the producer does not retry, otherwise {@link Attempts#SEVERAL}
     * @param info the producer's number and settings, which are recorded with each send
     */
    ProducerSession(
            ProducerClient producer,
            Recording recording,
            WorkloadRecords records,
            int processes,
            Attempts attemptsOnceQueued,
            ProducerInfo info) {
        this.producer = producer;
        this.recording = recording;
        this.records = records;
        this.attemptsOnceQueued = attemptsOnceQueued;
        this.info = info;

        this.inFlightByPartition = new AtomicIntegerArray(records.count());
        this.processes = processes;
    }

    /** Counts the acknowledgements of this producer as progress of a client. */
    public void reportTo(ClientProgress.Client owner) {
        client = Optional.of(owner);
        recording.serves(owner);
    }

    /** Returns whether the producer must be replaced. */
    public boolean broken() {
        return broken;
    }

    /** Takes an idle or a new process, or returns empty if none becomes idle within {@code wait}. */
    public OptionalInt takeIdle(Duration wait) throws InterruptedException {
        if (startedProcesses < processes && idle.isEmpty()) {
            startedProcesses++;
            return OptionalInt.of(recording.newProcess());
        }
        Integer process = idle.poll(wait.toNanos(), TimeUnit.NANOSECONDS);
        return process == null ? OptionalInt.empty() : OptionalInt.of(process);
    }

    /** Releases a process that was taken but did not send. */
    public void release(int process) {
        idle.add(process);
    }

    /** Returns the first partition below its share of processes, searching cyclically from {@code preferred}. */
    public OptionalInt partitionWithCapacity(int preferred) {
        // Rounded up, so that an idle process always finds a partition below its share.
        int sharePerPartition = (processes - 1) / records.existingCount() + 1;
        for (int i = 0; i < records.count(); i++) {
            int partition = (preferred + i) % records.count();
            if (records.exists(partition) && inFlightByPartition.get(partition) < sharePerPartition) {
                return OptionalInt.of(partition);
            }
        }
        return OptionalInt.empty();
    }

    /**
     * Records the invocation, then sends. May block for the producer's {@code max.block.ms}.
     *
     * @param process a process from {@link #takeIdle}
     * @param lateNanos the time since the send was due
     * @return false if the producer rejected the record immediately; the failure is recorded
     */
    public boolean send(int process, int partition, long value, long lateNanos) {
        return send(process, partition, value, records.message(partition, value), lateNanos);
    }

    /** Sends a given record, which stands for {@code value} in the history. */
    public boolean send(
            int process, int partition, long value, ProducerRecord<byte[], byte[]> message, long lateNanos) {
        PendingSend send = new PendingSend(process, partition, value);
        inFlightByPartition.incrementAndGet(partition);
        inFlight.add(send);
        RecordKey key = message.key() == null ? null : new RecordKey(keyName(message.key()), message.value() == null);
        recording.invokeSend(process, partition, value, info, key, lateNanos);
        try {
            // The callback receives the same result as the future.
            var _ = producer.send(message, send);
            return send.isQueued();
        } catch (InterruptException e) {
            send.fail(e);
            return false;
        } catch (RuntimeException e) {
            // send() throws, rather than invoking the callback, only if the producer is closed or in its fatal state.
            broken = true;
            send.fail(e);
            return false;
        }
    }

    /** Different binary keys must have different names. */
    private static String keyName(byte[] key) {
        String text = Utils.utf8(key);
        return text.chars().allMatch(c -> c >= ' ' && c != 0xFFFD)
                ? text
                : "0x" + HexFormat.of().formatHex(key);
    }

    /** Waits until all sends have completed, and records that. May block for {@code delivery.timeout.ms}. */
    public void flush() {
        if (flushProcess.isEmpty()) {
            flushProcess = OptionalInt.of(recording.newProcess());
        }
        int process = flushProcess.getAsInt();
        recording.history().flush(EventType.INVOKE, process, info.number(), null);
        try {
            producer.flush();
        } catch (RuntimeException e) {
            recording.history().flush(EventType.FAIL, process, info.number(), ClientErrors.text(e));
            throw e;
        }
        recording.history().flush(EventType.OK, process, info.number(), null);
    }

    /** Closes the producer. Sends that are still in flight after the timeout are recorded with an unknown outcome. */
    public void close(Duration timeout) {
        try {
            ClientErrors.closeQuietly(LOG, "producer", () -> producer.close(timeout));
        } finally {
            inFlight.forEach(send -> send.complete(
                    EventType.INFO, HistoryRecorder.UNKNOWN_OFFSET, "producer closed before a response arrived"));
        }
    }

    /**
     * A send in flight. It completes only once, although kafka-clients may report an error twice (from {@code send()}
     * and when it discards the queued record) and the session completes abandoned sends.
     */
    private final class PendingSend implements Callback {
        private final int process;
        private final int partition;
        private final long value;
        private final Thread caller = Thread.currentThread();
        private final AtomicBoolean completed = new AtomicBoolean();

        /** Whether {@code send()} has returned. Like {@link #refused}, accessed only by the sending thread. */
        private boolean returned;

        private boolean refused;

        PendingSend(int process, int partition, long value) {
            this.process = process;
            this.partition = partition;
            this.value = value;
        }

        /** Called after {@code send()} returns. Returns false if the callback received an error during that call. */
        boolean isQueued() {
            returned = true;
            return !refused;
        }

        @Override
        public void onCompletion(@Nullable RecordMetadata metadata, @Nullable Exception error) {
            if (error == null && metadata != null) {
                complete(EventType.OK, metadata.hasOffset() ? metadata.offset() : HistoryRecorder.UNKNOWN_OFFSET, "");
            } else {
                fail(error == null ? new IllegalStateException("neither metadata nor error") : error);
            }
        }

        /** Completes the send with an error that was thrown or passed to the callback. */
        void fail(Exception error) {
            boolean insideSend = Thread.currentThread() == caller && !returned;
            if (insideSend) {
                refused = true;
            }
            Attempts attempts = insideSend ? Attempts.NONE : attemptsOnceQueued;
            complete(
                    ClientErrors.sendOutcome(error, attempts),
                    HistoryRecorder.UNKNOWN_OFFSET,
                    ClientErrors.text(error));
            if (ClientErrors.isFatalForProducer(error)) {
                broken = true;
            }
        }

        void complete(EventType type, long offset, String error) {
            if (!completed.compareAndSet(false, true)) {
                return;
            }
            try {
                if (type == EventType.OK) {
                    recording.okSend(process, partition, offset, value);
                    client.ifPresent(owner -> owner.advanced(records.name(partition)));
                } else {
                    recording.failedSend(type, process, partition, value, error);
                }
            } catch (RuntimeException e) {
                // An exception thrown on the producer's I/O thread would only be logged.
                recording.failed(e);
            }
            inFlight.remove(this);
            // Decrement before the process becomes idle; see partitionWithCapacity.
            inFlightByPartition.decrementAndGet(partition);
            idle.add(type == EventType.INFO ? recording.newProcess() : process);
        }
    }
}
