package io.sunder.histories.check;

import io.sunder.histories.check.Faults.RecordedFault;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.FaultEffects.Effect;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Decides whether all replicas that had a committed record lost it. A committed record survives as long as one in-sync
 * replica keeps its data (Kafka's design docs, "Replicated logs"; Javadoc of acks in ProducerConfig). With eligible
 * leader replicas, it survives as long as one of min-insync-replicas does (KIP-966). A disk fault therefore allows a
 * loss only if its node was in sync, and all in-sync replicas lacked their data at the same time.
 *
 * <p>A node lacks its data from the injection of the fault until it is observed to rejoin the ISR under another leader,
 * from which it has then fetched all committed data. A node with corrupted data may rejoin without repairing it, so it
 * never counts as restored.
 */
final class ReplicaDataLoss {
    /**
     * Maximum delay until an ISR change is observed: the leader first waits for the follower, then updates the
     * controller.
     */
    private static final long ISR_LAG_NANOS = 2_000_000_000L;

    private final List<RecordedFault> faults;
    private final ObservedLeaders elections;

    private record Absence(int node, long from, long until) {
        boolean covers(long time) {
            return from <= time && time < until;
        }
    }

    /** The loss of all copies of the committed data, at a time in nanoseconds since start. */
    record Loss(Set<Integer> nodes, long time) {
        String describe() {
            return "the data on "
                    + nodes.stream().map(node -> "broker-" + node).collect(Collectors.joining(", "))
                    + " was deleted or corrupted";
        }
    }

    ReplicaDataLoss(List<RecordedFault> faults, ObservedLeaders elections) {
        this.faults = faults.stream()
                .filter(fault -> fault.effects().any(Effect.DATA_LOSS, Effect.CORRUPTION))
                .toList();
        this.elections = elections;
    }

    /**
     * Returns the moment at which all copies of a partition's committed data were lost, if any.
     *
     * @param from index of the first event at which the data existed
     * @param fromTime the time of that event, in nanoseconds since start
     * @param detectedEvent index of the event that reveals the loss
     */
    Optional<Loss> allLost(String partition, long from, long fromTime, long detectedEvent, Contract contract) {
        List<Absence> absences = absences(partition, from, detectedEvent);
        int needed = contract.eligibleLeaderReplicas() ? contract.minInsyncReplicas() : 1;
        for (Absence last : absences) { // the number of absent nodes peaks at the start of an absence
            Set<Integer> absentNodes = new TreeSet<>();
            absences.stream().filter(one -> one.covers(last.from)).forEach(one -> absentNodes.add(one.node));
            if (elections.isIsrObserved(partition)) {
                List<List<Integer>> since =
                        elections.inSyncBetween(partition, fromTime - ISR_LAG_NANOS, Long.MAX_VALUE);
                absentNodes.removeIf(node -> since.stream().noneMatch(isr -> isr.contains(node)));
            }
            if (absentNodes.size() >= needed && coversIsr(partition, last.from, absentNodes)) {
                return Optional.of(new Loss(absentNodes, last.from));
            }
        }
        return Optional.empty();
    }

    private boolean coversIsr(String partition, long time, Set<Integer> absentNodes) {
        return !elections.isIsrObserved(partition)
                || elections.inSyncBetween(partition, time, time + ISR_LAG_NANOS).stream()
                        .anyMatch(absentNodes::containsAll)
                || elections.inferredLastIsrMember(partition, time + ISR_LAG_NANOS).stream()
                        .anyMatch(absentNodes::contains);
    }

    /** Returns whether, at the given time, a node lacked its data because of a fault between the two events. */
    boolean lacked(String partition, int node, long from, long detectedEvent, long time) {
        return absences(partition, from, detectedEvent).stream()
                .anyMatch(absence -> absence.node == node && absence.covers(time));
    }

    private List<Absence> absences(String partition, long from, long detectedEvent) {
        List<Absence> absences = new ArrayList<>();
        for (RecordedFault fault : faults) {
            if (fault.endIndex().orElse(Long.MAX_VALUE) > from && fault.beginIndex() < detectedEvent) {
                Set<Integer> nodes = new HashSet<>(fault.effects().nodes(Effect.DATA_LOSS));
                nodes.addAll(fault.effects().nodes(Effect.CORRUPTION));
                nodes.forEach(
                        node -> absences.add(new Absence(node, fault.beginTime(), caughtUpAt(partition, node, fault))));
            }
        }
        return absences;
    }

    /**
     * Returns when the node had caught up, in nanoseconds since start, or {@link Long#MAX_VALUE} if that was not
     * observed.
     */
    private long caughtUpAt(String partition, int node, RecordedFault fault) {
        return fault.endTime().isPresent() && !fault.effects().on(node, Effect.CORRUPTION)
                ? elections.rejoinedIsrAt(partition, node, fault.beginTime()).orElse(Long.MAX_VALUE)
                : Long.MAX_VALUE;
    }
}
