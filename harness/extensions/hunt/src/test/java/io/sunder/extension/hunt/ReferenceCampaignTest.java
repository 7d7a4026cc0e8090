package io.sunder.extension.hunt;

import static io.sunder.histories.verdict.AnomalyKind.DUPLICATE;
import static io.sunder.histories.verdict.AnomalyKind.LOST_WRITE;
import static io.sunder.histories.verdict.AnomalyKind.PREMATURE_COMMIT;
import static io.sunder.histories.verdict.AnomalyKind.UNSAFE_TRUNCATION;
import static io.sunder.histories.verdict.AnomalyKind.VANISHED_READ;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.extension.hunt.reference.Reference;
import io.sunder.harness.campaign.Campaign;
import io.sunder.harness.campaign.Merge;
import io.sunder.harness.campaign.Seeds;
import io.sunder.harness.campaign.WorkShard;
import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.runs.Liveness;
import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.campaign.runs.PlannedRun;
import io.sunder.harness.campaign.runs.Results;
import io.sunder.harness.campaign.runs.RunExecutor;
import io.sunder.harness.campaign.runs.RunFigures;
import io.sunder.harness.campaign.runs.RunOutcome;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.TimeBudget;
import io.sunder.harness.campaign.summary.CampaignReport;
import io.sunder.harness.decision.ReferenceAnswer;
import io.sunder.harness.decision.Result;
import io.sunder.harness.diagnosis.Fact;
import io.sunder.harness.diagnosis.Signature;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.report.RunReporter;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.harness.runtime.ImageSettings;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.scenario.ExpectedVerdict;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.history.Provenance;
import io.sunder.histories.history.Provenance.Software;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalySelector;
import io.sunder.histories.verdict.Guarantees;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs campaigns with a reference. The violations of each build are a function of the scenario and the seed. */
class ReferenceCampaignTest {

    private static final String RELEASE = "kafka:4.3.1";
    private static final String KNOWN_BUG = "kafka-forgotten-expansion";
    private static final Behaviour VALID = always(new ViolationGroup[0]);
    private static final Duration RUN_TIME = Duration.ofMinutes(1);

    private interface Behaviour extends Function<Scenario, List<ViolationGroup>> {}

    private final List<Scenario> executed = new ArrayList<>();
    private List<String> scenarios = List.of("name: a\ntarget: kafka:4.4.0");
    private Optional<String> reference = Optional.of(RELEASE);
    private Optional<ClusterRuntime> runtime = Optional.empty();
    private String seeds = "1";
    private String folder = "results";
    private String cache = "cache";
    private Set<AnomalySelector> expected = Set.of();
    private Outcome withoutViolations = Outcome.VALID;
    private List<String> gapsOfViolations = List.of();
    private Duration budget = TimeBudget.UNLIMITED;
    private WorkShard shard = WorkShard.ALL;
    private ToLongFunction<Scenario> outageMs = run -> 0;
    private boolean recovers = true;

    @TempDir
    private Path directory;

    private static ViolationGroup in(String partition, AnomalyKind kind, long count) {
        return new ViolationGroup(new Signature(kind, Set.of()), Map.of(partition, count));
    }

    private static Behaviour always(ViolationGroup... groups) {
        return run -> List.of(groups);
    }

    private static Behaviour always(AnomalyKind... kinds) {
        return run -> Stream.of(kinds).map(kind -> in("orders-0", kind, 1)).toList();
    }

    /** Shows in the campaign's own runs, and with every n-th fresh seed. */
    private static Behaviour every(int n, Behaviour shown) {
        return run -> run.seed() < 1_000 || run.seed() % 1_000 % n == n - 1 ? shown.apply(run) : List.of();
    }

    private static Behaviour onlyFreshSeeds(Behaviour shown) {
        return run -> run.seed() < 1_000 ? List.of() : shown.apply(run);
    }

    private static ViolationGroup ofKnownBug() {
        return new ViolationGroup(
                new Signature(LOST_WRITE, Set.of(), Optional.empty(), List.of(KNOWN_BUG), Optional.empty()),
                Map.of("orders-0", 82L));
    }

    private CampaignReport run(Behaviour onBuild, Behaviour onReference) throws InterruptedException, IOException {
        AtomicLong nanos = new AtomicLong();
        executed.clear();
        RunExecutor executor = (attempt, created) -> {
            Scenario run = attempt.settings().scenario();
            executed.add(run);
            nanos.addAndGet(RUN_TIME.toNanos());
            boolean own =
                    !FakeHunt.isOfRelease(run) || !run.cluster().properties().isEmpty();
            return result(attempt, (own ? onBuild : onReference).apply(run));
        };
        List<String> files = new ArrayList<>();
        for (String text : scenarios) {
            files.add(Files.writeString(directory.resolve(files.size() + ".yaml"), text)
                    .toString());
        }
        Campaign campaign = new Campaign(files, directory.resolve(folder))
                .seeds(Seeds.parse(seeds))
                .shard(shard)
                .budget(budget);
        runtime.ifPresent(chosen -> campaign.configure((cell, store) -> new RunSettings(
                cell.document().compile(),
                store,
                new LinkEngine.Auto(),
                RunSettings.DEFAULT_READY_TIMEOUT,
                chosen,
                ImageSettings.none())));
        reference.ifPresent(target -> campaign.reference(new Reference(target, directory.resolve(cache))));
        return campaign.run(
                new ParallelRunner(new OngoingRuns(RunReporter::new), executor, nanos::get), (attempt, result) -> {});
    }

    private RunSummary result(PlannedRun attempt, List<ViolationGroup> groups) {
        Software client = new Software("kafka-clients", Optional.empty(), Optional.empty());
        Software trunk = new Software("kafka", Optional.of("4.5.0-SNAPSHOT"), Optional.empty());
        RunOutcome outcome = new RunOutcome.Checked(
                groups.isEmpty() ? withoutViolations : Outcome.INVALID,
                groups.isEmpty() ? "" : "violated",
                Results.violations(groups),
                groups,
                groups.isEmpty() ? List.of() : gapsOfViolations,
                new Liveness(
                        outageMs.applyAsLong(attempt.settings().scenario()), recovers, true, true, Optional.empty()),
                List.of(),
                Guarantees.NONE,
                Optional.of(new Provenance(
                        "1", "", trunk, List.of(), client, true, List.of(), List.of(), List.of(), false, List.of())),
                Set.of(),
                RunFigures.NONE);
        RunDirectory run =
                RunDirectory.create(attempt.settings().store(), attempt.key().scenario(), Instant.now());
        return new RunSummary(
                attempt.key(),
                new ExpectedVerdict(Outcome.VALID, expected),
                outcome,
                0,
                run.path().toString(),
                List.of());
    }

    private long runsOnReference() {
        return executed.stream().filter(run -> FakeHunt.isOfRelease(run)).count();
    }

    private static Stream<ViolationGroup> regressions(CampaignReport report) {
        return report.results().stream()
                .map(RunSummary::findings)
                .flatMap(found -> found.groups().stream().filter(group -> found.is(ReferenceAnswer.REGRESSION, group)));
    }

    private static void expect(CampaignReport report, Result outcome, String... lines) {
        String text = report.decision().firstLine() + "\n"
                + String.join("\n", report.findings().lines());
        assertThat(report.decision().result()).as(text).isEqualTo(outcome);
        Stream.of(lines).forEach(line -> assertThat(text).contains(line));
    }

    /** Runs builds without violations, except for outages that exceed a {@code max-unavailable}. */
    private CampaignReport runWithOutages(ToLongFunction<Scenario> onBuild, long onReferenceMs) throws Exception {
        outageMs = run -> FakeHunt.isOfRelease(run) ? onReferenceMs : onBuild.applyAsLong(run);
        Behaviour checked = run -> run.limits()
                .maxUnavailable()
                .filter(limit -> outageMs.applyAsLong(run) > limit.toMillis())
                .map(exceeded -> List.of(in("orders-0", AnomalyKind.UNAVAILABLE, 1)))
                .orElse(List.of());
        return run(checked, checked);
    }

    @Test
    void aMuchLongerOutageIsARegressionWithALimitFromTheReference() throws Exception {
        expect(runWithOutages(run -> 40_000, 2_000), Result.FAILED, "regression: unavailable", "40.0 s", "2.0 s");
        assertThat(executed).hasSize(1 + 12 + 1);
        assertThat(executed.get(13).limits().maxUnavailable()).contains(Duration.ofSeconds(6));

        expect(runWithOutages(run -> 40_000, 2_000), Result.FAILED);
        assertThat(executed).as("a resumed job").isEmpty();
    }

    @Test
    void aLongerOutageFailsLaterJobsUntilItIsFixed() throws Exception {
        expect(runWithOutages(run -> 40_000, 0), Result.FAILED);

        folder = "next";
        seeds = "2";
        expect(runWithOutages(run -> run.seed() == 2 ? 0 : 40_000, 0), Result.FAILED);
        assertThat(executed).hasSize(2);
    }

    @Test
    void aLikelyLongerOutageDoesNotPassWhenTheBudgetEnds() throws Exception {
        budget = RUN_TIME.multipliedBy(10);
        expect(runWithOutages(run -> 40_000, 0), Result.UNKNOWN);

        budget = TimeBudget.UNLIMITED;
        CampaignReport resumed = runWithOutages(run -> 40_000, 0);
        expect(resumed, Result.FAILED, "regression: unavailable");
        assertThat(resumed.results().get(0).findings().gaps()).isEmpty();
    }

    @Test
    void anOutageThatWasNotComparedDoesNotPassWhenTheBudgetEnds() throws Exception {
        budget = RUN_TIME;
        expect(runWithOutages(run -> 9_000, 9_000), Result.UNKNOWN);
        assertThat(runsOnReference()).isZero();

        budget = TimeBudget.UNLIMITED;
        expect(runWithOutages(run -> 9_000, 9_000), Result.PASSED);
    }

    @Test
    void anOutageDoesNotPassIfTheReferenceCannotRunTheScenario() throws Exception {
        outageMs = run -> 40_000;

        CampaignReport report = run(VALID, run -> {
            throw new ClusterException("it does not start");
        });

        expect(report, Result.UNKNOWN);
        assertThat(report.results().getFirst().findings().gaps())
                .singleElement()
                .asString()
                .contains("cannot be compared", "it does not start");
    }

    @Test
    void anOutageThatTheReferenceNearlyHasCostsOneRun() throws Exception {
        seeds = "1..3";
        expect(runWithOutages(run -> 9_000, 3_000), Result.PASSED);
        assertThat(executed).hasSize(3 + 1);
    }

    @Test
    void anOutageThatDoesNotRepeatIsNotEvenPending() throws Exception {
        expect(runWithOutages(run -> run.seed() == 1 ? 40_000 : 0, 0), Result.PASSED);
        assertThat(executed).hasSize(1 + 1 + 3);
    }

    @Test
    void shortOutagesAndThoseWithinTheScenariosOwnLimitAreNotCompared() throws Exception {
        expect(runWithOutages(run -> 5_000, 0), Result.PASSED);
        assertThat(runsOnReference()).isZero();

        folder = "limited";
        scenarios = List.of("name: a\ntarget: kafka:4.4.0\nmax-unavailable: 1m");
        expect(runWithOutages(run -> 40_000, 0), Result.PASSED);
        assertThat(runsOnReference()).isZero();
    }

    @Test
    void aClusterThatDoesNotRecoverIsComparedByItsOutage() throws Exception {
        withoutViolations = Outcome.UNKNOWN;
        recovers = false;

        expect(runWithOutages(run -> 60_000, 2_000), Result.FAILED, "regression: unavailable");
    }

    @Test
    void aFindingThatBothBuildsHavePassesAndShowsItsSizes() throws Exception {
        seeds = "1..2";
        expect(
                run(always(in("orders-0", LOST_WRITE, 7)), always(in("orders-1", VANISHED_READ, 5))),
                Result.PASSED,
                "pre-existing  lost-write",
                "6 of 6 on your build (7 lost-write), 6 of 6 on kafka:4.3.1 (5 lost-write)");
        assertThat(directory.resolve("results/runs/a").toFile().list()).hasSize(2);
        assertThat(executed).as("both seeds share one comparison").hasSize(2 + 2 * 6);
    }

    @Test
    void aRegressionInEveryRunIsNamedOnceAfterTwelveRunsOfWhichTheFirstHasItsSeed() throws Exception {
        CampaignReport report = run(always(LOST_WRITE, DUPLICATE, PREMATURE_COMMIT), VALID);

        expect(report, Result.FAILED, "FAILED  a seed 1 shows a regression: premature-commit");
        assertThat(report.results().get(0).findings().attributions()).hasSize(1);
        assertThat(executed).hasSize(1 + 12);
        assertThat(executed.get(1))
                .extracting(run -> run.namedTarget().name(), Scenario::seed)
                .containsExactly(RELEASE, 1L);
    }

    @Test
    void causesThatTheSameRunsProveAreOneRegression() throws Exception {
        CampaignReport report = run(always(in("orders-0", LOST_WRITE, 1), in("payments-0", DUPLICATE, 1)), VALID);

        expect(report, Result.FAILED);
        assertThat(report.findings().lines())
                .filteredOn(line -> line.startsWith("regression"))
                .hasSize(1);
    }

    @Test
    void anOldBugDoesNotHideAnotherAnomalyInItsPartition() throws Exception {
        expect(run(always(LOST_WRITE, DUPLICATE), always(LOST_WRITE)), Result.FAILED, "(1 duplicate), 0 of 6");
    }

    @Test
    void anOldFaultyStepDoesNotHideThatItNowLosesRecords() throws Exception {
        expect(
                run(always(LOST_WRITE, PREMATURE_COMMIT), always(PREMATURE_COMMIT)),
                Result.FAILED,
                "(1 lost-write), 0 of 6");
    }

    @Test
    void theSameAnomalyAfterAnotherFaultyStepOrNoneIsARegression() throws Exception {
        Behaviour old = always(LOST_WRITE, UNSAFE_TRUNCATION);
        expect(run(always(LOST_WRITE, PREMATURE_COMMIT), old), Result.FAILED, "regression: premature-commit");
        folder = "other";
        expect(run(always(LOST_WRITE), old), Result.FAILED, "regression: lost-write");
    }

    @Test
    void theFaultyStepOfOnePartitionDoesNotExcuseTheLossInAnother() throws Exception {
        ViolationGroup both = in("orders-0", LOST_WRITE, 1).withCounts(Map.of("orders-0", 1L, "orders-1", 1L));
        CampaignReport report =
                run(always(both, in("orders-0", PREMATURE_COMMIT, 1)), always(LOST_WRITE, PREMATURE_COMMIT));

        expect(report, Result.FAILED);
        assertThat(regressions(report)).containsExactly(in("orders-1", LOST_WRITE, 1));
    }

    private static Behaviour exits(String error) {
        return always(new ViolationGroup(
                new Signature(AnomalyKind.NODE_EXIT, Set.of(), Optional.of(error)), Map.of("broker-1", 1L)));
    }

    @Test
    void anExitIsExcusedByOneInAnotherDirectoryButNotByOneInAnotherPlace() throws Exception {
        Behaviour old = exits("ERROR Error loading data/disk-a | java.lang.NullPointerException");
        expect(run(exits("ERROR Error loading data/disk-b | java.lang.NullPointerException"), old), Result.PASSED);

        folder = "other";
        cache = "empty";
        expect(run(exits("ERROR Error applying metadata | java.lang.NullPointerException"), old), Result.FAILED);
    }

    @Test
    void aLossInAnotherTopicIsARegression() throws Exception {
        ViolationGroup old = in("metrics-0", LOST_WRITE, 3);
        CampaignReport report = run(always(old.withCounts(Map.of("metrics-0", 3L, "payments-0", 3L))), always(old));

        expect(report, Result.FAILED);
        assertThat(regressions(report)).containsExactly(in("payments-0", LOST_WRITE, 3));
    }

    @Test
    void aLossThatTheContractForbidsIsNotOneThatOnlyTheRequirementsForbid() throws Exception {
        ViolationGroup forbidden = in("orders-0", LOST_WRITE, 3);
        ViolationGroup allowed =
                new ViolationGroup(new Signature(LOST_WRITE, Set.of(Fact.ALLOWED_BY_SETTINGS)), forbidden.counts());
        expect(run(always(allowed, forbidden), always(allowed)), Result.FAILED, "regression: lost-write");
    }

    @Test
    void theReferenceDoesNotExcuseALossThatTheSettingsAllow() throws Exception {
        Behaviour allowed = always(new ViolationGroup(
                new Signature(LOST_WRITE, Set.of(Fact.ALLOWED_BY_SETTINGS)), Map.of("orders-0", 3L)));

        expect(run(allowed, allowed), Result.FAILED);
        assertThat(runsOnReference()).isZero();
    }

    @Test
    void aMuchLargerLossIsARegression() throws Exception {
        expect(
                run(always(in("orders-0", LOST_WRITE, 69)), always(in("orders-0", LOST_WRITE, 3))),
                Result.FAILED,
                "6 of 6 on your build (69 lost-write), 6 of 6 on kafka:4.3.1 (3 lost-write)");
    }

    @Test
    void anotherFindingInTheRunsOfTheComparisonBecomesACase() throws Exception {
        ViolationGroup old = in("orders-0", DUPLICATE, 1);
        CampaignReport report =
                run(run -> run.seed() == 1 ? List.of(old) : List.of(old, in("orders-1", LOST_WRITE, 1)), always(old));

        expect(report, Result.FAILED, "regression: lost-write");
        assertThat(report.results()).hasSize(2);
        assertThat(Path.of(report.unexpected().get(0).runPath())).exists();
    }

    @Test
    void aWorseAnomalyOfTheSameCauseInTheRunsOfTheComparisonBecomesACase() throws Exception {
        Behaviour old = always(PREMATURE_COMMIT);
        expect(
                run(run -> (run.seed() == 1 ? old : always(LOST_WRITE, PREMATURE_COMMIT)).apply(run), old),
                Result.FAILED,
                "(1 lost-write), 0 of 6");
    }

    @Test
    void anExpectedAnomalyDoesNotVouchForAnotherOfItsCause() throws Exception {
        expected = Set.of(LOST_WRITE);
        Behaviour old = always(LOST_WRITE);
        expect(run(run -> (run.seed() == 1 ? always(LOST_WRITE, DUPLICATE) : old).apply(run), old), Result.PENDING);
    }

    @Test
    void aPendingFindingOutlastsAPassOfItsSeedAndAJobForAnotherBuild() throws Exception {
        expectPendingLoss(run(every(1_000, always(LOST_WRITE)), VALID));

        List<String> own = scenarios;
        scenarios = List.of("name: a\ntarget: kafka:4.2.0");
        folder = "other";
        expect(run(always(DUPLICATE), VALID), Result.FAILED);

        scenarios = own;
        folder = "next";
        expectPendingLoss(run(VALID, VALID), "lost-write");
    }

    @Test
    void theFindingsOfOneSeedInSeveralNightsDoNotReplaceEachOther() throws Exception {
        budget = RUN_TIME;
        run(always(LOST_WRITE), VALID);
        folder = "second";
        run(always(DUPLICATE), VALID);
        folder = "third";

        assertThat(run(VALID, VALID).unexpected())
                .map(RunSummary::anomalies)
                .containsOnly("lost-write 1", "duplicate 1");
        assertThat(run(VALID, VALID).unexpected()).as("when resumed").hasSize(2);
    }

    @Test
    void aPendingFindingOutlastsAPassOfItsSeedInAnotherShard() throws Exception {
        budget = RUN_TIME;
        seeds = "2..3";
        shard = new WorkShard(1, 2);
        expectPendingLoss(run(always(LOST_WRITE), VALID));

        seeds = "1..2";
        folder = "first";
        run(VALID, VALID);
        shard = new WorkShard(2, 2);
        folder = "second";
        run(VALID, VALID);

        Merge merge = new Merge(List.of(directory.resolve("first"), directory.resolve("second")));
        CampaignReport merged = merge.into(directory.resolve("merged"), Optional.empty(), Baseline.NONE, hunt -> {
            throw new AssertionError("a campaign is not a hunt");
        });
        expectPendingLoss(merged);
    }

    @Test
    void aResumedCampaignComparesItsPendingFindingsWithoutTheCache() throws Exception {
        budget = RUN_TIME.multipliedBy(2);
        expectPendingLoss(run(always(LOST_WRITE), VALID));

        cache = "empty";
        budget = TimeBudget.UNLIMITED;
        expect(run(always(LOST_WRITE), VALID), Result.FAILED, "regression");
    }

    @Test
    void aFindingFailsIfNoRunOfTheReferenceTestsAnything() throws Exception {
        withoutViolations = Outcome.UNKNOWN;
        expect(run(always(LOST_WRITE), VALID), Result.FAILED, "none of its 6 runs has tested anything");
    }

    @Test
    @Tag("search")
    void aRareRegressionShowsInTheRunsOfSeveralScenarios() throws Exception {
        expectPendingLoss(run(every(7, always(LOST_WRITE)), VALID), "1 of 10 on your build");
        folder = "other";
        scenarios =
                Stream.of("b", "c", "d", "e", "f").map(name -> "name: " + name).toList();
        expect(run(every(7, always(LOST_WRITE)), VALID), Result.FAILED, "9 of 84 on your build");
    }

    @Test
    void anOldBugInAnotherScenarioDoesNotAcceptAFinding() throws Exception {
        scenarios = List.of("name: old", "name: new");
        CampaignReport report = run(
                run -> (run.name().equals("old") ? always(LOST_WRITE) : every(1_000, always(LOST_WRITE))).apply(run),
                run -> (run.name().equals("old") ? always(LOST_WRITE) : VALID).apply(run));

        expectPendingLoss(report, "FAILED  new seed 1 has 1 lost-write in orders-0");
        assertThat(directory.resolve("results/outcome.txt")).hasContent("failed");
    }

    /** Makes the cached runs of the build those of other jars. */
    private void changeBuild() throws IOException {
        try (Stream<Path> files = Files.walk(directory.resolve(cache))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.writeString(file, Files.readString(file).replaceAll("(\"build\" ?: ?\")", "$1older "));
            }
        }
    }

    /** Expects a job that fails only because a loss is pending. */
    private static void expectPendingLoss(CampaignReport report, String... lines) {
        expect(report, Result.FAILED, lines);
        assertThat(report.unexpected()).allMatch(RunSummary::isPending);
    }

    /** Runs four nights with new seeds and builds, and returns their results. */
    private List<Result> laterNights(Behaviour onBuild) throws Exception {
        List<Result> results = new ArrayList<>();
        for (int night = 2; night <= 5; night++) {
            seeds = Integer.toString(night);
            folder = "night" + night;
            changeBuild();
            results.add(run(onBuild, VALID).decision().result());
        }
        return results;
    }

    @Test
    void aPendingLossFailsEveryNightHoweverOftenTheReferenceRuns() throws Exception {
        Behaviour once = run -> run.seed() == 1 ? always(LOST_WRITE).apply(run) : List.of();
        expectPendingLoss(run(once, VALID));

        assertThat(laterNights(once)).containsOnly(Result.FAILED);
    }

    @Test
    void anotherPendingFindingEndsAfterEnoughRunsOfTheReference() throws Exception {
        Behaviour once = run -> run.seed() == 1 ? always(DUPLICATE).apply(run) : List.of();
        expect(run(once, VALID), Result.PENDING);
        assertThat(directory.resolve("results/outcome.txt")).hasContent("pending");

        assertThat(laterNights(once)).startsWith(Result.PENDING).endsWith(Result.PASSED);
    }

    @Test
    void aLossThatWasARegressionEndsOnceTheChangedBuildLacksIt() throws Exception {
        expect(run(always(LOST_WRITE), VALID), Result.FAILED, "regression");

        assertThat(laterNights(VALID)).startsWith(Result.FAILED, Result.PASSED);
    }

    @Test
    void aLossThatTheSettingsAllowCountsIfOnlyARunOfTheComparisonShowsIt() throws Exception {
        ViolationGroup allowed =
                new ViolationGroup(new Signature(LOST_WRITE, Set.of(Fact.ALLOWED_BY_SETTINGS)), Map.of("other-0", 1L));
        ViolationGroup old = in("orders-0", DUPLICATE, 1);

        CampaignReport report = run(run -> run.seed() == 1 ? List.of(old) : List.of(old, allowed), always(old));

        expect(report, Result.FAILED, "lost-write (allowed-by-settings) in 1 run");
    }

    @Test
    void theNextNightContinuesAnPendingFindingWithoutRepeatingARun() throws Exception {
        Behaviour once = run -> run.seed() == 1 ? always(LOST_WRITE).apply(run) : List.of();
        Behaviour rare = onlyFreshSeeds(every(35, always(LOST_WRITE)));
        expectPendingLoss(run(once, rare));
        List<Scenario> first = List.copyOf(executed);

        seeds = "2";
        folder = "next";
        expect(run(once, rare), Result.PASSED, "pre-existing  lost-write");
        assertThat(executed).doesNotContainAnyElementsOf(first);
    }

    @Test
    void aRegressionFailsTheNextNightAlthoughItsOwnRunsPass() throws Exception {
        Behaviour exceptNextNight =
                run -> run.seed() == 2 ? List.of() : always(LOST_WRITE).apply(run);
        expect(run(exceptNextNight, VALID), Result.FAILED, "regression");

        seeds = "2";
        folder = "next";
        expect(run(exceptNextNight, VALID), Result.FAILED, "regression");
    }

    @Test
    void aRegressionFailsTheNextNightAlthoughItsRunWasNotCheckedCompletely() throws Exception {
        gapsOfViolations = List.of("the cluster did not recover");
        expect(run(always(LOST_WRITE), VALID), Result.FAILED, "regression");

        seeds = "2";
        folder = "next";
        expect(run(VALID, VALID), Result.FAILED, "regression");
    }

    @Test
    void theCacheAloneAcceptsNoFinding() throws Exception {
        expect(run(always(LOST_WRITE), always(LOST_WRITE)), Result.PASSED);

        folder = "failing";
        Behaviour failing = run -> {
            throw new ScenarioException("a", "the reference cannot start");
        };
        expectPendingLoss(run(always(LOST_WRITE), failing), "an earlier job saw it");

        folder = "confirmed";
        expect(run(always(LOST_WRITE), always(LOST_WRITE)), Result.PASSED, "pre-existing");
        assertThat(runsOnReference()).isEqualTo(1);

        folder = "not-confirmed";
        expect(run(always(LOST_WRITE), VALID), Result.PASSED, "only presumed", "only earlier jobs saw it");
    }

    @Test
    void aCacheThatAnExactReplayContradictsIsDiscarded() throws Exception {
        runtime = Optional.of(Runtimes.forExactReplay());
        expect(run(always(LOST_WRITE), always(LOST_WRITE)), Result.PASSED);

        folder = "next";
        expect(run(always(LOST_WRITE), VALID), Result.FAILED, "regression");
    }

    @Test
    void aRecognizedBugThatTheReferenceHasShownIsNotPresumed() throws Exception {
        CampaignReport report = run(always(ofKnownBug()), always(ofKnownBug()));

        expect(report, Result.PASSED, "kafka:4.3.1 has this bug");
        assertThat(report.decision().sentence()).doesNotContain("presumed");
    }

    @Test
    void aChangedBuildIsRunAgainButTheReferenceIsNot() throws Exception {
        expect(run(always(LOST_WRITE), always(LOST_WRITE)), Result.PASSED);

        folder = "next";
        scenarios = List.of("name: a\ntarget: kafka:4.2.0");
        expect(run(always(in("orders-0", LOST_WRITE, 50)), always(LOST_WRITE)), Result.FAILED, "regression");
        assertThat(runsOnReference()).isLessThanOrEqualTo(1);
    }

    @Test
    void comparisonsTakeLessThanAThirdOfTheBudgetWhileTheCampaignHasRunsLeft() throws Exception {
        budget = RUN_TIME.multipliedBy(30);
        seeds = "1..100";
        run(always(LOST_WRITE), VALID);

        long own = executed.stream()
                .filter(run -> run.seed() < 1_000 && !FakeHunt.isOfRelease(run))
                .count();
        assertThat(own).isBetween(20L, 25L);
    }

    @Test
    void comparisonsGetTheTimeThatTheCampaignLeavesButNoMore() throws Exception {
        budget = RUN_TIME.multipliedBy(24);
        expectPendingLoss(run(every(1_000, always(LOST_WRITE)), VALID));
        assertThat(executed.size()).isEqualTo(24);

        folder = "other";
        scenarios = List.of("name: b");
        expect(run(always(LOST_WRITE), VALID), Result.FAILED);
    }

    @Test
    void aRecognizedBugOfTheReferenceIsAcceptedAfterOneRunOnEachBuild() throws Exception {
        expect(
                run(every(1_000, always(ofKnownBug())), VALID),
                Result.PASSED,
                "only presumed",
                "presumed   " + KNOWN_BUG);
        assertThat(executed).hasSize(1 + 2);
    }

    @Test
    void recognizedBugsLeaveTheBudgetToAnUnknownFinding() throws Exception {
        scenarios = Stream.of("a", "b", "c", "d", "unknown")
                .map(name -> "name: " + name + "\ntarget: kafka:4.4.0")
                .toList();
        budget = RUN_TIME.multipliedBy(20);
        Behaviour findings = run -> List.of(
                run.name().equals("unknown")
                        ? in("orders-0", DUPLICATE, 1)
                        : new ViolationGroup(ofKnownBug().signature(), Map.of(run.name() + "-0", 82L)));

        run(findings, findings);

        assertThat(executed).filteredOn(run -> run.name().equals("unknown")).hasSizeGreaterThanOrEqualTo(1 + 4);
    }

    @Test
    void aRecognizedBugThatIsMuchMoreFrequentIsARegression() throws Exception {
        expect(
                run(always(ofKnownBug()), onlyFreshSeeds(every(20, always(ofKnownBug())))),
                Result.FAILED,
                "regression: " + KNOWN_BUG);
    }

    @Test
    void aResumedCampaignComparesARecognizedBugThatWasOnlyPresumed() throws Exception {
        budget = RUN_TIME;
        expect(run(always(ofKnownBug()), VALID), Result.PASSED, "only presumed");

        budget = TimeBudget.UNLIMITED;
        expect(run(always(ofKnownBug()), VALID), Result.FAILED, "regression: " + KNOWN_BUG);
    }

    @Test
    void aRecognizedBugThatWasARegressionIsNotPresumedOnTheNextBuild() throws Exception {
        expect(run(always(ofKnownBug()), VALID), Result.FAILED, "regression: " + KNOWN_BUG);

        folder = "next";
        seeds = "2";
        changeBuild();
        Behaviour inEveryOtherRerun = onlyFreshSeeds(every(2, always(ofKnownBug())));
        expect(run(inEveryOtherRerun, VALID), Result.FAILED, "regression: " + KNOWN_BUG);
        assertThat(executed).hasSizeGreaterThan(6);
    }

    @Test
    void aFindingFailsIfTheReferenceCannotRunItsScenario() throws Exception {
        CampaignReport report = run(always(LOST_WRITE), run -> {
            throw new ScenarioException("a", "share groups are not supported");
        });

        expect(
                report,
                Result.FAILED,
                "FAILED  a seed 1 has 1 lost-write in orders-0",
                "kafka:4.3.1 cannot run the scenario",
                "share groups");
    }

    @Test
    void theReferenceRunsWithoutThePlantedDefect() throws Exception {
        scenarios = List.of("name: a\ntarget: kafka:4.3.1\nproperties: {sunder.defect: x}");
        expect(run(always(LOST_WRITE), VALID), Result.FAILED, "regression");
    }

    @Test
    void aBuildIsNotComparedWithItself() {
        reference = Optional.of("kafka");
        assertThatThrownBy(() -> run(VALID, VALID))
                .isInstanceOf(UsageException.class)
                .hasMessageContaining("both the reference and the build under test");
    }

    @Test
    void resultsThatAReferenceHasPassedDoNotCountWithoutIt() throws Exception {
        run(always(LOST_WRITE), always(LOST_WRITE));
        reference = Optional.empty();
        assertThatThrownBy(() -> run(VALID, VALID)).isInstanceOf(UsageException.class);
    }
}
