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
 * Who had a committed record, and whether all of them lost it. A committed record stays as long as one replica that is
 * in sync keeps its data (Kafka's design docs, "Replicated logs"; javadoc of acks in ProducerConfig), and with eligible
 * leader replicas as long as one of min-insync-replicas does (KIP-966). So a disk excuses a loss only if its node was
 * in sync, and if all that were in sync lacked their data at the same time.
 *
 * <p>A node lacks its data from the fault's begin until the observer saw it come back into the ISR of another leader,
 * from whom it has fetched all that is committed. One with damaged bytes may come back with them, and counts for good.
 */
final class Copies {
    /** How late the observer may show who is in sync: a leader first waits for a follower, then tells the controller. */
    private static final long ISR_LAG_NANOS = 2_000_000_000L;

    private final List<RecordedFault> faults;
    private final ObservedLeaders elections;

    private record Absence(int node, long from, long until) {
        boolean covers(long time) {
            return from <= time && time < until;
        }
    }

    /** All copies of what was committed were gone at a time, nanoseconds since start. */
    record Loss(Set<Integer> nodes, long time) {
        String words() {
            return "what "
                    + nodes.stream().map(node -> "broker-" + node).collect(Collectors.joining(", "))
                    + " had written was taken from the disk";
        }
    }

    Copies(List<RecordedFault> faults, ObservedLeaders elections) {
        this.faults = faults.stream()
                .filter(fault -> fault.effects().any(Effect.TAKES, Effect.DAMAGES))
                .toList();
        this.elections = elections;
    }

    /**
     * The nodes that lost everything that was committed of a key, if there was such a moment.
     *
     * @param from index of the event from which on it was somewhere
     * @param fromTime its time
     * @param shown index of the event that shows the loss
     */
    Optional<Loss> allLost(String key, long from, long fromTime, long shown, Contract contract) {
        List<Absence> absences = absences(key, from, shown);
        int needed = contract.eligibleLeaderReplicas() ? contract.minInsyncReplicas() : 1;
        for (Absence last : absences) { // most are away when one of them has just gone
            Set<Integer> away = new TreeSet<>();
            absences.stream().filter(one -> one.covers(last.from)).forEach(one -> away.add(one.node));
            if (elections.watched(key)) {
                List<List<Integer>> since = elections.inSyncBetween(key, fromTime - ISR_LAG_NANOS, Long.MAX_VALUE);
                away.removeIf(node -> since.stream().noneMatch(isr -> isr.contains(node)));
            }
            if (away.size() >= needed && noneLeft(key, last.from, away)) {
                return Optional.of(new Loss(away, last.from));
            }
        }
        return Optional.empty();
    }

    private boolean noneLeft(String key, long time, Set<Integer> away) {
        return !elections.watched(key)
                || elections.inSyncBetween(key, time, time + ISR_LAG_NANOS).stream()
                        .anyMatch(away::containsAll)
                || elections.lastStandingUnseen(key, time + ISR_LAG_NANOS).stream()
                        .anyMatch(away::contains);
    }

    /** Whether a node lacked at an event, at that time, what it had had since another one. */
    boolean lacked(String key, int node, long from, long shown, long time) {
        return absences(key, from, shown).stream().anyMatch(absence -> absence.node == node && absence.covers(time));
    }

    private List<Absence> absences(String key, long from, long shown) {
        List<Absence> absences = new ArrayList<>();
        for (RecordedFault fault : faults) {
            if (fault.endIndex().orElse(Long.MAX_VALUE) > from && fault.beginIndex() < shown) {
                Set<Integer> nodes = new HashSet<>(fault.effects().nodes(Effect.TAKES));
                nodes.addAll(fault.effects().nodes(Effect.DAMAGES));
                nodes.forEach(node -> absences.add(new Absence(node, fault.beginTime(), refilled(key, node, fault))));
            }
        }
        return absences;
    }

    /** When the node had everything again, nanoseconds since start; never where nobody saw that. */
    private long refilled(String key, int node, RecordedFault fault) {
        return fault.endTime().isPresent() && !fault.effects().on(node, Effect.DAMAGES)
                ? elections.refilled(key, node, fault.beginTime()).orElse(Long.MAX_VALUE)
                : Long.MAX_VALUE;
    }
}
