package io.sunder.testkit.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.Contract.Assignment;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Verdict;
import io.sunder.testkit.history.HistoryGenerator.HistoryShape;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Generated histories are valid, varied and deterministic. */
@Tag("ci")
class HistoryGeneratorTest {
    private static final int SEEDS = Integer.getInteger("sunder.generator.seeds", 150);
    private static final int STEPS = 400;

    @TempDir
    Path folder;

    private Verdict verdict(HistoryShape shape) {
        Path file = folder.resolve("history-" + shape.seed() + ".jsonl");
        HistoryGenerator.generate(shape).write(file);
        return HistoryCheck.check(HistorySource.of(file).requiring(Requirements.CONTRACT));
    }

    @Test
    void theHistoriesAreValidAndCoverWhatTheContractsAllow() {
        Map<AnomalyKind, Long> found = new EnumMap<>(AnomalyKind.class);
        Set<Acks> acks = new HashSet<>();
        Set<Assignment> assignments = new HashSet<>();
        Set<String> operations = new HashSet<>();
        for (long seed = 0; seed < SEEDS; seed++) {
            HistoryShape shape = HistoryShape.generate(seed, STEPS);
            Verdict verdict = verdict(shape);
            assertEquals("valid", verdict.outcome().json(), () -> shape + "\n" + verdict.toPrettyJson());
            verdict.findings().forEach(f -> found.merge(f.kind(), f.count(), Long::sum));
            acks.add(verdict.contract().acks());
            assignments.add(verdict.contract().assignment());
            operations.addAll(verdict.operations().keySet());
        }
        assertEquals(Set.of(Acks.values()), acks);
        assertEquals(Set.of(Assignment.ASSIGN, Assignment.SUBSCRIBE), assignments);
        assertTrue(
                operations.containsAll(Set.of("send", "poll", "txn", "assign", "subscribe", "end-offsets", "crash")),
                operations::toString);
        for (AnomalyKind kind : new AnomalyKind[] {
            AnomalyKind.LEGAL_LOSS,
            AnomalyKind.REDELIVERY,
            AnomalyKind.DUPLICATE,
            AnomalyKind.VANISHED_READ,
            AnomalyKind.G1A
        }) {
            assertTrue(found.getOrDefault(kind, 0L) > 0, () -> kind + " was never allowed: " + found);
        }
    }

    @Test
    void theSameShapeGivesTheSameHistory() {
        HistoryShape shape = HistoryShape.generate(7, STEPS);
        assertEquals(HistoryGenerator.generate(shape), HistoryGenerator.generate(shape));
    }
}
