package io.sunder.workloads.client;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.write.HistoryRecorder;
import io.sunder.histories.history.write.PolledRecords;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A consumer of any kind and its logical process. Each read is recorded before it starts and after it completes. A read
 * that throws is recorded as failed, and the exception is rethrown to the caller.
 *
 * <p>Not thread-safe, except for {@link #wakeup()}.
 */
public abstract class RecordedReader {
    private static final Logger LOG = LoggerFactory.getLogger(RecordedReader.class);

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

    final int process;
    final Recording recording;
    final HistoryRecorder history;
    final WorkloadRecords records;
    private final PolledRecords polled = new PolledRecords();

    /** The position after the last fetch from each partition. A fetch may be empty, or have only markers. */
    private final Map<TopicPartition, Long> positions = new HashMap<>();

    private Optional<ClientProgress.Client> client = Optional.empty();
    private boolean ended;

    RecordedReader(Recording recording, WorkloadRecords records) {
        this.process = recording.newProcess();
        this.recording = recording;
        this.history = recording.history();
        this.records = records;
    }

    /** Polls the client once, and tracks the delivered records. */
    abstract ConsumerRecords<byte[], byte[]> receive(Duration timeout);

    /** Aborts a read in which another thread is blocked. */
    public abstract void wakeup();

    /** Closes the client. */
    abstract void close(Duration timeout);

    /** Writes one event of an operation. The error is null unless the operation failed. */
    interface EventWriter {
        void write(EventType type, @Nullable String error);
    }

    /** Performs and records an operation that has no effect on the cluster if it throws. */
    final void recorded(EventWriter writer, Runnable operation) {
        writer.write(EventType.INVOKE, null);
        try {
            operation.run();
        } catch (RuntimeException e) {
            writer.write(EventType.FAIL, ClientErrors.text(e));
            throw e;
        }
        writer.write(EventType.OK, null);
    }

    /** Records a subscription to all topics, which {@code joining} performs. */
    final void subscribe(String group, boolean autoCommit, Runnable joining) {
        recorded(
                (type, error) -> history.subscribe(type, process, group, records.topicNames(), autoCommit, error),
                joining);
        client = Optional.of(recording.progress().group(group, records.names()));
    }

    /** Counts the records that this consumer receives as progress of a client. */
    public final void reportTo(ClientProgress.Client owner) {
        client = Optional.of(owner);
        recording.serves(owner);
    }

    /** Returns whether partitions were added that this consumer was not opened for. */
    public final boolean lacksAddedPartitions() {
        return records.count() < recording.records().existingCount();
    }

    /** Polls once and returns the number of records. */
    public final int poll(Duration timeout) {
        recording.invokePoll(process);
        try {
            pollUnrecorded(timeout);
        } catch (RuntimeException e) {
            recording.failedPoll(process, e);
            throw e;
        }
        recording.okPoll(process, polled);
        return polled.count();
    }

    /** Polls once without recording, as part of a transaction or a recorded poll. The next poll reuses the result. */
    final PolledRecords pollUnrecorded(Duration timeout) {
        ConsumerRecords<byte[], byte[]> received = receiveChecked(timeout);
        polled.clear();
        for (TopicPartition partition : received.partitions()) {
            String name = records.name(partition);
            long first = records.firstOffset(partition);
            for (ConsumerRecord<byte[], byte[]> message : received.records(partition)) {
                if (message.offset() >= first) {
                    add(name, message);
                }
            }
            client.ifPresent(owner -> owner.advanced(name));
        }
        received.nextOffsets().forEach((partition, next) -> {
            Long before = positions.put(partition, next.offset());
            if (before != null
                    && next.offset() > before
                    && !received.partitions().contains(partition)) {
                polled.advancedTo(records.name(partition), next.offset());
            }
        });
        return polled;
    }

    private void add(String partition, ConsumerRecord<byte[], byte[]> message) {
        byte[] inHeader = WorkloadRecords.headerPayload(message.headers().toArray(), message.value() != null);
        long value = records.decode(inHeader == null ? message.value() : inHeader);
        if (records.isForeign(partition, message.offset(), inHeader != null && InputStamp.isOn(message), value)) {
            return;
        }
        Optional<Integer> leaderEpoch = message.leaderEpoch();
        if (leaderEpoch.isPresent() && leaderEpoch.get() >= 0) {
            polled.add(partition, message.offset(), value, leaderEpoch.get());
        } else {
            polled.add(partition, message.offset(), value);
        }
    }

    /** Makes the next record of each partition record its leader epoch, as it must after an assignment. */
    final void resetLeaderEpochs() {
        polled.resetLeaderEpochs();
    }

    /**
     * Polls the client. kafka-clients throws a plain {@link RuntimeException} on a malformed response, which is the
     * broker's fault and must not fail the harness.
     */
    private ConsumerRecords<byte[], byte[]> receiveChecked(Duration timeout) {
        try {
            return receive(timeout);
        } catch (RuntimeException e) {
            throw e.getClass() == RuntimeException.class
                    ? new KafkaException("malformed response: " + e.getMessage(), e)
                    : e;
        }
    }

    /** Records that the process crashed, unless it has already ended. */
    public final void crashed(Throwable error) {
        if (!ended) {
            history.crash(process, ClientErrors.text(error));
            end();
        }
    }

    /** Marks the process as ended. The history must already show why. */
    void end() {
        ended = true;
    }

    /** Closes the client. Errors other than an interrupt are only logged. */
    public final void close() {
        ClientErrors.closeQuietly(LOG, "consumer", () -> close(CLOSE_TIMEOUT));
    }

    /** Returns how often to poll for the partitions of this reader. */
    public final PollRate pollRate() {
        return records.pollRate();
    }
}
