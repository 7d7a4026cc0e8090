package io.sunder.workloads.client;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.write.HistoryRecorder;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.WakeupException;

/** A consumer whose operations are recorded. It assigns all partitions, requests end offsets, or joins a group. */
public final class RecordedConsumer extends RecordedReader {

    private final ConsumerClient consumer;
    private final GroupMembership membership;
    private final Duration commitTimeout;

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
        this(consumer, recording, records, ClientDefaults.apiTimeout(Map.of()));
    }

    /** {@code commitTimeout} limits each request that commits offsets or fetches them. */
    RecordedConsumer(ConsumerClient consumer, Recording recording, WorkloadRecords records, Duration commitTimeout) {
        super(recording, records);
        this.commitTimeout = commitTimeout;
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
        subscribe(mistake, false);
    }

    /** Subscribes as a member whose client library, if {@code autoCommit} is set, is configured to commit by itself. */
    public void subscribe(Optional<Mistake> mistake, boolean autoCommit) {
        subscribe(consumer.group(), autoCommit, () -> membership.subscribe(records.topics(), mistake));
    }

    /** Returns whether the member has ever received an assignment, even an empty one. */
    public boolean hasJoined() {
        return membership.hasJoined();
    }

    GroupMembership membership() {
        return membership;
    }

    /**
     * Requests the committed offsets of the workload's partitions, if the client can. A failure is fatal: after a
     * timeout, Kafka's consumer would return the response to this request from the next call.
     */
    public void fetchCommittedOffsets() {
        if (!consumer.fetchesCommittedOffsets()) {
            return;
        }
        List<TopicPartition> partitions = records.partitions();
        Map<String, Long> offsets = new TreeMap<>();
        partitions.forEach(partition -> offsets.put(records.name(partition), HistoryRecorder.UNKNOWN_OFFSET));
        history.committedOffsets(EventType.INVOKE, process, membership.group(), offsets, null);
        try {
            consumer.committed(new LinkedHashSet<>(partitions), commitTimeout)
                    .forEach((partition, committed) -> offsets.put(
                            records.name(partition),
                            committed == null ? HistoryRecorder.UNKNOWN_OFFSET : committed.offset()));
        } catch (RuntimeException e) {
            history.committedOffsets(EventType.FAIL, process, membership.group(), offsets, ClientErrors.text(e));
            recording.progress().requestCompleted(OperationKind.COMMITTED_OFFSETS, false);
            throw fatal("the committed offsets could not be fetched", e);
        }
        history.committedOffsets(EventType.OK, process, membership.group(), offsets, null);
        recording.progress().requestCompleted(OperationKind.COMMITTED_OFFSETS, true);
    }

    /**
     * Commits the polled records of the partitions that are still assigned. If the outcome is unknown, the process ends
     * and a fatal exception is thrown.
     *
     * @param metadataBytes the size of the metadata that one of the offsets has; a broker may reject that one alone
     */
    public void commit(int metadataBytes) {
        Map<TopicPartition, GroupMembership.Delivered> uncommitted = membership.uncommitted();
        if (uncommitted.isEmpty()) {
            return;
        }
        Map<String, Long> offsets = new TreeMap<>();
        uncommitted.forEach((partition, range) -> offsets.put(records.name(partition), range.next()));
        String group = membership.group();
        history.commit(EventType.INVOKE, process, group, offsets, null);
        Map<TopicPartition, OffsetAndMetadata> request = GroupMembership.offsets(uncommitted);
        request.compute(
                Collections.min(request.keySet(), Comparator.comparing(records::name)),
                (partition, plain) ->
                        new OffsetAndMetadata(plain.offset(), plain.leaderEpoch(), "m".repeat(metadataBytes)));
        try {
            consumer.commitSync(request, commitTimeout);
        } catch (CommitFailedException | RebalanceInProgressException | ProgramException.Refused e) {
            history.commit(EventType.FAIL, process, group, offsets, ClientErrors.text(e));
            recording.progress().requestCompleted(OperationKind.COMMIT, false);
            return;
        } catch (RuntimeException e) {
            history.commit(EventType.INFO, process, group, offsets, ClientErrors.text(e));
            recording.progress().requestCompleted(OperationKind.COMMIT, false);
            end();
            throw fatal("the outcome of a commit is unknown", e);
        }
        history.commit(EventType.OK, process, group, offsets, null);
        recording.progress().requestCompleted(OperationKind.COMMIT, true);
        membership.committed();
    }

    private static RuntimeException fatal(String message, RuntimeException cause) {
        return cause instanceof WakeupException || cause instanceof InterruptException
                ? cause
                : new KafkaException(message, cause);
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
