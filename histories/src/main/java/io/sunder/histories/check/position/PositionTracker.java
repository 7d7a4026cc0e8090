package io.sunder.histories.check.position;

import io.sunder.histories.check.position.PositionSteps.Jump;
import io.sunder.histories.check.position.PositionSteps.SkippedRetry;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.check.timeline.Faults;
import io.sunder.histories.history.ClientTrait;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.read.ClientNames;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.HistoryReader.HistoryVisitor;
import io.sunder.histories.history.read.OpenOperation;
import io.sunder.histories.history.read.PartitionIds;
import io.sunder.histories.history.read.TruncatedPosition;
import java.util.List;
import java.util.Map;

/**
 * Follows each consumer's position in each partition through its polls, aborts and {@link Assignments}, and reports
 * the {@link PositionSteps}. A poll that continues at the position allocates nothing here.
 *
 * <p>An abort does not move a consumer, but its client may seek back. The position is then the start or the end of the
 * aborted reads, and the next record shows which. With {@link ClientTrait#REWINDS_AFTER_ABORT} it is the start. A poll
 * without a result has read nothing. A crash, and an operation with an unknown outcome, end the process and with it its
 * positions.
 */
public final class PositionTracker implements HistoryVisitor {
    /** The default of {@code max.poll.interval.ms}. A member that polls less often is removed from the group. */
    private static final long MAX_POLL_INTERVAL_NANOS = 300_000_000_000L;

    private final Consumers consumers;
    private final PartitionIds partitionIds;
    private final Faults faults;
    private final ClientNames clients;
    private final List<PositionSteps> receivers;
    private final Assignments assignments;
    private boolean alwaysRewinds;
    private boolean logsRebalances;
    private long afterGapEvent = EventIndex.NONE;

    /**
     * Creates a tracker that adds the consumers and groups of a history to an empty registry.
     *
     * @param faults the faults up to the current event, which can evict a member
     */
    public PositionTracker(
            Consumers consumers,
            PartitionIds partitionIds,
            Faults faults,
            ClientNames clients,
            PositionSteps... receivers) {
        this.clients = clients;
        this.consumers = consumers;
        this.partitionIds = partitionIds;
        this.faults = faults;
        this.receivers = List.of(receivers);
        this.assignments = new Assignments(consumers, this.receivers);
    }

    @Override
    public void header(HistoryHeader header) {
        Contract contract = header.judgedBy();
        assignments.setDefault(contract.assignment());
        alwaysRewinds = contract.has(ClientTrait.REWINDS_AFTER_ABORT);
        logsRebalances = contract.has(ClientTrait.LOGS_REBALANCES);
    }

    @Override
    public void completed(Event event, OpenOperation operation) {
        boolean assigns = operation.kind() == OperationKind.ASSIGN || operation.kind() == OperationKind.SUBSCRIBE;
        if (assigns && event.type() == EventType.OK) {
            assignments.assigned(consumers.of(event.process()), event, operation.invokeIndex());
        } else if (operation.polls()) {
            polled(consumers.of(event.process()), event, operation);
        } else if (event.type() == EventType.FAIL && event.ranges() > 0) {
            aborted(consumers.of(event.process()), event);
        }
        if (event.type() == EventType.INFO) {
            if (assigns || operation.polls()) {
                consumers.of(event.process()).emptySince = EventIndex.NONE; // its read may not have ended
                consumers.of(event.process()).unknownEvent = event.index();
            }
            if (assigns) {
                consumers.of(event.process()).unknownSeekEvent = event.index();
            }
            crashed(event);
        }
    }

    @Override
    public void crashed(Event event) {
        consumers.find(event.process()).ifPresent(consumer -> assignments.terminated(consumer, event));
    }

    @Override
    public void rebalanced(Event event) {
        assignments.rebalanced(event);
    }

    /** Notes that events are missing before an event. They may have moved any consumer. */
    public void gapBefore(long event) {
        afterGapEvent = event;
    }

    private void polled(TrackedConsumer consumer, Event event, OpenOperation operation) {
        assignments.polled(consumer, event, operation.invokeIndex());
        for (int i = 0; i < receivers.size(); i++) {
            receivers.get(i).polled(consumer, event, operation);
        }
        for (int group = 0; group < event.groups(); group++) {
            applyRebalanceLog(consumer, event);
            received(consumer, event, group, operation.invokeIndex());
        }
        if (event.groups() > 0) {
            consumer.hasReceived = true;
            consumer.emptySince = EventIndex.NONE;
        } else if (event.type() == EventType.OK
                && event.kind() == OperationKind.POLL
                && consumer.emptySince == EventIndex.NONE) {
            consumer.emptySince = event.index();
        }
        if (event.type() == EventType.FAIL && (event.groups() > 0 || event.ranges() > 0)) {
            aborted(consumer, event);
        }
        applyRebalanceLog(consumer, event);
        for (int i = 0; i < event.truncated().size(); i++) {
            truncated(consumer, event.truncated().get(i), event);
        }
    }

    /** A rebalance that a completion lists may have preceded or followed each poll of the operation. */
    private void applyRebalanceLog(TrackedConsumer consumer, Event event) {
        if (logsRebalances && consumer.group.isPresent()) {
            for (String partition : event.rebalanced()) {
                consumer.group.get().rebalancesRecorded = true;
                consumer.position(partitionIds.id(partition)).forget();
            }
        }
    }

    private void received(TrackedConsumer consumer, Event poll, int group, long invokeEvent) {
        ConsumerPosition at = consumer.position(poll.groupPartition(group));
        if (!at.cursor.started) {
            long subscribed = consumer.group.isPresent() ? consumer.group.get().subscribedEvent : EventIndex.NEVER;
            assignments.start(consumer, at.cursor, Event.UNKNOWN_OFFSET, Math.min(subscribed, poll.index()));
        }
        long lowest = poll.groupLowestOffset(group);
        if (lowest != Event.UNKNOWN_OFFSET && !consumer.inShareGroup) {
            continued(consumer, at, lowest, poll);
        }
        for (int i = 0; i < receivers.size(); i++) {
            receivers.get(i).received(consumer, at, poll, group, invokeEvent);
        }
        if (lowest != Event.UNKNOWN_OFFSET) {
            advance(consumer, at, poll, group);
            at.offsetFetchAfter = Math.max(at.offsetFetchAfter, invokeEvent);
        }
        at.cursor.delivered(poll.groupLastOffset(group), !consumer.inShareGroup);
    }

    /** Settles the position from which a poll continues, and notes where the client may return if this one aborts. */
    private void continued(TrackedConsumer consumer, ConsumerPosition at, long offset, Event poll) {
        boolean movable = consumer.group.isPresent() && mayHaveRebalanced(consumer, at, poll);
        boolean firstPoll = at.pollEvent != poll.index();
        if (firstPoll && !at.rewinds.isEmpty()) {
            resumeAfterAbort(consumer, at, offset, movable, poll);
        }
        for (int i = 0; i < receivers.size() && consumer.group.isPresent(); i++) {
            receivers.get(i).continued(consumer, at, offset, movable, poll);
        }
        if (poll.type() == EventType.OK) {
            at.rewinds.clear();
        } else if (firstPoll) {
            at.rewinds.tailMap(offset, false).clear();
            if (at.next != Event.UNKNOWN_OFFSET) {
                at.rewinds.putIfAbsent(at.next, at.event);
            }
            at.rewinds.putIfAbsent(offset, poll.index());
        }
    }

    /**
     * Chooses the possible position that is nearest below the next record. If there is none, the consumer has gone back
     * from the furthest. That is usually the end of the aborted reads, but these may have begun with a step back.
     */
    private void resumeAfterAbort(
            TrackedConsumer consumer, ConsumerPosition at, long offset, boolean movable, Event poll) {
        Map.Entry<Long, Long> start = at.rewinds.floorEntry(offset);
        Map.Entry<Long, Long> furthest =
                at.rewinds.lastKey() > at.next ? at.rewinds.lastEntry() : Map.entry(at.next, at.event);
        if (start == null || start.getKey() > at.next) {
            at.moveTo(furthest.getKey());
            at.event = furthest.getValue();
        } else if (alwaysRewinds || offset < at.next) {
            long to = Math.min(offset, at.next);
            if (start.getKey() < to) {
                Map.Entry<Long, Long> highest = alwaysRewinds ? at.rewinds.lastEntry() : furthest;
                SkippedRetry skip = new SkippedRetry(
                        consumer.process,
                        start.getKey(),
                        to,
                        at.event,
                        highest.getKey(),
                        highest.getValue(),
                        offset,
                        poll.index());
                receivers.forEach(steps -> steps.skippedRetry(consumer, at, skip, movable, poll));
            }
            at.moveTo(to);
        }
    }

    /** A transaction may also declare records as consumed that earlier polls have returned. */
    private void aborted(TrackedConsumer consumer, Event event) {
        for (int range = 0; range < event.ranges(); range++) {
            ConsumerPosition at = consumer.positions.get(event.rangePartition(range));
            if (at != null && at.next != Event.UNKNOWN_OFFSET) {
                at.rewinds.putIfAbsent(event.rangeStart(range), event.index());
            }
        }
        consumer.abortEvent = alwaysRewinds ? EventIndex.NONE : event.index();
    }

    private boolean mayHaveRebalanced(TrackedConsumer member, ConsumerPosition at, Event poll) {
        ObservedGroup group = member.group.orElseThrow();
        if (logsRebalances && at.event == poll.index()) {
            return false; // the operation would list a rebalance between its own polls
        }
        return group.members > 1
                || at.event < Math.max(afterGapEvent, member.unknownEvent)
                || group.changedAt > at.event
                || poll.time() - at.nanos > MAX_POLL_INTERVAL_NANOS
                || faults.clientDisruptedSince(clients.endOf(member.process), member.confirmedEvent);
    }

    /** Moves a position through the records of a poll, and reports each jump. */
    private void advance(TrackedConsumer consumer, ConsumerPosition at, Event poll, int group) {
        boolean withinPoll = false;
        boolean member = consumer.group.isPresent();
        long passed = member || at.next == Event.UNKNOWN_OFFSET ? at.last : at.next - 1;
        for (int i = poll.groupStart(group); i < poll.groupEnd(group); i++) {
            long offset = poll.recordOffset(i);
            if (offset == Event.UNKNOWN_OFFSET) {
                continue;
            }
            boolean fresh = at.pollEvent == EventIndex.NONE;
            boolean back = at.hasPassed(offset);
            if ((back || (offset - 1 > passed && (!fresh || at.seekEvent != EventIndex.NONE)))
                    && !consumer.inShareGroup) {
                long fromEvent = fresh ? at.seekEvent : member ? at.pollEvent : at.event;
                Jump jump = new Jump(back ? at.last : passed, fromEvent, offset, i, withinPoll);
                long movedEvent = (back && !member) ? consumer.unknownSeekEvent : consumer.unknownEvent;
                if (withinPoll || fromEvent >= Math.max(afterGapEvent, movedEvent)) {
                    receivers.forEach(steps -> steps.jumped(consumer, at, jump, poll));
                }
            }
            passed = withinPoll ? Math.max(passed, offset) : offset;
            withinPoll = true;
            at.last = offset;
            at.highest = Math.max(at.highest, offset);
            at.event = poll.index();
            at.pollEvent = poll.index();
            at.truncated = false;
        }
        at.next = PartitionCursor.after(passed);
        at.nanos = poll.time();
    }

    /** A truncation may also have removed only markers and aborted records, which the position had passed. */
    private void truncated(TrackedConsumer consumer, TruncatedPosition reported, Event poll) {
        ConsumerPosition at = consumer.position(partitionIds.id(reported.partition()));
        boolean inherited = at.pollEvent == EventIndex.NONE && consumer.group.isPresent();
        // A rebalance or an abort may have rewound the consumer since its last record.
        long last = reported.position() == Event.UNKNOWN_OFFSET ? at.last : Math.min(at.last, reported.position() - 1);
        if (!at.truncated && (inherited ? reported.position() - 1 : last) >= Math.max(0, reported.divergentOffset())) {
            receivers.forEach(steps -> steps.truncated(consumer, at, reported, last, poll));
            at.truncated = true;
            at.rewinds.clear();
            at.forget();
        }
    }
}
