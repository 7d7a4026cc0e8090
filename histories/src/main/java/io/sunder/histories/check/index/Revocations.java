package io.sunder.histories.check.index;

import io.sunder.histories.check.position.ConsumerPosition;
import io.sunder.histories.check.position.PositionSteps;
import io.sunder.histories.check.position.TrackedConsumer;
import io.sunder.histories.history.read.Event;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Follows the partitions that the members of groups have given up, and stores the polls that return their records. */
public final class Revocations implements PositionSteps {
    /** For each process and partition, the event of the callback that gave it up. */
    private final Map<Long, Map<Integer, Long>> revoked = new HashMap<>();

    private final Map<Integer, List<RevokedRead>> reads = new HashMap<>();

    /**
     * The first poll that returned records of a partition after a member had given it up.
     *
     * @param offset that of the first such record
     * @param withinPoll whether the callback ran during the same operation
     */
    public record RevokedRead(long process, long revokedEvent, long pollEvent, long offset, boolean withinPoll) {}

    /** Returns the reads of one partition, in the order of the history. */
    public List<RevokedRead> reads(int partition) {
        return List.copyOf(reads.getOrDefault(partition, List.of()));
    }

    /** Forgets all revocations, because missing events may have assigned the partitions again. */
    void gap() {
        revoked.clear();
    }

    @Override
    public void left(TrackedConsumer consumer) {
        revoked.remove(consumer.process());
    }

    /** An event that both revokes and assigns a partition leaves it assigned. */
    @Override
    public void rebalanced(TrackedConsumer member, Event event) {
        Map<Integer, Long> ofMember = revoked.computeIfAbsent(member.process(), process -> new HashMap<>());
        for (int i = 0; i < event.partitionCount(); i++) {
            if (event.endOffset(i) == Event.REVOKED) {
                ofMember.putIfAbsent(event.partition(i), event.index());
            }
        }
        for (int i = 0; i < event.partitionCount(); i++) {
            if (event.endOffset(i) != Event.REVOKED) {
                ofMember.remove(event.partition(i));
            }
        }
    }

    @Override
    public void received(TrackedConsumer consumer, ConsumerPosition at, Event poll, int group, long invokeEvent) {
        Map<Integer, Long> ofMember = consumer.group().isPresent() ? revoked.get(consumer.process()) : null;
        Long revokedEvent = ofMember == null ? null : ofMember.get(at.partition());
        if (revokedEvent == null) {
            return;
        }
        RevokedRead read = new RevokedRead(
                consumer.process(),
                revokedEvent,
                poll.index(),
                poll.groupLowestOffset(group),
                revokedEvent > invokeEvent);
        List<RevokedRead> ofPartition = reads.computeIfAbsent(at.partition(), partition -> new ArrayList<>());
        if (ofPartition.stream()
                .noneMatch(known -> known.revokedEvent() == revokedEvent && known.withinPoll() == read.withinPoll())) {
            ofPartition.add(read);
        }
    }
}
