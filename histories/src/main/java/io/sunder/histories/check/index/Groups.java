package io.sunder.histories.check.index;

import io.sunder.histories.check.index.GroupProgress.CommitAhead;
import io.sunder.histories.check.index.GroupProgress.Consumption;
import io.sunder.histories.check.index.GroupProgress.HighFetch;
import io.sunder.histories.check.index.GroupProgress.LowFetch;
import io.sunder.histories.check.timeline.Faults;
import io.sunder.histories.history.ClientTrait;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.Contract.Assignment;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.OpenOperation;
import io.sunder.histories.history.read.PartitionIds;
import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Tracks the consumer groups and share groups of a history. Follows each member's position in each partition, and
 * stores unexpected position changes. For a history without groups, the cost is one lookup in an empty map per
 * operation.
 */
public final class Groups {
    private static final String UNNAMED = "";

    private final IntFunction<PartitionIndex> partitions;
    private final PartitionIds partitionIds;
    private final Map<String, ObservedGroup> byName = new LinkedHashMap<>();
    private final Long2ObjectOpenHashMap<GroupMember> members = new Long2ObjectOpenHashMap<>();
    /** Processes that use manual assignment, in a history in which other consumers are implicitly group members. */
    private final LongOpenHashSet manualConsumers = new LongOpenHashSet();

    private final Faults faults;
    private Assignment assignment = Assignment.ASSIGN;
    private boolean resetsToEarliest;
    private boolean logsRebalances;

    /** Creates an empty tracker; {@code partitions} returns the index of a partition by its id. */
    Groups(IntFunction<PartitionIndex> partitions, PartitionIds partitionIds, Faults faults) {
        this.partitions = partitions;
        this.partitionIds = partitionIds;
        this.faults = faults;
    }

    /** Sets the assignment mode of consumers whose assignment is not recorded, and the reset policy of members. */
    void contract(Contract found) {
        assignment = found.assignment();
        resetsToEarliest = found.resetsToEarliest();
        logsRebalances = found.has(ClientTrait.LOGS_REBALANCES);
    }

    /** Returns whether the history may contain groups. */
    boolean any() {
        return assignment != Assignment.ASSIGN || !byName.isEmpty();
    }

    /** Returns the group with a name. If there is only one group, events without a group name refer to it. */
    private ObservedGroup group(String name) {
        if (byName.size() == 1 && (name.isEmpty() || byName.containsKey(UNNAMED))) {
            ObservedGroup only = byName.values().iterator().next();
            if (!name.isEmpty()) {
                only.name = name;
                byName.clear();
                byName.put(name, only);
            }
            return only;
        }
        return byName.computeIfAbsent(name, ObservedGroup::new);
    }

    private GroupProgress progress(ObservedGroup group, int partition) {
        PartitionIndex index = partitions.apply(partition);
        return index.progress(group).orElseGet(() -> {
            GroupProgress progress = new GroupProgress(group);
            index.groups().add(progress);
            return progress;
        });
    }

    void assigned(Event event, OpenOperation operation) {
        boolean subscribes = operation.kind() == OperationKind.SUBSCRIBE;
        if (event.type() == EventType.FAIL || (!subscribes && !any())) {
            return;
        }
        leave(event.process(), event.index());
        if (!subscribes) {
            manualConsumers.add(event.process());
        }
        if (subscribes && event.type() == EventType.OK) {
            ObservedGroup group = group(event.groupName());
            group.autoCommits |= event.autoCommit();
            group.commits |= event.autoCommit();
            join(member(event, group, true, operation.invokeIndex()), event);
        }
    }

    private GroupMember member(Event event, ObservedGroup group, boolean subscribed, long since) {
        group.resetsToEarliest = resetsToEarliest;
        group.logsRebalances = logsRebalances;
        return new GroupMember(event.process(), group, subscribed, event.seekToBeginning(), since, faults);
    }

    private GroupMember join(GroupMember member, Event event) {
        members.put(member.process, member);
        member.group.joined(event.index());
        return member;
    }

    private void leave(long process, long event) {
        GroupMember member = members.remove(process);
        if (member != null) {
            member.group.left(event);
        }
    }

    /** Returns the group of which a process is currently a member. */
    Optional<ObservedGroup> joinedBy(long process) {
        return Optional.ofNullable(members.get(process)).map(member -> member.group);
    }

    /** Forgets a member's position in a partition, because the member reported that it was truncated. */
    void truncated(long process, int partition) {
        GroupMember member = members.get(process);
        if (member != null) {
            member.position(partition).reset();
        }
    }

    /** Removes a terminated process from its group. */
    void terminated(long process, long event) {
        if (!members.isEmpty()) {
            leave(process, event);
        }
    }

    /** Returns the member that polled, or empty if the process uses manual assignment. */
    private Optional<GroupMember> poller(Event event, OpenOperation operation) {
        GroupMember member = members.get(event.process());
        if (member == null && assignment != Assignment.ASSIGN && !manualConsumers.contains(event.process())) {
            member = join(member(event, group(event.groupName()), false, operation.invokeIndex()), event);
        }
        return Optional.ofNullable(member);
    }

    /**
     * Records a completed poll, which may be part of a transaction.
     *
     * @param transaction the transaction's id in {@link Transactions}, or {@link Records#NONE}
     */
    void polled(Event event, OpenOperation operation, int transaction) {
        poller(event, operation).ifPresent(member -> polled(member, event, operation, transaction));
    }

    private void polled(GroupMember member, Event event, OpenOperation operation, int transaction) {
        for (int group = 0; group < event.groups(); group++) {
            applyRebalanceLog(member, event);
            boolean empty = event.groupStart(group) == event.groupEnd(group);
            if (!empty && event.recordOffset(event.groupStart(group)) != Event.UNKNOWN_OFFSET) {
                GroupProgress progress = progress(member.group, event.groupPartition(group));
                member.received(progress, event, group, operation.invokeIndex(), assignment == Assignment.SHARE);
            }
            if (transaction != Records.NONE && event.ranges() == 0 && member.subscribed) {
                processed(member.group, event, group, transaction);
            }
        }
        applyRebalanceLog(member, event);
        if (transaction != Records.NONE && event.type() != EventType.OK) {
            member.resetPositions(); // after an abort, the client rewinds to the committed offsets
        }
    }

    /** A rebalance that a completion lists may have preceded or followed each poll of the operation. */
    private void applyRebalanceLog(GroupMember member, Event event) {
        if (logsRebalances) {
            for (String partition : event.rebalanced()) {
                member.group.rebalancesRecorded = true;
                member.mayHaveBeenReassigned(partitionIds.id(partition));
            }
        }
    }

    /** Records that the group assigned partitions to a member or revoked them. */
    void rebalanced(Event event) {
        ObservedGroup group = groupOf(event);
        group.rebalancesRecorded = true;
        GroupMember known = members.get(event.process());
        GroupMember member = known != null ? known : join(member(event, group, false, event.index()), event);
        for (int i = 0; i < event.partitionCount(); i++) {
            member.onRebalance(progress(group, event.partition(i)), event, i);
        }
    }

    /** Returns the event's group. An event without a group name refers to the group of its process. */
    private ObservedGroup groupOf(Event event) {
        GroupMember member = members.get(event.process());
        return event.groupName().isEmpty() && member != null ? member.group : group(event.groupName());
    }

    void commitInvoked(Event event, OpenOperation operation) {
        ObservedGroup group = groupOf(event);
        group.commits = true;
        for (int i = 0; i < event.partitionCount(); i++) {
            progress(group, event.partition(i)).commits().invoked(event.process(), event.endOffset(i), event.index());
            operation.note(event.partition(i), Records.NONE, event.endOffset(i));
        }
    }

    void commitCompleted(Event event, OpenOperation operation) {
        GroupMember member = members.get(event.process());
        ObservedGroup group = groupOf(event);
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
                    if (member != null) {
                        member.confirmedEvent = operation.invokeIndex();
                    }
                    committed(group, Optional.ofNullable(member), partition, operation.mark(note), event);
                }
                case FAIL -> commits.failed(event.process(), event.index());
                case INFO, INVOKE -> commits.outcomeUnknown(event.process(), event.index());
            }
        }
    }

    private void committed(ObservedGroup group, Optional<GroupMember> member, int partition, long offset, Event event) {
        GroupProgress progress = progress(group, partition);
        long position = member.map(m -> m.position(partition).next).orElse((long) Records.NONE);
        long receivedUntil = position == Records.NONE ? progress.received().end() : position;
        if (receivedUntil != Records.NONE
                && offset > receivedUntil
                && !progress.received().covers(receivedUntil, offset)) {
            progress.commitsAhead().add(new CommitAhead(event.process(), receivedUntil, offset, event.index()));
        }
        member.ifPresent(m -> m.position(partition).offsetFetchAfter = event.index() + 1);
    }

    /** Records the offsets that the coordinator returned, if the group's commits do not account for them. */
    void offsetsFetched(Event event, OpenOperation operation) {
        if (event.type() != EventType.OK) {
            return;
        }
        ObservedGroup group = groupOf(event);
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
                long receivedEnd = group.autoCommits ? progress.received().end() : Long.MAX_VALUE;
                progress.highFetches().add(new HighFetch(from, offset, receivedEnd, event.index()));
            }
            if (group.autoCommits && offset >= 0) {
                commits.observed(event.process(), offset, event.index());
            }
        }
    }

    /** Records that a share group member acknowledged records. */
    void acknowledged(Event event) {
        ObservedGroup group = groupOf(event);
        for (int range = 0; range < event.ranges() && event.type() == EventType.OK; range++) {
            progress(group, event.rangePartition(range)).acknowledged(event.rangeStart(range), event.index());
        }
    }

    /** Records the ranges that a transaction declares as consumed. If it commits, the group continues after them. */
    void consumed(Event event, OpenOperation operation, int transaction) {
        if (event.ranges() == 0) {
            return;
        }
        ObservedGroup group = groupOf(event);
        group.commits = true;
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

    private void processed(ObservedGroup group, Event event, int polled, int transaction) {
        int first = event.groupStart(polled);
        int end = event.groupEnd(polled);
        if (first < end && event.type() != EventType.FAIL && event.recordOffset(first) != Event.UNKNOWN_OFFSET) {
            long from = event.recordOffset(first);
            long to = event.recordOffset(end - 1) + 1;
            GroupProgress progress = progress(group, event.groupPartition(polled));
            progress.polls().polled(event.process(), from, event.index());
            progress.consumptions().add(new Consumption(from, to, transaction, false));
        }
    }

    /** Returns whether a process is in a share group, where delivery order is not guaranteed. */
    boolean shares(long process) {
        return assignment == Assignment.SHARE && !manualConsumers.contains(process);
    }

    public Collection<ObservedGroup> all() {
        return byName.values();
    }
}
