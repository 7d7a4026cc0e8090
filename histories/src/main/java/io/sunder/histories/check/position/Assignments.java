package io.sunder.histories.check.position;

import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.history.Contract.Assignment;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.read.Event;
import it.unimi.dsi.fastutil.ints.Int2ObjectOpenHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The part of the {@link PositionTracker} that gives consumers their partitions, and takes them away. An assignment
 * without a seek keeps the position in a partition that stays assigned (Javadoc of {@code KafkaConsumer.assign}). A
 * seek, a subscription and a rebalance replace it.
 */
final class Assignments {
    private final Consumers consumers;
    private final List<PositionSteps> receivers;
    private Assignment assignment = Assignment.ASSIGN;

    Assignments(Consumers consumers, List<PositionSteps> receivers) {
        this.consumers = consumers;
        this.receivers = receivers;
    }

    /** Sets the kind of the groups, and whether a consumer without a recorded assignment is a member. */
    void setDefault(Assignment ofContract) {
        assignment = ofContract;
    }

    void polled(TrackedConsumer consumer, Event event, long invokeEvent) {
        if (assignment != Assignment.ASSIGN && !consumer.assigned && consumer.group.isEmpty()) {
            joinUnrecorded(consumer, event, invokeEvent);
        }
    }

    void terminated(TrackedConsumer consumer, Event event) {
        leave(consumer, event);
        if (consumer.group.isEmpty()) {
            consumer.positions.values().forEach(at -> end(consumer, at.cursor));
        }
    }

    void assigned(TrackedConsumer consumer, Event event, long invokeEvent) {
        boolean seeks = event.seekToBeginning();
        leave(consumer, event);
        Map<Integer, ConsumerPosition> before = consumer.group.isEmpty() ? consumer.positions.clone() : Map.of();
        if (seeks || (!consumer.assigned && !consumer.hasReceived)) {
            consumer.fetchStarts.add(event.index());
        }
        consumer.positions = new Int2ObjectOpenHashMap<>(); // a final read may still refer to the old map
        consumer.group = Optional.empty();
        consumer.assigned = true;
        consumer.subscribed = event.kind() == OperationKind.SUBSCRIBE;
        consumer.inShareGroup = false;
        consumer.seekEvent = seeks ? event.index() : EventIndex.NONE;
        consumer.emptySince = EventIndex.NONE;
        for (int i = 0; i < event.partitionCount() && !consumer.subscribed; i++) {
            ConsumerPosition kept = before.get(event.partition(i));
            if (kept == null || seeks) {
                PartitionCursor cursor = kept == null ? new PartitionCursor(event.partition(i)) : kept.cursor;
                start(consumer, consumer.newPosition(cursor).cursor, seeks ? 0 : Event.UNKNOWN_OFFSET, event.index());
            } else {
                consumer.positions.put(kept.partition(), kept);
            }
        }
        before.values().stream()
                .filter(at -> !consumer.hasPosition(at.partition()))
                .forEach(at -> end(consumer, at.cursor));
        if (consumer.subscribed) {
            subscribe(consumer, event, invokeEvent);
        }
        receivers.forEach(steps -> steps.assigned(consumer, event));
    }

    private void subscribe(TrackedConsumer consumer, Event event, long invokeEvent) {
        ObservedGroup group = join(consumer, event, invokeEvent);
        group.allMembers.add(consumer.process);
        group.hadSeveralMembers |= group.members > 1;
        group.autoCommits |= event.autoCommit();
        if (event.seekToBeginning()) {
            group.cursors.values().forEach(cursor -> end(consumer, cursor));
        }
        if (event.seekToBeginning() || group.subscribedEvent == EventIndex.NEVER) {
            group.subscribedEvent = event.index();
        }
    }

    private ObservedGroup join(TrackedConsumer consumer, Event event, long invokeEvent) {
        ObservedGroup group = consumers.group(event.groupName());
        group.members++;
        group.changedAt = event.index();
        consumer.group = Optional.of(group);
        consumer.inShareGroup = assignment == Assignment.SHARE;
        consumer.joinEvent = invokeEvent;
        consumer.confirmedEvent = invokeEvent;
        return group;
    }

    /** Adds a consumer to its group, although its subscription is not recorded. */
    private void joinUnrecorded(TrackedConsumer consumer, Event event, long invokeEvent) {
        consumer.positions.values().forEach(at -> end(consumer, at.cursor));
        consumer.positions = new Int2ObjectOpenHashMap<>();
        join(consumer, event, invokeEvent);
        receivers.forEach(steps -> steps.assigned(consumer, event));
    }

    private void leave(TrackedConsumer consumer, Event event) {
        receivers.forEach(steps -> steps.left(consumer));
        consumer.group.ifPresent(group -> {
            group.members--;
            group.changedAt = event.index();
        });
    }

    void start(TrackedConsumer consumer, PartitionCursor cursor, long offset, long event) {
        receivers.forEach(steps -> steps.started(consumer, cursor, event));
        cursor.started = true;
        cursor.reached = offset;
        cursor.next = offset == Event.UNKNOWN_OFFSET ? cursor.next : offset;
    }

    private void end(TrackedConsumer consumer, PartitionCursor cursor) {
        receivers.forEach(steps -> steps.ended(consumer, cursor));
        cursor.started = false;
    }

    void rebalanced(Event event) {
        TrackedConsumer member = consumers.of(event.process());
        if (member.group.isEmpty()) {
            joinUnrecorded(member, event, event.index());
        }
        consumers.groupOf(event).rebalancesRecorded = true;
        member.confirmedEvent = Math.max(member.confirmedEvent, event.enclosingInvokeIndex());
        for (int i = 0; i < event.partitionCount(); i++) {
            ConsumerPosition at = member.position(event.partition(i));
            at.forget();
            if (event.endOffset(i) != Event.REVOKED) {
                acquired(member, at, event.endOffset(i), event);
            }
        }
        receivers.forEach(steps -> steps.rebalanced(member, event));
    }

    private void acquired(TrackedConsumer member, ConsumerPosition at, long offset, Event rebalance) {
        at.offsetFetchAfter = Math.max(at.offsetFetchAfter, rebalance.enclosingInvokeIndex());
        if (!at.cursor.started) {
            start(member, at.cursor, offset, rebalance.index());
        }
        if (offset != Event.UNKNOWN_OFFSET) {
            receivers.forEach(steps -> steps.continued(member, at, offset, true, rebalance));
            at.next = offset;
            at.cursor.next = offset;
        }
        at.event = rebalance.index();
        at.nanos = rebalance.time();
    }
}
