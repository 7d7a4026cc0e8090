package io.sunder.testkit.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.campaign.runs.DefectCatalogue;
import io.sunder.harness.campaign.runs.DefectCatalogue.PlantedDefect;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.testkit.mutant.Mutant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Shows that the checkers work on recorded runs, whose evidence is less exact than that of a hand-written history.
 *
 * <p>The directory {@code recorded} has the histories of the runs that are neither a library scenario nor a
 * mutant's own, such as those of applications. The scenario beside each history says how to record it again.
 */
class RecordedKindsTest {
    private static final Path RECORDED = Path.of("src/test/resources/io/sunder/testkit/corpus/recorded");

    private static final String NEVER_A_VIOLATION = "No contract and no requirement makes it a violation.";
    private static final String READS_FIRST = "Sunder's transactions poll once, before they send, so what they read was"
            + " sent by a transaction that polled earlier. Only an import can have a cycle of reads.";

    /** The kinds that no recorded run can have as violations, with the reasons. */
    private static final Map<AnomalyKind, String> EXCEPTIONS = Map.of(
            AnomalyKind.COMMIT_AHEAD, NEVER_A_VIOLATION,
            AnomalyKind.INT_SEND_SKIP, NEVER_A_VIOLATION,
            AnomalyKind.REDELIVERY, NEVER_A_VIOLATION,
            AnomalyKind.UNSEEN, NEVER_A_VIOLATION,
            AnomalyKind.LEGAL_LOSS, "It is reported as lost-write if a requirement makes it a violation.",
            AnomalyKind.G1C, READS_FIRST,
            AnomalyKind.G1C_PROCESS, READS_FIRST,
            AnomalyKind.G1C_REALTIME, READS_FIRST,
            AnomalyKind.INT_NONMONOTONIC_POLL,
                    "Kafka's consumer discards the records below its position, whatever a broker sends. It takes a"
                            + " client with that bug, and Sunder has none.");

    /** The kinds that the history shows at a faulty step of replication. The trace shows the invariants. */
    private static final Set<AnomalyKind> STEPS_IN_HISTORY =
            Set.of(AnomalyKind.COMMIT_BELOW_MIN_ISR, AnomalyKind.INCOMPLETE_ISR_MEMBER);

    private final CorpusTable saved = new CorpusTable(Path.of("saved-runs.tsv"));

    @Test
    void eachKindIsAViolationInARecordedRunOrHasAReason() throws IOException {
        Set<String> fired = new TreeSet<>();
        saved.names().forEach(run -> fired.addAll(saved.violations(run)));
        try (Stream<Path> files = Files.list(RECORDED)) {
            files.filter(file -> file.toString().endsWith(".jsonl.zst"))
                    .flatMap(history -> HistoryCheck.check(history).findings().stream())
                    .filter(found -> found.anomalyClass() == AnomalyClass.VIOLATION)
                    .forEach(found -> fired.add(found.kind().json()));
        }

        assertThat(Arrays.stream(AnomalyKind.values()).filter(kind -> !fired.contains(kind.json())))
                .as("the kinds that are a violation in no recorded run")
                .containsExactlyInAnyOrderElementsOf(EXCEPTIONS.keySet());
    }

    @Test
    void eachMutantOfReplicationIsCaughtAtItsFaultyStep() {
        for (Mutant mutant : Mutant.all()) {
            mutant.step().ifPresent(step -> assertCaughtAt(step, "mutant-" + mutant.name()));
        }
    }

    @Test
    void eachPlantedDefectOfReplicationIsCaughtAtItsFaultyStep() throws IOException {
        Path list = Path.of("../../target-broker/src/main/resources/io/sunder/broker/defect/defects.tsv");
        List<PlantedDefect> defects =
                DefectCatalogue.parse(Files.readString(list)).defects();
        for (PlantedDefect defect : defects) {
            defect.step()
                    .ifPresent(step -> assertCaughtAt(AnomalyKind.named(step).orElseThrow(), runOf(defect)));
        }

        assertThat(defects.stream()
                        .filter(defect -> defect.step().isEmpty())
                        .flatMap(defect -> saved.violations(runOf(defect)).stream())
                        .collect(Collectors.toSet()))
                .as("the violations of the defects without a step, which concern only the state of producers")
                .containsOnly(AnomalyKind.DUPLICATE.json());
    }

    private static String runOf(PlantedDefect defect) {
        return "planted-" + defect.id().toLowerCase(Locale.ROOT);
    }

    private void assertCaughtAt(AnomalyKind step, String run) {
        assertThat(step).as(run).matches(kind -> kind.isInvariant() || STEPS_IN_HISTORY.contains(kind), "is a step");
        assertThat(saved.violations(run)).as(run).contains(step.json());
    }
}
