package io.sunder.workloads.client;

import io.sunder.histories.history.write.HistoryRecorder;
import io.sunder.workloads.client.RecordedConsumer.Mistake;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * The group state of one consumer: its assigned partitions, and the delivered and committed position in each. Every
 * rebalance is recorded. The progress of a revoked partition is discarded, so that a member never commits offsets for a
 * partition that another member owns. Used only by the consumer's thread.
 */
final class GroupMembership implements ConsumerRebalanceListener {

    /** The timeout for fetching the positions of the partitions assigned in one rebalance. */
    private static final Duration POSITION_TIMEOUT = Duration.ofSeconds(1);

    private static final Duration JOIN_POLL_TIMEOUT = Duration.ofSeconds(1);
    /** After this many long polls without an assignment, the member is assumed to get none. */
    private static final int POLLS_TO_JOIN = 5;

    /** The number of offsets by which {@link Mistake#COMMIT_AHEAD} overshoots. */
    private static final int AHEAD = 5;

    private static final int COMMITS_PER_MISTAKE = 2;

    private final ConsumerClient consumer;
    private final int process;
    private final HistoryRecorder history;
    private final WorkloadRecords records;
    private final Runnable onAssignment;
    private final Map<TopicPartition, Delivered> delivered = new HashMap<>();
    private Optional<Mistake> mistake = Optional.empty();
    private int commits;
    private int pollsToJoin = POLLS_TO_JOIN;
    private String group = "";
    private boolean joined;
    private boolean ended;

    /**
     * The progress in one partition, from the last known committed offset to one past the last delivered one.
     *
     * @param leaderEpoch that of the record before {@code next}, if it is known
     */
    record Delivered(long from, long next, Optional<Integer> leaderEpoch) {
        Delivered(long from, long next) {
            this(from, next, Optional.empty());
        }
    }

    /** Creates a membership that calls {@code onAssignment} before it records an assignment. */
    GroupMembership(
            ConsumerClient consumer,
            int process,
            HistoryRecorder history,
            WorkloadRecords records,
            Runnable onAssignment) {
        this.onAssignment = onAssignment;
        this.consumer = consumer;
        this.process = process;
        this.history = history;
        this.records = records;
    }

    /** Returns the group id, or an empty string before the consumer has subscribed. */
    String group() {
        return group;
    }

    /** Returns whether the member has ever received an assignment, even an empty one. */
    boolean hasJoined() {
        return joined;
    }

    /** Returns the consumer, for a producer that commits its offsets. */
    ConsumerClient client() {
        return consumer;
    }

    /** Subscribes as a member of the configured group, making the {@code deliberate} mistake if it is present. */
    void subscribe(List<String> topics, Optional<Mistake> deliberate) {
        mistake = deliberate;
        group = consumer.group();
        consumer.subscribe(topics, this);
    }

    /**
     * Returns the timeout for the next poll. It is longer while joining: an assignment takes several round trips, which
     * would take a long time with short polls between other work.
     */
    Duration pollTimeout(Duration usual) {
        if (pollsToJoin == 0) {
            return usual;
        }
        pollsToJoin--;
        return JOIN_POLL_TIMEOUT;
    }

    /** Marks the process as ended, so that later rebalances are not recorded. */
    void end() {
        ended = true;
    }

    /** Advances the progress past the records of a poll. */
    void recordDelivery(ConsumerRecords<byte[], byte[]> received) {
        for (TopicPartition partition : received.partitions()) {
            List<ConsumerRecord<byte[], byte[]>> messages = received.records(partition);
            Delivered known = delivered.get(partition);
            long from = known == null ? messages.get(0).offset() : known.from();
            ConsumerRecord<byte[], byte[]> last = messages.getLast();
            delivered.put(partition, new Delivered(from, last.offset() + 1, last.leaderEpoch()));
        }
    }

    /** Returns the delivered but uncommitted ranges. */
    Map<TopicPartition, Delivered> uncommitted() {
        Map<TopicPartition, Delivered> uncommitted = new HashMap<>(delivered);
        uncommitted.values().removeIf(range -> range.next() == range.from());
        if (makes(Mistake.COMMIT_AHEAD)) {
            uncommitted.replaceAll((partition, range) -> new Delivered(range.from(), range.next() + AHEAD));
        }
        return uncommitted;
    }

    /**
     * Converts uncommitted ranges to the offsets of a commit. Without the leader epoch (KIP-320), the next owner may
     * fetch from a deposed leader, find the offset out of range, and reset its position.
     */
    static Map<TopicPartition, OffsetAndMetadata> offsets(Map<TopicPartition, Delivered> uncommitted) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        uncommitted.forEach((partition, range) ->
                offsets.put(partition, new OffsetAndMetadata(range.next(), range.leaderEpoch(), "")));
        return offsets;
    }

    /** Marks all delivered records as committed. */
    void committed() {
        boolean some = !uncommitted().isEmpty();
        if (makes(Mistake.PROCESS_TWICE) && some && ++commits % COMMITS_PER_MISTAKE == 0) {
            seekBack();
        } else {
            advance();
        }
    }

    /** Rewinds to the committed position, so that uncommitted records are delivered again. */
    void rewind() {
        if (makes(Mistake.SKIP_PROCESSING)) {
            advance();
        } else {
            seekBack();
        }
    }

    private boolean makes(Mistake one) {
        return mistake.equals(Optional.of(one));
    }

    private void advance() {
        delivered.replaceAll((partition, range) -> new Delivered(range.next(), range.next()));
    }

    private void seekBack() {
        uncommitted().forEach((partition, range) -> consumer.seek(partition, range.from()));
        delivered.replaceAll((partition, range) -> new Delivered(range.from(), range.from()));
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        joined = true;
        pollsToJoin = 0;
        if (makes(Mistake.FORGET_COMMIT)) {
            consumer.seekToBeginning(partitions);
        }
        Map<String, Long> starts = new TreeMap<>();
        // The wait counts towards the poll interval. If it outlasted that, a single partition without a position would
        // evict the member after every assignment.
        Duration timeout = Collections.min(
                List.of(POSITION_TIMEOUT, consumer.maxPollInterval().dividedBy(2)));
        for (TopicPartition partition : partitions) {
            delivered.remove(partition);
            long start = consumer.position(partition, timeout).orElse(HistoryRecorder.UNKNOWN_OFFSET);
            if (start != HistoryRecorder.UNKNOWN_OFFSET) {
                delivered.put(partition, new Delivered(start, start));
            } else {
                // The coordinator or leader is unavailable; the first record will show the position. Do not wait for
                // the other partitions.
                timeout = Duration.ZERO;
            }
            starts.put(records.name(partition), start);
        }
        onAssignment.run();
        record(starts, List.of(), List.of());
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        release(partitions);
        record(Map.of(), names(partitions), List.of());
    }

    @Override
    public void onPartitionsLost(Collection<TopicPartition> partitions) {
        release(partitions);
        record(Map.of(), List.of(), names(partitions));
    }

    private void release(Collection<TopicPartition> partitions) {
        delivered.keySet().removeAll(partitions);
        pollsToJoin = POLLS_TO_JOIN;
    }

    private List<String> names(Collection<TopicPartition> partitions) {
        return partitions.stream().map(records::name).sorted().toList();
    }

    private void record(Map<String, Long> assigned, List<String> revoked, List<String> lost) {
        boolean changes = !assigned.isEmpty() || !revoked.isEmpty() || !lost.isEmpty();
        if (changes && !ended) {
            history.rebalance(process, group, assigned, revoked, lost);
        }
    }
}
