package io.sunder.histories.check.index;

import io.sunder.histories.check.index.GroupProgress.CommitAhead;
import io.sunder.histories.check.index.GroupProgress.Consumption;
import io.sunder.histories.check.index.GroupProgress.HighFetch;
import io.sunder.histories.check.index.GroupProgress.LowFetch;
import io.sunder.histories.check.position.ConsumerPosition;
import io.sunder.histories.check.position.Consumers;
import io.sunder.histories.check.position.ObservedGroup;
import io.sunder.histories.check.position.TrackedConsumer;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.Contract.Assignment;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.OpenOperation;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Adds the commits, acknowledgements and consumed ranges of groups to the indexes of the partitions. */
final class Groups {
    private final IntFunction<PartitionIndex> partitions;
    private final Consumers consumers;
    private Assignment assignment = Assignment.ASSIGN;

    /** Creates an empty index; {@code partitions} returns the index of a partition by its id. */
    Groups(IntFunction<PartitionIndex> partitions, Consumers consumers) {
        this.partitions = partitions;
        this.consumers = consumers;
    }

    void contract(Contract found) {
        assignment = found.assignment();
    }

    private GroupProgress progress(ObservedGroup group, int partition) {
        return partitions.apply(partition).addProgress(group);
    }

    void commitInvoked(Event event, OpenOperation operation) {
        ObservedGroup group = consumers.groupOf(event);
        group.onCommit();
        for (int i = 0; i < event.partitionCount(); i++) {
            progress(group, event.partition(i)).commits().invoked(event.process(), event.endOffset(i), event.index());
            operation.note(event.partition(i), Records.NONE, event.endOffset(i));
        }
    }

    void commitCompleted(Event event, OpenOperation operation) {
        Optional<TrackedConsumer> member =
                consumers.find(event.process()).filter(one -> one.group().isPresent());
        ObservedGroup group = consumers.groupOf(event);
        for (int note = 0; note < operation.notes(); note++) {
            int partition = operation.partition(note);
            GroupProgress progress = progress(group, partition);
            if (event.type() != EventType.FAIL) {
                progress.committedOutsideTransaction(operation.mark(note), operation.invokeIndex(), event.index());
            }
            Commits commits = progress.commits();
            switch (event.type()) {
                case OK -> {
                    commits.acknowledged(event.process(), operation.mark(note), operation.invokeIndex(), event.index());
                    member.ifPresent(one -> one.committed(partition, operation.invokeIndex(), event));
                    committed(progress, member.map(one -> one.position(partition)), operation.mark(note), event);
                }
                case FAIL -> commits.failed(event.process(), event.index());
                case INFO, INVOKE -> commits.outcomeUnknown(event.process(), event.index());
            }
        }
    }

    private static void committed(GroupProgress progress, Optional<ConsumerPosition> at, long offset, Event event) {
        long position = at.map(ConsumerPosition::next).orElse((long) Records.NONE);
        long receivedUntil = position == Records.NONE ? progress.received().end() : position;
        if (receivedUntil != Records.NONE
                && offset > receivedUntil
                && !progress.received().covers(receivedUntil, offset)) {
            progress.commitsAhead().add(new CommitAhead(event.process(), receivedUntil, offset, event.index()));
        }
    }

    /** Records the offsets that the coordinator returned, if the group's commits do not account for them. */
    void offsetsFetched(Event event, OpenOperation operation) {
        if (event.type() != EventType.OK) {
            return;
        }
        ObservedGroup group = consumers.groupOf(event);
        for (int i = 0; i < event.partitionCount(); i++) {
            GroupProgress progress = progress(group, event.partition(i));
            long offset = event.endOffset(i);
            Commits commits = progress.commits();
            Optional<Commits.Floor> committed = commits.floorSince(operation.invokeIndex());
            if (committed.isPresent() || (assignment == Assignment.SHARE && offset > 0)) {
                progress.countComparedCommit();
            }
            committed
                    .filter(floor -> offset < floor.offset())
                    .ifPresent(floor -> progress.lowFetches()
                            .add(new LowFetch(offset, operation.invokeIndex(), event.index(), floor)));
            commits.returned(offset, operation.invokeIndex(), event.index());
            // Before its first commit, a consumer group may start anywhere.
            long from = assignment == Assignment.SHARE ? 0 : commits.highest();
            if (from >= 0 && offset > from && !progress.received().covers(from, offset)) {
                long receivedEnd = group.autoCommits() ? progress.received().end() : Long.MAX_VALUE;
                progress.highFetches().add(new HighFetch(from, offset, receivedEnd, event.index()));
            }
            if (group.autoCommits() && offset >= 0) {
                commits.observed(event.process(), offset, event.index());
            }
        }
    }

    /** Records that a share group member acknowledged records. */
    void acknowledged(Event event) {
        ObservedGroup group = consumers.groupOf(event);
        for (int range = 0; range < event.ranges() && event.type() == EventType.OK; range++) {
            progress(group, event.rangePartition(range)).acknowledged(event.rangeStart(range), event.index());
        }
    }

    /**
     * Records the ranges that a transaction declares as consumed, or else those that it has polled as a member. If it
     * commits, the group continues after the declared ranges.
     *
     * @param transaction the transaction's id in {@link Transactions}, or {@link Records#NONE}
     */
    void consumed(Event event, OpenOperation operation, int transaction) {
        if (event.ranges() == 0) {
            for (int polled = 0; transaction != Records.NONE && polled < event.groups(); polled++) {
                processed(consumers.of(event.process()), event, polled, transaction);
            }
            return;
        }
        ObservedGroup group = consumers.groupOf(event);
        group.onCommit();
        for (int range = 0; range < event.ranges(); range++) {
            GroupProgress progress = progress(group, event.rangePartition(range));
            long end = event.rangeEnd(range);

            if (hasPolled(event, event.rangePartition(range))) {
                progress.polls().polled(event.process(), event.rangeStart(range), event.index());
            }
            progress.consumptions().add(new Consumption(event.rangeStart(range), end, transaction, true));
            if (event.type() == EventType.OK) {
                progress.commits().acknowledged(event.process(), end, operation.invokeIndex(), event.index());
            } else if (event.type() == EventType.INFO) {
                progress.commits().invoked(event.process(), end, event.index());
                progress.commits().outcomeUnknown(event.process(), event.index());
            }
        }
    }

    private static boolean hasPolled(Event event, int partition) {
        return IntStream.range(0, event.groups())
                .anyMatch(group ->
                        event.groupPartition(group) == partition && event.groupStart(group) < event.groupEnd(group));
    }

    private void processed(TrackedConsumer consumer, Event event, int polled, int transaction) {
        int first = event.groupStart(polled);
        int end = event.groupEnd(polled);
        if (consumer.isSubscribed()
                && first < end
                && event.type() != EventType.FAIL
                && event.recordOffset(first) != Event.UNKNOWN_OFFSET) {
            long from = event.recordOffset(first);
            long to = event.recordOffset(end - 1) + 1;
            GroupProgress progress = progress(consumer.group().orElseThrow(), event.groupPartition(polled));
            progress.polls().polled(event.process(), from, event.index());
            progress.consumptions().add(new Consumption(from, to, transaction, false));
        }
    }
}
