package io.sunder.harness.campaign.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.campaign.runs.PlannedRun;
import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.Results;
import io.sunder.harness.campaign.runs.RunExecutor;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.summary.CampaignPlan;
import io.sunder.harness.campaign.summary.CampaignReport;
import io.sunder.harness.decision.Result;
import io.sunder.harness.diagnosis.Fact;
import io.sunder.harness.diagnosis.Signature;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.harness.report.RunReporter;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.histories.verdict.AnomalyKind;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The original run has a {@code premature-commit}, and its scenario has one setting. */
class OtherViolationsTest {
    private static final Scenario ORIGINAL =
            ScenarioFile.parse("s", "name: s\ntopics: [{name: orders, config: {min.insync.replicas: 2}}]");
    private static final Scenario WITHOUT_SETTING =
            ORIGINAL.document().without("topics[0].config").compile();
    private static final ViolationGroup INVARIANT = Results.violation(AnomalyKind.PREMATURE_COMMIT, "orders-0");
    private static final ViolationGroup DUPLICATE = Results.violation(AnomalyKind.DUPLICATE, "orders-0");
    private static final ViolationGroup LOSS = Results.violation(AnomalyKind.LOST_WRITE, "orders-0");
    private static final ViolationGroup ALLOWED_LOSS = new ViolationGroup(
            new Signature(AnomalyKind.LOST_WRITE, Set.of(Fact.ALLOWED_BY_SETTINGS)), Map.of("orders-0", 1L));

    private final List<RunSummary> kept = new ArrayList<>();

    @TempDir
    private Path folder;

    private OtherViolations others;

    @BeforeEach
    void watch() {
        others = new OtherViolations(Baseline.NONE, folder.resolve("kept"), kept::add);
        others.ignore(Results.found("s", 1, INVARIANT), List.of(INVARIANT));
    }

    /** Runs a candidate, and deletes its run as the search does. */
    private void run(Scenario candidate, ViolationGroup... shown) throws InterruptedException {
        RunExecutor executor = (planned, created) -> {
            RunDirectory run = RunDirectory.create(planned.settings().store(), "s", Instant.now());
            RunDirectory.write(run.verdict(), "evidence");
            return Results.found("s", 1, shown).movedTo(run.path().toString());
        };
        RunSettings settings =
                new RunSettings(candidate, folder.resolve("runs"), new LinkEngine.Auto(), Duration.ofMinutes(1));
        others.watchCandidates(new ParallelRunner(new OngoingRuns(RunReporter::new), executor, () -> 0), ORIGINAL)
                .sample(PlannedRun.of(settings))
                .orElseThrow()
                .deleteRun();
    }

    @Test
    void theFirstRunWithAnotherViolationOutlastsTheSearch() throws InterruptedException {
        run(ORIGINAL);
        run(ORIGINAL, INVARIANT);
        run(ORIGINAL, DUPLICATE);
        run(WITHOUT_SETTING, DUPLICATE);

        assertThat(kept).map(RunSummary::anomalies).containsExactly("duplicate 1");
        assertThat(kept.get(0).directory().orElseThrow().verdict()).hasContent("evidence");
    }

    @Test
    void aFurtherAnomalyOfTheSameCauseCountsOnlyIfItIsALoss() throws InterruptedException {
        run(ORIGINAL, DUPLICATE, INVARIANT);
        assertThat(kept).isEmpty();

        run(ORIGINAL, LOSS, INVARIANT);
        assertThat(kept).hasSize(1);
    }

    @Test
    void aLossThatOnlyTheRemovalOfASettingPermitsDoesNotCount() throws InterruptedException {
        run(WITHOUT_SETTING, ALLOWED_LOSS);
        assertThat(kept).isEmpty();

        run(ORIGINAL, ALLOWED_LOSS);
        run(WITHOUT_SETTING, LOSS);
        assertThat(kept).hasSize(2);
    }

    @Test
    void aKeptRunFailsACampaignWhosePlannedRunPasses() {
        ResultFile journal = new ResultFile(folder);
        RunSummary planned = journal.add(Results.valid("s", 1));
        journal.add(planned.key().inTriage(1), Results.found("s", 1, LOSS));

        CampaignReport report =
                CampaignReport.of(new CampaignPlan(List.of(planned.key()), "1", Map.of()), journal, journal.runs());

        assertThat(report.decision().result()).isEqualTo(Result.FAILED);
        assertThat(planned.key().inTriage(1).testedScenario()).isEqualTo("s");
    }
}
