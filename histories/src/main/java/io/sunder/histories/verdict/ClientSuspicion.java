package io.sunder.histories.verdict;

import io.sunder.histories.history.Provenance;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The violations for which the client under test may be responsible. A history shows what that client reported, so
 * its bug or its adapter's can look like the broker's.
 *
 * @param client the client library that performed the operations
 * @param kinds the kinds of violation, in report order; not empty
 */
public record ClientSuspicion(Provenance.Software client, List<AnomalyKind> kinds) {
    /** The anomalies in the state of the replicas, which Sunder observes without the client under test. */
    private static final Set<AnomalyKind> OF_REPLICAS = EnumSet.of(
            AnomalyKind.HIGH_WATERMARK_REGRESSION,
            AnomalyKind.COMMITTED_TRUNCATION,
            AnomalyKind.REPLICA_DIVERGENCE,
            AnomalyKind.INCOMPLETE_ISR_MEMBER,
            AnomalyKind.COMMIT_BELOW_MIN_ISR,
            AnomalyKind.EPOCH_REGRESSION,
            AnomalyKind.EPOCH_FORK);

    /** The anomalies in which a broker reports that it has discarded or overwritten committed records. */
    private static final Set<AnomalyKind> EXPLAIN_OTHERS =
            EnumSet.of(AnomalyKind.COMMITTED_TRUNCATION, AnomalyKind.EPOCH_REGRESSION, AnomalyKind.EPOCH_FORK);

    public ClientSuspicion {
        kinds = List.copyOf(kinds);
    }

    /**
     * Returns the suspicion, if a client other than Sunder's own performed the operations. Violations in a partition
     * whose brokers have provably damaged it do not count.
     */
    public static Optional<ClientSuspicion> of(Verdict verdict) {
        Set<String> damaged = verdict.violations().stream()
                .filter(found ->
                        EXPLAIN_OTHERS.contains(found.kind()) || found.kind().isInvariant())
                .flatMap(found -> found.byPartition().keySet().stream())
                .collect(Collectors.toSet());
        List<AnomalyKind> kinds = verdict.violations().stream()
                .filter(found -> !OF_REPLICAS.contains(found.kind())
                        && !found.kind().concernsNode()
                        && !found.kind().concernsApplication())
                .filter(found -> !damaged.containsAll(found.byPartition().keySet()))
                .map(Findings::kind)
                .distinct()
                .toList();
        return verdict.provenance()
                .filter(tested -> !tested.builtInClient() && !kinds.isEmpty())
                .map(tested -> new ClientSuspicion(tested.client(), kinds));
    }

    /** Returns a message that says why the client is suspected, and how to find out. */
    public String describe() {
        boolean order =
                kinds.contains(AnomalyKind.NONMONOTONIC_SEND) || kinds.contains(AnomalyKind.INT_NONMONOTONIC_SEND);
        return "The client under test may be at fault: " + client.describe() + " performed the operations, and a client"
                + " can cause " + kinds.stream().map(AnomalyKind::json).collect(Collectors.joining(", "))
                + ". Compare with a run with '--client java'."
                + (order
                        ? " If the library does not order sends that overlap, its adapter must declare"
                                + " \"ordered-sends\":false."
                        : "");
    }
}
