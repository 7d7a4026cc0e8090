package io.sunder.histories.check.invariant;

import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.check.invariant.RunFacts.Registration;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.MetadataChange.Partition;
import io.sunder.histories.trace.MetadataChange.Reassignment;
import io.sunder.histories.trace.MetadataChange.Status;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The invariants on the controller's elections and reassignments. The metadata log alone proves them, so they neither
 * depend on the model of a partition's logs nor pause its check.
 */
final class ControllerInvariants {
    /** The election of a broker that was not active. */
    private record Election(int leader, Anomaly violation) {}

    /** A reassignment that the controller could have completed. */
    private record Overdue(Set<Integer> target, Anomaly violation) {}

    /** A move of a partition from its original replicas to its target replicas. */
    private record Move(List<Integer> original, List<Integer> target) {
        /**
         * Returns the replicas that the move must wait for: the added ones (KIP-455), and the whole target if the
         * replication factor falls (KAFKA-15665). It waits for no other replica (KAFKA-19975).
         */
        List<Integer> awaited(List<Integer> isr) {
            return without(target.size() < original.size() ? target : without(target, original), isr);
        }

        String describe(String partition) {
            return "the reassignment of " + partition + " from " + original + " to " + target;
        }
    }

    private final RunFacts run;
    private final Map<String, Partition> partitions = new HashMap<>();
    private final List<Election> electionsInBatch = new ArrayList<>();
    private final Map<String, Overdue> overdue = new HashMap<>();

    /** By kind and partition. */
    private final Map<List<?>, List<Anomaly>> violations = new HashMap<>();

    ControllerInvariants(RunFacts run) {
        this.run = run;
    }

    /** Checks a state of a partition, under the name that the history has for it. */
    void onPartition(MetadataChange change, Partition state) {
        Optional<Partition> before = Optional.ofNullable(partitions.put(state.partition(), state));
        boolean elected = before.map(earlier -> earlier.leader() != state.leader())
                .orElse(!change.initial() && state.partitionEpoch() == 0);
        if (elected) {
            run.registration(state.leader())
                    .filter(broker -> broker.state().status() != Status.ACTIVE)
                    .ifPresent(broker ->
                            electionsInBatch.add(new Election(state.leader(), ineligible(change, state, broker))));
        }
        if (before.flatMap(Partition::reassignment).isPresent()
                && state.reassignment().isPresent()) {
            checkCompletion(change, before.get(), state);
            checkProgress(change, before.get(), state);
        }
    }

    /** A broker that is fenced, or that shuts down, does not become a leader (KIP-631, KIP-841). */
    private static Anomaly ineligible(MetadataChange change, Partition state, Registration broker) {
        return FaultySteps.at(
                change,
                AnomalyKind.INELIGIBLE_LEADER,
                state.partition(),
                "the controller elected broker " + state.leader() + " as the leader of " + state.partition()
                        + ", although " + broker.whyInactive(),
                broker.sequence());
    }

    /** Applies a change of a broker. The records of a batch take effect together, so their order does not matter. */
    void onBroker(MetadataChange.Broker broker) {
        if (broker.status() == Status.ACTIVE) {
            electionsInBatch.removeIf(election -> election.leader == broker.broker());
        }
    }

    /** Ends a batch of records. The trace does not delimit batches, so consecutive changes count as one. */
    void onBatchEnd() {
        electionsInBatch.forEach(election -> report(election.violation));
        electionsInBatch.clear();
    }

    /** Forgets a partition of a deleted topic. Its reassignment need not complete. */
    void onDeleted(String partition) {
        partitions.remove(partition);
        overdue.remove(partition);
    }

    /**
     * Checks a state without a reassignment in progress. One record can both start and complete a reassignment. A
     * cancellation is a move to the original replicas, which waits for none.
     */
    private void checkCompletion(MetadataChange change, Partition before, Partition state) {
        Move move = new Move(original(before), state.replicas());
        List<Integer> awaited = move.awaited(state.isr());
        if (!isReassigning(state) && !awaited.isEmpty()) {
            report(FaultySteps.at(
                    change,
                    AnomalyKind.PREMATURE_REASSIGNMENT,
                    state.partition(),
                    "the controller completed " + move.describe(state.partition()) + " with the ISR " + state.isr()
                            + ", which lacks " + awaited));
        }
    }

    /** Follows a reassignment from the first state in which it could have completed, until it has another target. */
    private void checkProgress(MetadataChange change, Partition before, Partition state) {
        Move move = new Move(original(state), target(state));
        Overdue earlier = overdue.get(state.partition());
        if (earlier != null && !earlier.target.equals(Set.copyOf(move.target))) {
            report(earlier.violation);
            overdue.remove(state.partition());
        }
        if (!isReassigning(state)) {
            overdue.remove(state.partition());
        } else if (canComplete(move, before, state)) {
            Anomaly violation = FaultySteps.at(
                    change,
                    AnomalyKind.STALLED_REASSIGNMENT,
                    state.partition(),
                    "the controller never completed " + move.describe(state.partition()) + ", although the ISR "
                            + state.isr() + " had every replica that it must wait for");
            overdue.putIfAbsent(state.partition(), new Overdue(Set.copyOf(move.target), violation));
        }
    }

    /** The controller decides on completion before it elects, so an election from outside the ISR does not count. */
    private static boolean canComplete(Move move, Partition before, Partition state) {
        return before.isr().contains(state.leader())
                && move.awaited(state.isr()).isEmpty()
                && move.target.stream().anyMatch(state.isr()::contains);
    }

    /** Reports the reassignments that are still overdue. Requires that the trace has shown the whole run. */
    void onRunEnd() {
        overdue.values().forEach(reassignment -> report(reassignment.violation));
        overdue.clear();
    }

    /** Returns the violations, in no particular order. */
    Stream<Anomaly> violations() {
        return violations.values().stream().flatMap(List::stream);
    }

    private void report(Anomaly found) {
        List<Anomaly> similar =
                violations.computeIfAbsent(List.of(found.kind(), found.place()), _ -> new ArrayList<>());
        if (similar.size() < PartitionViolations.MAX_REPETITIONS) {
            similar.add(found);
        }
    }

    private static boolean isReassigning(Partition state) {
        return !state.reassignment().orElseThrow().equals(Reassignment.NONE);
    }

    private static List<Integer> original(Partition state) {
        return without(state.replicas(), state.reassignment().orElseThrow().adding());
    }

    private static List<Integer> target(Partition state) {
        return without(state.replicas(), state.reassignment().orElseThrow().removing());
    }

    private static List<Integer> without(List<Integer> brokers, List<Integer> excluded) {
        return brokers.stream().filter(broker -> !excluded.contains(broker)).toList();
    }
}
