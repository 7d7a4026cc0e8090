package io.sunder.harness.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.FaultyStep;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import io.sunder.histories.verdict.Verdict;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The first invariant among the signatures of a run is the one that explains the others. */
class InvariantOrderTest {
    private static Findings broken(AnomalyKind invariant, long nanos) {
        FaultyStep step = new FaultyStep(nanos, nanos, List.of(nanos), Optional.empty());
        AnomalyExample example = new AnomalyExample(
                "orders-0",
                OptionalLong.empty(),
                Optional.empty(),
                List.of(0L),
                "",
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.of(step));
        Extent extent = new Extent("orders-0", 1, List.of(), nanos, nanos, nanos, List.of());
        return new Findings(
                invariant,
                AnomalyKind.AnomalyClass.VIOLATION,
                Findings.Role.BREACH,
                1,
                Map.of("orders-0", 1L),
                Map.of(),
                0,
                List.of(example),
                List.of(extent),
                Map.of(),
                AnomalyKind.AnomalyClass.VIOLATION,
                List.of());
    }

    @ParameterizedTest
    @CsvSource({"PREMATURE_COMMIT, UNSAFE_TRUNCATION", "UNSAFE_TRUNCATION, PREMATURE_COMMIT"})
    void invariantsFollowTheOtherAnomaliesInTheOrderInWhichTheyBroke(
            AnomalyKind first, AnomalyKind second, @TempDir Path folder) {
        CheckedHistory checked = new SyntheticRun("1:0:0 1:0:0").writeTo(folder);
        Verdict verdict = checked.verdict();
        List<Findings> findings = Findings.merge(
                List.of(broken(second, 2_000), verdict.violations().get(0), broken(first, 1_000)));
        Verdict changed = SyntheticRun.changed(verdict, findings, List.of());

        assertThat(Signatures.of(
                        new CheckedHistory(
                                changed, checked.history(), checked.trace(), List.of(), List.of(), checked.locations()),
                        Optional.empty()))
                .map(group -> group.signature().anomaly())
                .containsExactly(AnomalyKind.DUPLICATE, first, second);
    }
}
