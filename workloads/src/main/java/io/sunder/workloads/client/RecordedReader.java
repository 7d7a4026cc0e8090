package io.sunder.workloads.client;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.HistoryRecorder;
import io.sunder.histories.history.PolledRecords;
import java.time.Duration;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A consumer of some kind with the process for which it reads. Each read is recorded before it starts and after it ended;
 * one that throws is recorded as failed and its exception goes on to the caller, who decides whether to go on.
 *
 * <p>Used by one thread, except {@link #wakeup()}.
 */
public abstract class RecordedReader {
    private static final Logger LOG = LoggerFactory.getLogger(RecordedReader.class);

    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(1);

    final int process;
    final Recording recording;
    final HistoryRecorder history;
    final WorkloadRecords records;
    private final PolledRecords polled = new PolledRecords();
    private boolean member;
    private boolean ended;

    /** @param records of the keys that are read */
    RecordedReader(Recording recording, WorkloadRecords records) {
        this.process = recording.newProcess();
        this.recording = recording;
        this.history = recording.history();
        this.records = records;
    }

    /** Polls the client once, and keeps in mind what it handed out. */
    abstract ConsumerRecords<byte[], byte[]> receive(Duration timeout);

    /** Ends a read that another thread waits in. */
    public abstract void wakeup();

    /** Closes the client. */
    abstract void close(Duration limit);

    /** Writes the event of an operation; only a failed one has an error. */
    interface Row {
        void write(EventType type, @Nullable String error);
    }

    /** Performs and records what has certainly no effect on the cluster where it throws. */
    final void recorded(Row row, Runnable operation) {
        row.write(EventType.INVOKE, null);
        try {
            operation.run();
        } catch (RuntimeException e) {
            row.write(EventType.FAIL, ClientErrors.text(e));
            throw e;
        }
        row.write(EventType.OK, null);
    }

    /** Becomes a member of a group for the topics of all keys, which {@code joining} does. */
    final void subscribe(String group, Runnable joining) {
        recorded((type, error) -> history.subscribe(type, process, group, records.topics(), error), joining);
        member = true;
        recording.group().subscribed(records.names());
    }

    /** Polls once and returns the number of records. */
    public final int poll(Duration timeout) {
        recording.invokePoll(process);
        try {
            take(timeout);
        } catch (RuntimeException e) {
            recording.failedPoll(process, e);
            throw e;
        }
        recording.okPoll(process, polled);
        return polled.count();
    }

    /** Polls once as a part of something else that is recorded. The next poll fills the same instance anew. */
    final PolledRecords take(Duration timeout) {
        ConsumerRecords<byte[], byte[]> received = understood(timeout);
        polled.clear();
        for (TopicPartition partition : received.partitions()) {
            String key = records.name(partition);
            long first = records.firstOffset(partition);
            for (ConsumerRecord<byte[], byte[]> message : received.records(partition)) {
                if (message.offset() >= first) {
                    polled.add(key, message.offset(), records.decode(message.value()));
                    if (member) {
                        recording.group().delivered(key, message.offset());
                    }
                }
            }
        }
        return polled;
    }

    /** kafka-clients throws a bare {@link RuntimeException} at a malformed answer, which is the broker's doing and not ours. */
    private ConsumerRecords<byte[], byte[]> understood(Duration timeout) {
        try {
            return receive(timeout);
        } catch (RuntimeException e) {
            throw e.getClass() == RuntimeException.class
                    ? new KafkaException("an answer that can't be understood: " + e.getMessage(), e)
                    : e;
        }
    }

    /** The process ends here, for a reason that its history should show. */
    public final void crashed(Throwable error) {
        if (!ended) {
            history.crash(process, ClientErrors.text(error));
            end();
        }
    }

    /** The process is over, as its history shows already. */
    void end() {
        ended = true;
    }

    /** Closes the client; an interrupt alone keeps it from that. */
    public final void close() {
        try {
            close(CLOSE_LIMIT);
        } catch (InterruptException e) {
            throw e;
        } catch (KafkaException e) {
            // Every read is recorded by now; that closing complained adds nothing to it.
            LOG.warn("A consumer did not close cleanly", e);
        }
    }
}
