package io.sunder.testkit.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Followers;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import io.sunder.testkit.history.ConfusionMatrix.KindRow;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The confusion matrix is diagonal for the real checkers, but not for deliberately broken ones. */
@Tag("ci")
class SelfTestTest {
    private static final int COUNT = Integer.getInteger("sunder.selftest.count", 76);
    private static final int FEW = 2 * Mutators.all().size();

    @TempDir
    Path folder;

    private Path keep() {
        return Path.of("target", "selftest");
    }

    @Test
    void theMatrixIsADiagonal() {
        ConfusionMatrix matrix = SelfTest.run(COUNT, 1, folder, keep(), done -> {});
        assertTrue(matrix.diagonal(), () -> matrix.toText());
        assertEquals(COUNT, matrix.planted());
        assertEquals(COUNT, matrix.valid());
    }

    private static Verdict with(Verdict verdict, Outcome outcome, List<Findings> findings) {
        return new Verdict(
                outcome,
                verdict.guarantees(),
                verdict.history(),
                verdict.events(),
                verdict.operations(),
                verdict.contract(),
                verdict.requirements(),
                verdict.topicContracts(),
                findings,
                findings,
                verdict.unknown(),
                verdict.faults(),
                List.of(),
                verdict.availability(),
                List.of(),
                verdict.unavailableLimitMs(),
                verdict.warnings(),
                Optional.empty(),
                Map.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Followers.NONE);
    }

    private static Verdict blind(Verdict verdict) {
        List<Findings> seen = verdict.findings().stream()
                .filter(found -> found.kind() != AnomalyKind.LOST_WRITE)
                .toList();
        return with(verdict, verdict.outcome(), seen);
    }

    @Test
    void aCheckerThatIgnoresAKindMissesIt() {
        ConfusionMatrix matrix = SelfTest.run(FEW, 2, folder, folder.resolve("kept"), done -> {}, SelfTestTest::blind);
        KindRow row = matrix.rows().stream()
                .filter(r -> r.kind() == AnomalyKind.LOST_WRITE)
                .findFirst()
                .orElseThrow();
        assertFalse(matrix.diagonal());
        assertEquals(2, row.missed());
        assertEquals(2, matrix.saved().size());
        Verdict again = HistoryCheck.check(matrix.saved().get(0).file());
        assertEquals(1, again.count(AnomalyKind.LOST_WRITE));
        assertTrue(
                matrix.toText().contains("sunder check " + matrix.saved().get(0).file()));
    }

    @Test
    void aCheckerThatRejectsEverythingRaisesFalseAlarms() {
        ConfusionMatrix matrix = SelfTest.run(
                FEW,
                3,
                folder,
                folder.resolve("kept"),
                done -> {},
                verdict -> with(verdict, Outcome.INVALID, verdict.findings()));
        assertFalse(matrix.diagonal());
        assertEquals(FEW, matrix.falseAlarms());
        assertEquals(FEW, matrix.found());
        assertTrue(matrix.toJson().contains("\"diagonal\":false"));
    }
}
