package io.sunder.harness.search.campaign;

import static io.sunder.histories.verdict.AnomalyKind.DUPLICATE;
import static io.sunder.histories.verdict.AnomalyKind.LOST_WRITE;
import static io.sunder.histories.verdict.AnomalyKind.PREMATURE_COMMIT;
import static io.sunder.histories.verdict.AnomalyKind.UNSAFE_TRUNCATION;
import static io.sunder.histories.verdict.AnomalyKind.VANISHED_READ;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.OngoingRuns;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.harness.diagnosis.bug.Signature;
import io.sunder.harness.io.yaml.ScenarioException;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.search.summary.CampaignOutcome;
import io.sunder.harness.search.summary.CampaignReport;
import io.sunder.harness.search.trial.Reference;
import io.sunder.harness.search.trial.Results;
import io.sunder.harness.search.trial.TrialExecutor;
import io.sunder.harness.search.trial.TrialFindings;
import io.sunder.harness.search.trial.TrialResult.Status;
import io.sunder.harness.search.trial.TrialRunner;
import io.sunder.harness.search.trial.UsageException;
import io.sunder.histories.verdict.AnomalyKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs campaigns with a reference. The anomalies of each build are a function of the seed; each repetition is in another partition. */
class ReferenceCampaignTest {
    private static final String RELEASE = "kafka:4.3.1";

    private final List<Scenario> executed = new ArrayList<>();
    private String scenario = "name: a\ntarget: kafka:4.4.0";
    private Optional<String> reference = Optional.of(RELEASE);

    @TempDir
    private Path directory;

    private CampaignReport run(LongFunction<List<AnomalyKind>> onBuild, LongFunction<List<AnomalyKind>> onReference)
            throws InterruptedException, IOException {
        TrialExecutor executor = (trial, created) -> {
            Scenario run = trial.settings().scenario();
            executed.add(run);
            boolean own =
                    !run.target().equals(RELEASE) || !run.cluster().properties().isEmpty();
            List<AnomalyKind> kinds = (own ? onBuild : onReference).apply(run.seed());
            List<ViolationGroup> groups = kinds.stream()
                    .distinct()
                    .map(kind -> new ViolationGroup(
                            new Signature(kind, Set.of()),
                            1,
                            List.of("orders-0", "orders-1").subList(0, Collections.frequency(kinds, kind)),
                            Optional.empty()))
                    .toList();
            return Results.of(
                            run.name(),
                            run.seed(),
                            kinds.isEmpty() ? Status.VALID : Status.INVALID,
                            kinds.stream().distinct().collect(Collectors.toMap(AnomalyKind::json, kind -> 1L)))
                    .withFindings(TrialFindings.NONE.withGroups(groups))
                    .withRunPath(RunDirectory.create(trial.settings().store(), run.name(), Instant.now())
                            .path()
                            .toString());
        };
        Path file = Files.writeString(directory.resolve("a.yaml"), scenario);
        Campaign campaign = new Campaign(List.of(file.toString()), Seeds.parse("1..2"), directory.resolve("results"));
        reference.map(Reference::new).ifPresent(campaign::reference);
        return campaign.run(new TrialRunner(new OngoingRuns(), executor, System::nanoTime), (trial, result) -> {});
    }

    private static void expect(CampaignReport report, CampaignOutcome outcome, String... lines) {
        assertThat(report.outcome()).isEqualTo(outcome);
        assertThat(String.join("\n", report.findings().lines())).contains(lines);
    }

    @Test
    void aFindingThatBothBuildsHavePassesAndKeepsItsRuns() throws Exception {
        CampaignReport report = run(seed -> List.of(LOST_WRITE), seed -> List.of(VANISHED_READ));

        expect(
                report,
                CampaignOutcome.PASSED,
                "pre-existing  6 of 6 on your build, 6 of 6 on kafka:4.3.1: lost-write 2");
        assertThat(directory.resolve("results/runs/a").toFile().list()).hasSize(2);
        assertThat(executed).as("both seeds share one comparison").hasSize(2 + 2 * 6);
    }

    @Test
    void anOldBugDoesNotHideARegressionInTheSameRun() throws Exception {
        CampaignReport report = run(seed -> List.of(LOST_WRITE, DUPLICATE), seed -> List.of(DUPLICATE));

        expect(
                report,
                CampaignOutcome.FAILED,
                "regression  6 of 6 on your build, 0 of 6 on kafka:4.3.1: lost-write 2",
                "6 of 6 on kafka:4.3.1: duplicate 2");
        assertThat(report.results().get(0).reason()).contains("regression: 6 of 6");
    }

    @Test
    void theSameAnomalyAfterAnotherFaultyStepIsARegression() throws Exception {
        expect(
                run(seed -> List.of(LOST_WRITE, PREMATURE_COMMIT), seed -> List.of(LOST_WRITE, UNSAFE_TRUNCATION)),
                CampaignOutcome.FAILED,
                "0 of 6 on kafka:4.3.1: lost-write 2, premature-commit 2");
    }

    @Test
    void aLossWithoutAFaultyStepIsNotThatOfAnOldBugWithOne() throws Exception {
        expect(
                run(seed -> List.of(LOST_WRITE), seed -> List.of(LOST_WRITE, UNSAFE_TRUNCATION)),
                CampaignOutcome.FAILED,
                "regression");
    }

    @Test
    void theFaultyStepOfOnePartitionDoesNotExplainTheLossInAnother() throws Exception {
        List<AnomalyKind> both = List.of(LOST_WRITE, PREMATURE_COMMIT, LOST_WRITE);
        expect(run(seed -> both, seed -> both.subList(0, 2)), CampaignOutcome.FAILED, "regression");
    }

    @Test
    void aLossWithOtherStepsInTheRunsOfTheComparisonIsNotDiscarded() throws Exception {
        List<AnomalyKind> both = List.of(LOST_WRITE, PREMATURE_COMMIT, LOST_WRITE);
        CampaignReport report = run(seed -> seed > 2 ? both : both.subList(0, 2), seed -> both.subList(0, 2));
        expect(report, CampaignOutcome.FAILED, "only your build also showed 1 lost-write");
    }

    @Test
    void anotherFindingInTheRunsOfTheComparisonIsNotDiscarded() throws Exception {
        CampaignReport report = run(
                seed -> seed > 2 && seed % 6 == 0 ? List.of(LOST_WRITE, DUPLICATE) : List.of(DUPLICATE),
                seed -> List.of(DUPLICATE));
        expect(report, CampaignOutcome.FAILED, "only your build also showed 1 lost-write");
    }

    @Test
    void aFindingThatDoesNotRecurFailsAsUndecided() throws Exception {
        LongFunction<List<AnomalyKind>> once = seed -> seed == 1 ? List.of(LOST_WRITE) : List.of();
        expect(run(once, once), CampaignOutcome.FAILED, "undecided  0 of 12 on your build, 0 of 12 on kafka:4.3.1");
    }

    @Test
    void aReferenceThatCannotRunTheScenarioIsNotCalledUnaffected() throws Exception {
        CampaignReport report = run(seed -> List.of(LOST_WRITE), seed -> {
            throw new ScenarioException("a", "share groups are not supported");
        });

        expect(report, CampaignOutcome.FAILED, "undecided  kafka:4.3.1 cannot run the scenario", "share groups");
    }

    @Test
    void theReferenceRunsWithoutThePlantedDefect() throws Exception {
        scenario = "name: a\ntarget: kafka:4.3.1\nproperties: {sunder.defect: x}";
        expect(run(seed -> List.of(LOST_WRITE), seed -> List.of()), CampaignOutcome.FAILED, "regression");
    }

    @Test
    void aBuildIsNotComparedWithItself() {
        reference = Optional.of("kafka");
        assertThatThrownBy(() -> run(seed -> List.of(), seed -> List.of()))
                .isInstanceOf(UsageException.class)
                .hasMessageContaining("both the reference and the build under test");
    }

    @Test
    void resultsThatAReferenceHasPassedDoNotCountWithoutIt() throws Exception {
        run(seed -> List.of(LOST_WRITE), seed -> List.of(LOST_WRITE));
        reference = Optional.empty();
        assertThatThrownBy(() -> run(seed -> List.of(), seed -> List.of())).isInstanceOf(UsageException.class);
    }
}
