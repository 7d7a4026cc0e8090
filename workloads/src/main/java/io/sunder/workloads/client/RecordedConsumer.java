package io.sunder.workloads.client;

import io.sunder.histories.history.EventType;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.WakeupException;

/** A consumer whose operations are recorded. It assigns all partitions, requests end offsets, or joins a group. */
public final class RecordedConsumer extends RecordedReader {

    private static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(4);

    private final ConsumerClient consumer;
    private final GroupMembership membership;

    /**
     * A deliberate client mistake, which demonstrates the checkers on a healthy cluster. The first two apply to group
     * members, and the others to transactors.
     */
    public enum Mistake {
        /** Commits offsets beyond the delivered records. */
        COMMIT_AHEAD,
        /** Starts each assigned partition from the beginning, ignoring the committed offset. */
        FORGET_COMMIT,
        /** Periodically consumes the input of the previous committed transaction again. */
        PROCESS_TWICE,
        /** Does not rewind after an abort, and so skips the aborted transaction's input. */
        SKIP_PROCESSING;

        /** Returns whether the mistake is a violation. Committing ahead is only reported as a note. */
        public boolean makesRunsInvalid() {
            return this != COMMIT_AHEAD;
        }

        /** Returns the name used in scenarios. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** Takes ownership of a new consumer, which has no assignment yet and reads the partitions of {@code records}. */
    public RecordedConsumer(ConsumerClient consumer, Recording recording, WorkloadRecords records) {
        super(recording, records);
        this.consumer = consumer;
        this.membership = new GroupMembership(consumer, process, history, records, this::resetLeaderEpochs);
    }

    /** Assigns all partitions and seeks to their beginning. */
    public void assignFromBeginning() {
        resetLeaderEpochs();
        recorded(
                (type, error) -> history.assign(type, process, records.names(), true, error),
                () -> consumer.assignFromBeginning(records.partitions()));
    }

    /** Subscribes to all topics as a member of the configured group, making {@code mistake} if it is present. */
    public void subscribe(Optional<Mistake> mistake) {
        subscribe(consumer.group(), () -> membership.subscribe(records.topics(), mistake));
    }

    /** Returns whether the member has ever received an assignment, even an empty one. */
    public boolean hasJoined() {
        return membership.hasJoined();
    }

    GroupMembership membership() {
        return membership;
    }

    /**
     * Commits the polled records of the partitions that are still assigned. If the outcome is unknown, the process ends
     * and a fatal exception is thrown.
     */
    public void commit() {
        Map<TopicPartition, GroupMembership.Delivered> uncommitted = membership.uncommitted();
        if (uncommitted.isEmpty()) {
            return;
        }
        Map<String, Long> offsets = new TreeMap<>();
        uncommitted.forEach((partition, range) -> offsets.put(records.name(partition), range.next()));
        String group = membership.group();
        history.commit(EventType.INVOKE, process, group, offsets, null);
        try {
            consumer.commitSync(GroupMembership.offsets(uncommitted), COMMIT_TIMEOUT);
        } catch (CommitFailedException | RebalanceInProgressException | ProgramException.Refused e) {
            history.commit(EventType.FAIL, process, group, offsets, ClientErrors.text(e));
            return;
        } catch (RuntimeException e) {
            history.commit(EventType.INFO, process, group, offsets, ClientErrors.text(e));
            end();
            throw e instanceof WakeupException || e instanceof InterruptException
                    ? e
                    : new KafkaException("the outcome of a commit is unknown", e);
        }
        history.commit(EventType.OK, process, group, offsets, null);
        membership.committed();
    }

    @Override
    ConsumerRecords<byte[], byte[]> receive(Duration timeout) {
        ConsumerRecords<byte[], byte[]> received = consumer.poll(timeout);
        membership.recordDelivery(received);
        return received;
    }

    /** Requests the end offsets of all partitions, and returns them in partition order. */
    public Map<String, Long> endOffsets(Duration timeout) {
        history.invokeEndOffsets(process, records.names());
        Map<String, Long> byPartition = new LinkedHashMap<>();
        try {
            Map<TopicPartition, Long> response = consumer.endOffsets(records.partitions(), timeout);
            for (TopicPartition partition : records.partitions()) {
                Long offset = response.get(partition);
                if (offset != null) {
                    byPartition.put(records.name(partition), offset);
                }
            }
        } catch (RuntimeException e) {
            history.completeEndOffsets(EventType.FAIL, process, records.names(), ClientErrors.text(e));
            throw e;
        }
        history.okEndOffsets(process, byPartition);
        return byPartition;
    }

    /** Returns the next offset to poll from a partition, or 0 if the client cannot determine it yet. */
    public long position(int partition, Duration timeout) {
        return consumer.position(records.partition(partition), timeout).orElse(0);
    }

    @Override
    void end() {
        super.end();
        membership.end();
    }

    @Override
    public void wakeup() {
        consumer.wakeup();
    }

    @Override
    void close(Duration timeout) {
        consumer.close(timeout);
    }
}
