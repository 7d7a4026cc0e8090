package io.sunder.broker.sim;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.broker.defect.Defect;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks the histories of simulated runs with faults. The broker's replication code shares nothing with the checker's
 * model, so a violation without a planted defect is a false alarm of the checker or a bug of the broker.
 */
class SimulatedHistoriesTest {
    private static final List<Evidence> EVIDENCE = List.of(Evidence.values());
    private static final Path FAILURES = Path.of("target", "simulated-histories");
    private static final int MAX_REPORTED = 100;

    /** A legal anomaly that the schedules must produce, or they would not test the checker's rules. */
    private enum LegalAnomaly {
        UNREPLICATED_LOSS,
        LOSS_IN_UNCLEAN_ELECTION,
        LOSS_WITH_DISKS,
        END_OFFSET_OF_DEPOSED_LEADER,
        DUPLICATE_OF_RETRY;

        /** Returns whether the checker allowed this anomaly in a run in which it can have no other cause. */
        boolean isAllowedIn(RecordedRun.Result run, Verdict verdict) {
            boolean acksAll = run.settings().acks().get(0) == Acks.ALL;
            boolean unclean = run.settings().cluster().uncleanElection() || run.electedUncleanly();
            boolean durable = !unclean && !run.lostData();
            return switch (this) {
                case UNREPLICATED_LOSS -> durable && allows(verdict, AnomalyKind.LEGAL_LOSS);
                case LOSS_IN_UNCLEAN_ELECTION -> acksAll && !run.lostData() && allows(verdict, AnomalyKind.LEGAL_LOSS);
                case LOSS_WITH_DISKS ->
                    acksAll
                            && !unclean
                            && (allows(verdict, AnomalyKind.LEGAL_LOSS) || allows(verdict, AnomalyKind.VANISHED_READ));
                case END_OFFSET_OF_DEPOSED_LEADER -> durable && allows(verdict, AnomalyKind.STALE_END_OFFSET);
                case DUPLICATE_OF_RETRY -> durable && allows(verdict, AnomalyKind.DUPLICATE);
            };
        }

        private static boolean allows(Verdict verdict, AnomalyKind kind) {
            return verdict.count(kind, AnomalyClass.ALLOWED) > 0;
        }
    }

    /** The result of one seed, without its history, so that many fit in memory. */
    private record Checked(long seed, Outcome outcome, boolean crashed, Set<LegalAnomaly> allowed) {
        static Checked of(long seed) {
            RecordedRun.Result run = RecordedRun.of(seed, evidence(seed), Set.of());
            Verdict verdict = check(run);
            Set<LegalAnomaly> allowed = EnumSet.allOf(LegalAnomaly.class);
            allowed.removeIf(anomaly -> !anomaly.isAllowedIn(run, verdict));
            boolean crashed =
                    verdict.unknown().stream().anyMatch(reason -> reason.kind() == UnknownReason.Kind.CHECKER_CRASHED);
            return new Checked(seed, verdict.outcome(), crashed, allowed);
        }
    }

    @Test
    @Tag("ci")
    void historiesWithoutDefectsAreNeverInvalid() throws IOException {
        assertNoFalseAlarm(240);
    }

    @Test
    @Tag("simulation")
    void manyHistoriesWithoutDefectsAreNeverInvalid() throws IOException {
        assertNoFalseAlarm(100_000);
    }

    @ParameterizedTest
    @Tag("ci")
    @CsvSource({"RP_3003, LOST_WRITE", "KAFKA_9835, INCONSISTENT_OFFSETS", "KIP_207, STALE_END_OFFSET"})
    void aPlantedDefectIsAViolation(Defect defect, AnomalyKind expected) {
        assertTrue(LongStream.rangeClosed(1, 500)
                .mapToObj(seed -> check(RecordedRun.of(seed, Evidence.FULL, Set.of(defect))))
                .anyMatch(verdict -> verdict.count(expected, AnomalyClass.VIOLATION) > 0));
    }

    @Test
    void aSeedAlwaysGivesTheSameHistory() {
        assertEquals(RecordedRun.of(7, Evidence.FULL, Set.of()), RecordedRun.of(7, Evidence.FULL, Set.of()));
    }

    private static void assertNoFalseAlarm(int schedules) throws IOException {
        List<Checked> all = LongStream.rangeClosed(1, schedules)
                .parallel()
                .mapToObj(Checked::of)
                .toList();

        List<Checked> wrong = all.stream()
                .filter(checked -> checked.outcome() == Outcome.INVALID || checked.crashed())
                .toList();
        StringBuilder report = new StringBuilder();
        for (Checked checked : wrong.subList(0, Math.min(MAX_REPORTED, wrong.size()))) {
            report.append('\n').append(save(checked.seed()));
        }
        assertEquals(
                0,
                wrong.size(),
                "histories that are invalid or crash a checker; run 'sunder check --require contract' on" + report);

        Set<LegalAnomaly> missing = EnumSet.allOf(LegalAnomaly.class);
        all.forEach(checked -> missing.removeAll(checked.allowed()));
        assertEquals(Set.of(), missing, "legal anomalies that no schedule produced");

        List<Checked> full = all.stream()
                .filter(checked -> evidence(checked.seed()) == Evidence.FULL)
                .toList();
        long valid = full.stream()
                .filter(checked -> checked.outcome() == Outcome.VALID)
                .count();
        assertTrue(
                valid >= 0.95 * full.size(), valid + " of " + full.size() + " histories with full evidence are valid");
    }

    private static Evidence evidence(long seed) {
        return EVIDENCE.get((int) (seed % EVIDENCE.size()));
    }

    private static Verdict check(RecordedRun.Result run) {
        byte[] history = run.history().getBytes(UTF_8);
        return HistoryCheck.check(
                HistorySource.standardInput(new ByteArrayInputStream(history)).requiring(Requirements.CONTRACT));
    }

    private static Path save(long seed) throws IOException {
        Path file = Files.createDirectories(FAILURES).resolve(seed + ".jsonl").toAbsolutePath();
        return Files.writeString(
                file, RecordedRun.of(seed, evidence(seed), Set.of()).history());
    }
}
