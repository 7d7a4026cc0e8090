package io.sunder.workloads.client;

import io.sunder.histories.history.HistoryRecorder;
import io.sunder.workloads.client.RecordedConsumer.Mistake;
import java.time.Duration;
import java.util.Collection;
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
 * What a consumer has of its group: the partitions that it was given, and how far each was handed out and committed. Every
 * rebalance is recorded. A partition that goes takes its progress along, so that a member never commits what another one may
 * have gone on from. Used by the consumer's thread only.
 */
final class GroupMembership implements ConsumerRebalanceListener {

    /** For the positions of all partitions that come with one rebalance. */
    private static final Duration POSITION_LIMIT = Duration.ofSeconds(1);

    private static final Duration POLL_TO_JOIN = Duration.ofSeconds(1);
    /** A member that has heard nothing by then is believed to get nothing. */
    private static final int POLLS_TO_JOIN = 5;

    /** How many offsets a commit is ahead, where that is the mistake. */
    private static final int AHEAD = 5;

    private static final int COMMITS_PER_MISTAKE = 2;

    private final ConsumerClient consumer;
    private final int process;
    private final HistoryRecorder history;
    private final WorkloadRecords records;
    private final Map<TopicPartition, Delivered> delivered = new HashMap<>();
    private Optional<Mistake> mistake = Optional.empty();
    private int commits;
    private int pollsToJoin = POLLS_TO_JOIN;
    private String group = "";
    private boolean joined;
    private boolean over;

    /**
     * How far a partition came.
     *
     * @param from where the group would go on from, as far as this member knows
     * @param next one past the last offset that was handed out
     */
    record Delivered(long from, long next) {}

    GroupMembership(ConsumerClient consumer, int process, HistoryRecorder history, WorkloadRecords records) {
        this.consumer = consumer;
        this.process = process;
        this.history = history;
        this.records = records;
    }

    /** The group's name; empty before the consumer subscribed. */
    String group() {
        return group;
    }

    /** Whether the group has ever told it what it gets, be it nothing. */
    boolean hasJoined() {
        return joined;
    }

    /** The member itself, for a producer that commits for it. */
    ConsumerClient client() {
        return consumer;
    }

    /**
     * Subscribes as a member of the group that the consumer's properties name.
     *
     * @param onPurpose what the member does wrong from now on
     */
    void subscribe(List<String> topics, Optional<Mistake> onPurpose) {
        mistake = onPurpose;
        group = consumer.group();
        consumer.subscribe(topics, this);
    }

    /**
     * How long the next poll should take at most. The group says what a member gets after several answers, and a member that
     * waits for each of them in a short poll between other things has nothing for long.
     */
    Duration pollLimit(Duration usual) {
        if (pollsToJoin == 0) {
            return usual;
        }
        pollsToJoin--;
        return POLL_TO_JOIN;
    }

    /** The process is over: what the group takes from its consumer now belongs to nobody's history. */
    void end() {
        over = true;
    }

    /** A poll brought these. */
    void handedOut(ConsumerRecords<byte[], byte[]> received) {
        for (TopicPartition partition : received.partitions()) {
            List<ConsumerRecord<byte[], byte[]>> messages = received.records(partition);
            Delivered known = delivered.get(partition);
            long from = known == null ? messages.get(0).offset() : known.from();
            delivered.put(
                    partition,
                    new Delivered(from, messages.get(messages.size() - 1).offset() + 1));
        }
    }

    /** What was handed out and not committed, and is to be committed now. */
    Map<TopicPartition, Delivered> uncommitted() {
        Map<TopicPartition, Delivered> uncommitted = new HashMap<>(delivered);
        uncommitted.values().removeIf(part -> part.next() == part.from());
        if (makes(Mistake.COMMIT_AHEAD)) {
            uncommitted.replaceAll((partition, part) -> new Delivered(part.from(), part.next() + AHEAD));
        }
        return uncommitted;
    }

    /** What a commit of these is to say. */
    static Map<TopicPartition, OffsetAndMetadata> offsets(Map<TopicPartition, Delivered> uncommitted) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        uncommitted.forEach((partition, part) -> offsets.put(partition, new OffsetAndMetadata(part.next())));
        return offsets;
    }

    /** All that was handed out is committed. */
    void committed() {
        boolean some = !uncommitted().isEmpty();
        if (makes(Mistake.PROCESS_TWICE) && some && ++commits % COMMITS_PER_MISTAKE == 0) {
            seekBack();
        } else {
            goOn();
        }
    }

    /** What was handed out and not committed is to be handed out again, to whoever has the partition then. */
    void goBack() {
        if (makes(Mistake.SKIP_PROCESSING)) {
            goOn();
        } else {
            seekBack();
        }
    }

    private boolean makes(Mistake one) {
        return mistake.equals(Optional.of(one));
    }

    private void goOn() {
        delivered.replaceAll((partition, part) -> new Delivered(part.next(), part.next()));
    }

    private void seekBack() {
        uncommitted().forEach((partition, part) -> consumer.seek(partition, part.from()));
        delivered.replaceAll((partition, part) -> new Delivered(part.from(), part.from()));
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        joined = true;
        pollsToJoin = 0;
        if (makes(Mistake.FORGET_COMMIT)) {
            consumer.seekToBeginning(partitions);
        }
        Map<String, Long> starts = new TreeMap<>();
        Duration limit = POSITION_LIMIT;
        for (TopicPartition partition : partitions) {
            delivered.remove(partition);
            long start = consumer.position(partition, limit).orElse(HistoryRecorder.UNKNOWN_OFFSET);
            if (start != HistoryRecorder.UNKNOWN_OFFSET) {
                delivered.put(partition, new Delivered(start, start));
            } else {
                // No coordinator or leader tells now; the first record shows it. The others get no time on top.
                limit = Duration.ZERO;
            }
            starts.put(records.name(partition), start);
        }
        record(starts, List.of(), List.of());
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        taken(partitions);
        record(Map.of(), names(partitions), List.of());
    }

    @Override
    public void onPartitionsLost(Collection<TopicPartition> partitions) {
        taken(partitions);
        record(Map.of(), List.of(), names(partitions));
    }

    private void taken(Collection<TopicPartition> partitions) {
        delivered.keySet().removeAll(partitions);
        pollsToJoin = POLLS_TO_JOIN;
    }

    private List<String> names(Collection<TopicPartition> partitions) {
        return partitions.stream().map(records::name).sorted().toList();
    }

    private void record(Map<String, Long> assigned, List<String> revoked, List<String> lost) {
        boolean changes = !assigned.isEmpty() || !revoked.isEmpty() || !lost.isEmpty();
        if (changes && !over) {
            history.rebalance(process, group, assigned, revoked, lost);
        }
    }
}
