package io.sunder.extension.hunt;

import static io.sunder.extension.hunt.FakeHunt.VALID;
import static io.sunder.extension.hunt.FakeHunt.example;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.extension.hunt.FakeHunt.Outcome;
import io.sunder.extension.hunt.feature.FeatureChoice;
import io.sunder.harness.campaign.ShardFile;
import io.sunder.harness.campaign.WorkShard;
import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.runs.PlannedRun;
import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.RunExecutor;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.TriageRecord;
import io.sunder.harness.campaign.summary.CampaignReport;
import io.sunder.harness.decision.Result;
import io.sunder.harness.diagnosis.SyntheticRun;
import io.sunder.harness.error.RunException;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.report.RunReporter;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.run.plan.SimulationOptions.FollowUp;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.harness.scenario.Defaults;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.histories.check.HistoryCheck;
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
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs hunts through their Java entry point, with example histories instead of clusters. */
@Tag("ci")
class HuntTest {
    private static final Outcome DUPLICATE = example("duplicate");
    private static final Outcome UNREADABLE = example("no-such-history");

    @TempDir
    private Path folder;

    private FakeHunt hunt;

    @BeforeEach
    void createHunt() {
        hunt = new FakeHunt(folder);
    }

    private static boolean hasF2(Scenario scenario) {
        return scenario.faults().stream().anyMatch(fault -> fault.id().equals("f2"));
    }

    private static Outcome synthetic(String log) {
        return (key, directory) ->
                EpisodeExecutor.summarize(key, new SyntheticRun(log).result(directory.path()), Baseline.kafka());
    }

    private static Scenario shrunk(CampaignReport report) throws IOException {
        Path file = report.results().get(0).directory().orElseThrow().shrunk();
        return ScenarioFile.parse("shrunk", Files.readString(file));
    }

    @Test
    void anUnreadableHistoryCostsOnlyItsEpisode() throws Exception {
        List<RunSummary> results = hunt.run(3, scenario -> scenario.seed() == 2 ? UNREADABLE : VALID)
                .results();

        assertThat(results).map(RunSummary::status).containsExactly("valid", "harness-error", "valid");
        assertThat(results.get(1).message()).contains("no-such-history");
        assertThat(Path.of(results.get(1).runPath())).isDirectory();
        assertThat(results.get(0).runPath()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"simulation, 2", "process, 1"})
    void onlyASimulationThatFailsIsRunAgainAtOnce(String runtime, int attempts) {
        hunt.runtime = Runtimes.named(runtime);
        PlannedRun planned = PlannedRun.of(hunt.settings().episode(ScenarioFile.parse("s", "name: s")))
                .withFollowUp(FollowUp.REPORT);
        RunExecutor executor = new EpisodeExecutor(
                new OngoingRuns(RunReporter::new), Baseline.NONE, new ResultFile(folder), 1, (run, result) -> {});
        List<RunDirectory> created = new ArrayList<>();

        assertThatThrownBy(() -> executor.execute(planned, directory -> {
                    created.add(directory);
                    throw new RunException("the worker was killed");
                }))
                .isInstanceOf(RunException.class);
        assertThat(created).hasSize(attempts);
    }

    @Test
    void aViolationCountsAlthoughItsFilesCannotBeCompleted() {
        PlannedRun planned = PlannedRun.of(hunt.settings().episode(ScenarioFile.parse("s", "name: s")));
        EpisodeExecutor executor = new EpisodeExecutor(
                new OngoingRuns(RunReporter::new), Baseline.NONE, new ResultFile(folder), 1, (run, result) -> {
                    throw new RunException("the disk is full");
                });
        Path history = Path.of(System.getProperty("sunder.home"), "histories/examples/duplicate.jsonl");
        RunDirectory directory = RunDirectory.create(folder, Hunt.NAME, Instant.now());

        RunSummary result = executor.conclude(planned, directory, HistoryCheck.examine(history), Optional.empty());

        assertThat(result.result()).isEqualTo(Result.FAILED);
        assertThat(result.details()).anyMatch(line -> line.contains("the disk is full"));
    }

    @Test
    void aResumedHuntRunsItsHarnessErrorsAgain() throws Exception {
        hunt.run(3, scenario -> scenario.seed() == 2 ? VALID : UNREADABLE);

        CampaignReport report = hunt.run(3, scenario -> scenario.seed() == 1 ? VALID : example("vacuous-fault"));

        assertThat(hunt.episodes).map(Scenario::seed).containsExactly(1L, 3L);
        assertThat(report.results()).map(RunSummary::status).containsExactly("valid", "valid", "unknown");
    }

    @Test
    void aResumedHuntFinishesAnInterruptedShrink() throws Exception {
        Function<Scenario, Outcome> needsF2 = scenario -> hasF2(scenario) ? DUPLICATE : VALID;
        hunt.run(scenario -> {
            if (hunt.reruns.size() == 3) {
                hunt.stop();
            }
            return needsF2.apply(scenario);
        });

        CampaignReport resumed =
                hunt.run(2, scenario -> hunt.episodes.contains(scenario) ? VALID : needsF2.apply(scenario));

        assertThat(shrunk(resumed).faults()).map(FaultSpec::id).containsExactly("f2");
        assertThat(resumed.results().get(0).findings().stage()).isEqualTo(TriageRecord.Stage.SHRUNK);

        CampaignReport confirmed = hunt.run(3, needsF2);

        assertThat(hunt.reruns).as("only the replay on real nodes remains").hasSize(1);
        assertThat(confirmed.results().get(0).findings().stage()).isEqualTo(TriageRecord.Stage.FINISHED);
    }

    @Test
    void threeHarnessErrorsInARowAbortTheHunt() {
        assertThatThrownBy(() -> hunt.run(10, scenario -> UNREADABLE))
                .isInstanceOf(RunException.class)
                .hasMessageContaining("no-such-history");
        assertThat(hunt.episodes).hasSize(3);
    }

    @Test
    void anUnsupportedEpisodeHasNoVerdictLikeAVacuousOne() throws Exception {
        CampaignReport report = hunt.run(6, scenario -> {
            if (scenario.seed() < 5) {
                throw new ScenarioException("hunt", 0, 0, "the target has no transactions");
            }
            return scenario.seed() == 5 ? example("vacuous-fault") : VALID;
        });

        assertThat(report.results().subList(0, 5)).map(RunSummary::result).containsOnly(Result.UNKNOWN);
        assertThat(report.decision().sentence()).contains("1 of 6 episodes");
    }

    @ParameterizedTest
    @CsvSource({"simulation, PASSED", "docker, UNKNOWN"})
    void earlierEpisodesCountTowardsTheMinimumUnlessTheBuildMayHaveChanged(String runtime, Result resumed)
            throws Exception {
        hunt.runtime = Runtimes.named(runtime);
        hunt.budget = FakeHunt.RUN_TIME.multipliedBy(HuntReport.MIN_EPISODES - 1);
        assertThat(hunt.run(scenario -> VALID).decision().result()).isEqualTo(Result.UNKNOWN);

        hunt.budget = FakeHunt.RUN_TIME;
        assertThat(hunt.run(scenario -> VALID).decision().result()).isEqualTo(resumed);
    }

    @Test
    void aTargetThatLacksManyFaultsGetsEpisodesWithTheOthers() throws Exception {
        hunt.target = "tansu";
        hunt.runtime = Runtimes.named("process");

        assertThat(hunt.run(25, scenario -> VALID).results())
                .map(RunSummary::status)
                .containsOnly("valid");
    }

    @Test
    void aFaultOfTheUserMustOccurInAnEpisodeWithAVerdict() throws Exception {
        hunt.faults = List.of("delay: {from: $A, to: $B, latency: 777ms}");
        hunt.budget = FakeHunt.RUN_TIME.multipliedBy(40);

        CampaignReport report = hunt.run(
                scenario -> ScenarioWriter.text(scenario).contains("777ms") ? example("vacuous-fault") : VALID);
        assertThat(report.shortfalls()).anyMatch(reason -> reason.contains("--fault number 1"));

        assertThat(hunt.run(scenario -> VALID).shortfalls()).isEmpty();
    }

    @Test
    void aLossThatOnlyShrinkingShowsIsKeptAsAResultOfItsOwn() throws Exception {
        Outcome loss = example("lost-write");

        CampaignReport report = hunt.run(
                2,
                scenario -> hunt.episodes.contains(scenario) && scenario.seed() == 2
                        ? VALID
                        : hasF2(scenario) ? DUPLICATE : loss);

        List<RunSummary> added = report.results().stream()
                .filter(result -> result.key().scenario().equals(RunKey.HUNT_RERUN))
                .toList();
        assertThat(added).singleElement().matches(RunSummary::hasCertainlyFailed);
        assertThat(added.get(0).violations()).containsKey("lost-write");
        assertThat(added.get(0).directory().orElseThrow().history()).exists();
        assertThat(report.findings().lines()).anyMatch(line -> line.contains("lost-write in 1 run"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"process", "simulation"})
    void aNewFindingIsShrunkToTheFaultThatItNeeds(String runtime) throws Exception {
        hunt.runtime = Runtimes.named(runtime);

        Scenario shrunk = shrunk(hunt.run(1, scenario -> hasF2(scenario) ? DUPLICATE : VALID));

        Scenario episode = hunt.episodes.get(0);
        assertThat(episode.faults()).hasSizeGreaterThan(1);
        assertThat(shrunk.faults()).map(FaultSpec::id).containsExactly("f2");
        assertThat(shrunk.cluster().defaults()).isEqualTo(Defaults.KAFKA);
        assertThat(shrunk.cluster().properties()).isEmpty();
        assertThat(shrunk.partitions()).hasSizeLessThan(episode.partitions().size());
    }

    @Test
    void aSimulatedFindingIsShrunkWithoutRepeatingACandidate() throws Exception {
        hunt.run(1, scenario -> hasF2(scenario) ? DUPLICATE : VALID);

        // The last run repeats the result, with a report.
        assertThat(hunt.reruns.subList(0, hunt.reruns.size() - 1))
                .hasSizeGreaterThan(2)
                .doesNotHaveDuplicates();
    }

    @Test
    void everyEpisodeIsMatchedButFewKnownOnesAreKeptAndNoneIsShrunk() throws Exception {
        hunt.baseline = Baseline.kafka();

        List<RunSummary> results =
                hunt.run(7, scenario -> synthetic(SyntheticRun.KAFKA_15591)).results();

        assertThat(results).hasSize(7).map(RunSummary::result).containsOnly(Result.PASSED);
        assertThat(results).map(RunSummary::tickets).containsOnly(List.of("KAFKA-15591"));
        assertThat(results).filteredOn(result -> result.directory().isPresent()).hasSize(5);
        assertThat(hunt.reruns).isEmpty();
    }

    @Test
    void aKnownBugWithTheSameAnomalyDoesNotReproduceANewFinding() throws Exception {
        hunt.baseline = Baseline.kafka();

        CampaignReport report = hunt.run(
                1, scenario -> synthetic(hasF2(scenario) ? SyntheticRun.KNOWN_AND_NEW : SyntheticRun.KAFKA_15591));

        assertThat(report.results()).map(RunSummary::result).containsExactly(Result.FAILED);
        assertThat(shrunk(report).faults()).map(FaultSpec::id).containsExactly("f2");
    }

    @Test
    void theSummaryNamesTheFeaturesThatWereLeftOut() throws Exception {
        hunt.features = new FeatureChoice(Set.of(), Set.of("log-dirs", "expiry"));

        assertThat(hunt.run(2, scenario -> VALID).remarks()).contains("not tested (--without): expiry, log-dirs");
    }

    @Test
    void aShardStopsAtItsFirstViolationAndRemembersItWhenResumed() throws Exception {
        hunt.firstOnly = true;
        hunt.shard = Optional.of(new WorkShard(2, 3));
        hunt.run(100, scenario -> scenario.seed() == 5 ? DUPLICATE : VALID);
        assertThat(hunt.episodes).map(Scenario::seed).containsExactly(2L, 5L);
        assertThat(hunt.reruns).isEmpty();

        hunt.budget = Duration.ZERO;
        CampaignReport resumed = hunt.run(scenario -> VALID);

        assertThat(resumed.results()).map(RunSummary::status).containsExactly("valid", "invalid");
        assertThat(resumed.decision().result()).isEqualTo(Result.FAILED);
        assertThat(resumed.findings().lines())
                .anyMatch(line -> line.contains("duplicate") && line.contains("episode 5"));
        assertThat(folder.resolve("summary.html")).exists();
    }

    @Test
    void aHuntThatStopsAtItsFirstViolationDoesNotShrinkItWhenResumed() throws Exception {
        hunt.firstOnly = true;
        hunt.run(100, scenario -> scenario.seed() == 2 ? DUPLICATE : VALID);

        hunt.run(100, scenario -> scenario.seed() == 9 ? DUPLICATE : VALID);

        assertThat(hunt.episodes).hasSize(7);
        assertThat(hunt.reruns).isEmpty();
    }

    @Test
    void aDirectoryInUseOrWithOtherSettingsIsRefused() throws Exception {
        hunt.run(1, scenario -> {
            assertThatThrownBy(hunt::open).isInstanceOf(UsageException.class);
            return VALID;
        });
        hunt.properties = Map.of("num.io.threads", "3");

        assertThatThrownBy(hunt::open).hasMessageContaining("other settings");
    }

    @Test
    void aChangedFaultOrSeedDoesNotResumeAHunt() throws Exception {
        List<String> original = List.of("delay: {from: $A, to: $B, latency: 10ms}");
        hunt.faults = original;
        hunt.run(1, scenario -> VALID);
        hunt.open().close();

        hunt.faults = List.of("delay: {from: $A, to: $B, latency: 5s}");
        assertThatThrownBy(hunt::open).hasMessageContainingAll("other settings", "10ms", "5s");
        hunt.faults = original;
        hunt.seed = 2;
        assertThatThrownBy(hunt::open).hasMessageContaining("--seed was 1 and is now 2");
    }

    @Test
    void anEpisodeIsCompletelyDescribedByItsScenario() throws Exception {
        hunt.run(3, scenario -> VALID);

        assertThat(hunt.episodes).hasSize(3).allSatisfy(scenario -> {
            assertThat(scenario.limits().afterLastHeal()).isPresent();
            String text = ScenarioWriter.text(scenario);
            assertThat(ScenarioWriter.text(ScenarioFile.parse("episode", text))).isEqualTo(text);
        });
        hunt.runtime = Runtimes.named("process");
        assertThatThrownBy(hunt::open).hasMessageContaining("other settings");
    }

    @ParameterizedTest
    @CsvSource({"11, UNKNOWN", "12, PASSED"})
    void aHuntPassesOnlyIfItHasUsedItsBudget(int lastEpisode, Result result) throws Exception {
        hunt.budget = FakeHunt.RUN_TIME.multipliedBy(12);

        assertThat(hunt.run(lastEpisode, scenario -> VALID).decision().result()).isEqualTo(result);
        assertThat(ShardFile.read(folder).orElseThrow().ended().isPresent()).isEqualTo(result == Result.PASSED);
    }
}
