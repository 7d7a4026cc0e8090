package io.sunder.harness.signature;

import io.sunder.histories.check.index.GroupProgress;
import io.sunder.histories.check.index.GroupProgress.Consumption;
import io.sunder.histories.check.index.GroupProgress.OwnerChange;
import io.sunder.histories.check.index.Transactions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Recognizes a member that applied an assignment after the coordinator had withdrawn it. A consumer takes a new
 * partition only in a poll, and omits it from a full heartbeat until then, which the coordinator takes for a revocation.
 * See {@code docs/findings/kafka-stale-assignment.md}.
 */
final class StaleAssignments {
    private final ViolatedPartition partition;
    private final Transactions transactions;
    private final TraceFacts trace;

    /** The events between which a member owned the partition, and what it consumed meanwhile. */
    private record Ownership(Consumption consumed, long assignedEvent, long revokedEvent) {
        boolean overlaps(Ownership other) {
            return assignedEvent != other.assignedEvent
                    && assignedEvent < other.revokedEvent
                    && other.assignedEvent < revokedEvent;
        }
    }

    StaleAssignments(ViolatedPartition partition, TraceFacts trace) {
        this.partition = partition;
        this.transactions = partition.history().transactions();
        this.trace = trace;
    }

    /** Returns the facts of a record that two simultaneous owners processed, if one had such an assignment. */
    Optional<Set<Fact>> ofTwiceProcessed(Violation violation) {
        for (GroupProgress group : partition.index().groups()) {
            List<Ownership> owners = group.consumptions().stream()
                    .filter(consumed -> consumed.from() <= violation.offset() && violation.offset() < consumed.to())
                    .filter(consumed -> transactions.completed(consumed.transaction()) == violation.firstEvent()
                            || transactions.completed(consumed.transaction()) == violation.lastEvent())
                    .flatMap(consumed -> ownership(group, consumed).stream())
                    .toList();
            if (owners.size() == 2
                    && owners.get(0).overlaps(owners.get(1))
                    && owners.stream().anyMatch(this::followedFullHeartbeat)) {
                return Optional.of(Set.of(Fact.TWO_OWNERS, Fact.ASSIGNED_AFTER_FULL_HEARTBEAT));
            }
        }
        return Optional.empty();
    }

    /** An owner that never gave up the partition may have crashed, so it counts only until its transaction ended. */
    private Optional<Ownership> ownership(GroupProgress group, Consumption consumed) {
        long completed = transactions.completed(consumed.transaction());
        List<OwnerChange> changes = group.ownerChanges().stream()
                .filter(change -> change.process() == transactions.process(consumed.transaction()))
                .toList();
        long revoked = changes.stream()
                .filter(change -> change.event() > completed)
                .limit(1)
                .filter(change -> !change.assigned())
                .mapToLong(OwnerChange::event)
                .findFirst()
                .orElse(completed);
        return changes.stream()
                .filter(change -> change.event() < completed)
                .reduce((earlier, later) -> later)
                .filter(OwnerChange::assigned)
                .map(assigned -> new Ownership(consumed, assigned.event(), revoked));
    }

    /** The offset that a transaction sent identifies its member in the trace. */
    private boolean followedFullHeartbeat(Ownership owner) {
        int transaction = owner.consumed.transaction();
        long previousPoll = previousPoll(transactions.process(transaction), owner.assignedEvent);
        MemberHeartbeats heartbeats = trace.memberHeartbeats();
        return heartbeats
                .sentOffsets()
                .filter(sent -> sent.partition().equals(partition.index().name())
                        && sent.offset() == owner.consumed.to()
                        && transactions.invoked(transaction) < sent.eventsBefore()
                        && sent.eventsBefore() <= transactions.completed(transaction))
                .anyMatch(sent -> heartbeats.sentFullHeartbeat(sent.member(), previousPoll, owner.assignedEvent)
                        && heartbeats.remainedMember(sent));
    }

    /** Returns the invocation of the last transaction, and so of the last poll, that a process completed by an event. */
    private long previousPoll(long process, long event) {
        return IntStream.range(0, transactions.size())
                .filter(transaction -> transactions.process(transaction) == process
                        && transactions.invoked(transaction) < transactions.completed(transaction)
                        && transactions.completed(transaction) < event)
                .mapToLong(transactions::invoked)
                .max()
                .orElse(event);
    }
}
