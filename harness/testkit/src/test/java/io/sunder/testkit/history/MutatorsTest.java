package io.sunder.testkit.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.testkit.history.HistoryGenerator.HistoryShape;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every kind of anomaly can be planted, and mutators are deterministic. */
class MutatorsTest {
    /** The kinds without a mutator, with the reason. A kind that has neither a mutator nor a reason fails the test. */
    private static final Map<String, String> EXEMPT = Map.ofEntries(
            Map.entry("node-exit", "generated histories have no nodes"),
            Map.entry("lost-metadata", "generated histories have no metadata; see QuorumHealthTest"),
            Map.entry("removed-leader", "generated histories have no controllers; see QuorumHealthTest"),
            Map.entry("stale-voters", "generated histories have no controllers; see QuorumHealthTest"),
            Map.entry("stalled-metadata", "generated histories have no metadata; see QuorumHealthTest"),
            Map.entry("metadata-divergence", "generated histories have no metadata; see BrokerStateTest"),
            Map.entry("misplaced-replica", "generated histories have no log directories; see BrokerStateTest"),
            Map.entry("stalled-move", "generated histories have no log directories; see BrokerStateTest"),
            Map.entry("offline-log-dir", "generated histories have no log directories; see BrokerStateTest"),
            Map.entry("incomplete-flush", "generated histories have no flushes; see FlushesTest"),
            Map.entry("revoked-read", "generated histories have no reads within a rebalance; see RevokedReadsTest"),
            Map.entry("fatal-error", "generated histories have no errors of clients; see FatalErrorsTest"),
            Map.entry("lost-result", "generated histories have no application; see MutatedResultsTest"),
            Map.entry("duplicate-result", "generated histories have no application; see MutatedResultsTest"),
            Map.entry("unexpected-result", "generated histories have no application; see MutatedResultsTest"),
            Map.entry("reordered-result", "generated histories have no application; see MutatedResultsTest"),
            Map.entry("conflicting-result", "generated histories have no application; see SeveralOutputsTest"),
            Map.entry("application-stall", "generated histories have no application; see SeveralOutputsTest"),
            Map.entry("no-progress", "needs minutes without a fault; see ProgressTest"),
            Map.entry(
                    "hanging-transaction",
                    "needs minutes without a fault, or the brokers' responses; see ProgressTest"),
            Map.entry("slow-sends", "needs a limit in the header; see FaultImpactTest"),
            Map.entry("follower-lag", "needs a limit in the header; see FollowerLimitsTest"),
            Map.entry("out-of-isr", "needs a limit in the header; see FollowerLimitsTest"),
            Map.entry("slow-catch-up", "needs a limit in the header; see FollowerLimitsTest"),
            Map.entry("unavailable", "needs a limit in the header; see ProgressTest"));

    @Test
    void everyKindHasAMutatorOrAReason() {
        Set<String> missing = new TreeSet<>();
        for (AnomalyKind kind : AnomalyKind.values()) {
            // Generated histories have no protocol trace; see InvariantCheckTest.
            boolean hasReason = EXEMPT.containsKey(kind.json()) || kind.isInvariant();
            boolean hasMutator = Mutators.all().stream().anyMatch(mutator -> mutator.kind() == kind);
            if (hasMutator == hasReason) {
                missing.add(kind.json());
            }
        }
        assertEquals(Set.of(), missing, "kinds with neither a mutator nor a reason, or with both");
    }

    @Test
    void noKindHasTwoMutators() {
        Set<AnomalyKind> kinds = EnumSet.noneOf(AnomalyKind.class);
        Mutators.all().forEach(mutator -> assertTrue(kinds.add(mutator.kind()), mutator.kind() + " twice"));
    }

    @ParameterizedTest
    @MethodSource("io.sunder.testkit.history.Mutators#all")
    void theSameSeedPlantsTheSameAnomaly(Mutator mutator) {
        AnomalyKind kind = mutator.kind();
        for (long seed = 0; seed < 2_000; seed++) {
            HistoryShape shape = HistoryShape.generate(seed, 200);
            if (mutator.suits(shape)) {
                GeneratedHistory history = HistoryGenerator.generate(shape);
                Optional<Mutator.Mutation> once = mutator.mutate(history, new Random(seed));
                if (once.isPresent()) {
                    assertEquals(once, mutator.mutate(history, new Random(seed)));
                    assertNotEquals(history, once.get().history());
                    assertEquals(kind, once.get().planted().kind());
                    return;
                }
            }
        }
        throw new AssertionError("no place for " + kind);
    }
}
