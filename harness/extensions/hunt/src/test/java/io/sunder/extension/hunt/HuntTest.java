package io.sunder.extension.hunt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.luben.zstd.ZstdOutputStream;
import io.sunder.extension.hunt.feature.FeatureChoice;
import io.sunder.harness.campaign.WorkShard;
import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.RunSummary.Status;
import io.sunder.harness.decision.Result;
import io.sunder.harness.diagnosis.SyntheticRun;
import io.sunder.harness.error.RunException;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.harness.scenario.Defaults;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.Verdict;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs hunts through their Java entry point, with example histories instead of clusters. */
@Tag("ci")
class HuntTest {
    private static final Path EXAMPLES = Path.of("../../../histories/examples");
    private static final CheckedHistory VALID = example("healed-partition");
    private static final CheckedHistory DUPLICATE = example("duplicate");

    @TempDir
    private Path folder;

    private final OngoingRuns runs = new OngoingRuns();
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final Console console =
            new Console(new PrintStream(output, true, StandardCharsets.UTF_8), false, false, 200);
    private final List<Scenario> executed = new ArrayList<>();
    private FeatureChoice features = FeatureChoice.RANDOM;
    private boolean firstOnly;
    private ClusterRuntime runtime = Runtimes.named("process");
    private Baseline baseline = Baseline.NONE;
    private Map<String, String> properties = Map.of();
    private List<String> faults = List.of();
    private long seed = 1;
    private Optional<WorkShard> shard = Optional.empty();

    private static CheckedHistory example(String name) {
        return HistoryCheck.examine(EXAMPLES.resolve(name + ".jsonl"));
    }

    private HuntSettings settings(Duration budget) {
        return new HuntSettings(
                "target-broker",
                properties,
                faults,
                features,
                budget,
                1,
                seed,
                baseline,
                firstOnly,
                folder,
                shard,
                runtime);
    }

    /** Hunts with a fake cluster, and stops the hunt at the first episode after {@code lastEpisode}. */
    private List<RunSummary> hunt(int lastEpisode, Function<Scenario, CheckedHistory> cluster)
            throws IOException, InterruptedException {
        OngoingRuns stoppable = new OngoingRuns();
        try (Hunt hunt = Hunt.open(settings(Duration.ofHours(1)), stoppable, console)) {
            return hunt.run(() -> new FakeCluster(scenario -> {
                if (scenario.seed() > lastEpisode) {
                    stoppable.stop();
                    return VALID;
                }
                executed.add(scenario);
                return cluster.apply(scenario);
            }));
        }
    }

    private record FakeCluster(Function<Scenario, CheckedHistory> outcome) implements EpisodeExecutor {
        @Override
        public CheckedHistory execute(RunSettings episode, RunDirectory directory, Supplier<Optional<Scenario>> next) {
            var unused = next.get();
            RunDirectory.write(directory.scenario(), ScenarioWriter.text(episode.scenario()));
            return outcome.apply(episode.scenario());
        }

        @Override
        public Path coverageDirectory() {
            return EXAMPLES; // a directory without coverage
        }

        /** Like a real cluster, the fake provides the dumps only on request. */
        @Override
        public void dumpViolated(RunDirectory directory) throws IOException {
            Path dumps = directory.path().resolve("../../../next/replicas");
            if (Files.exists(dumps)) {
                Files.move(dumps, directory.path().resolve("replicas"));
            }
        }

        @Override
        public void saveEvidence(RunDirectory directory, boolean complete) throws IOException {
            try (OutputStream history = new ZstdOutputStream(Files.newOutputStream(directory.history()))) {
                Files.copy(EXAMPLES.resolve("duplicate.jsonl"), history);
            }
        }

        @Override
        public void close() {}
    }

    private String printed() {
        return output.toString(StandardCharsets.UTF_8);
    }

    @Test
    void anUnreadableHistoryCostsOnlyItsEpisode() throws IOException, InterruptedException {
        List<RunSummary> results = hunt(3, scenario -> scenario.seed() == 2 ? example("no-such-history") : VALID);

        assertThat(results).map(RunSummary::status).containsExactly(Status.VALID, Status.HARNESS_ERROR, Status.VALID);
        assertThat(results.get(1).message()).contains("no-such-history");
        assertThat(Path.of(results.get(1).runPath())).isDirectory();
        assertThat(results.get(0).runPath()).isEmpty();
    }

    @Test
    void aSimulationThatFailsOnceIsRunAgainAtOnce() throws IOException, InterruptedException {
        runtime = Runtimes.named("simulation");
        List<RunSummary> results = hunt(2, scenario -> executed.size() == 2 ? VALID : example("killed"));

        assertThat(executed).map(Scenario::seed).containsExactly(1L, 1L, 2L, 2L);
        assertThat(results).map(RunSummary::status).containsExactly(Status.VALID, Status.HARNESS_ERROR);
    }

    @Test
    void aResumedHuntRunsItsHarnessErrorsAgain() throws IOException, InterruptedException {
        hunt(3, scenario -> scenario.seed() == 2 ? VALID : example("killed"));
        executed.clear();

        List<RunSummary> results = hunt(3, scenario -> scenario.seed() == 1 ? VALID : example("vacuous-fault"));

        assertThat(executed).map(Scenario::seed).containsExactly(1L, 3L);
        assertThat(results).map(RunSummary::status).containsExactly(Status.VALID, Status.VALID);
        assertThat(HuntState.read(folder).orElseThrow().savedResults()).isEqualTo(2);
    }

    @Test
    void aResumedHuntFinishesAnInterruptedShrinkAndItsReport() throws IOException, InterruptedException {
        Function<Scenario, CheckedHistory> needsF2 = scenario ->
                scenario.faults().stream().anyMatch(fault -> fault.id().equals("f2")) ? DUPLICATE : VALID;
        try (Hunt hunt = Hunt.open(settings(Duration.ofHours(1)), runs, console)) {
            hunt.run(() -> new FakeCluster(scenario -> {
                if (printed().contains("found ")) {
                    runs.stop();
                }
                return needsF2.apply(scenario);
            }));
        }

        RunSummary resumed = hunt(1, needsF2).get(0);

        Path finding = Path.of(resumed.runPath());
        Scenario shrunk = ScenarioFile.parse("shrunk", Files.readString(finding.resolve("shrunk.yaml")));
        assertThat(shrunk.faults()).map(FaultSpec::id).containsExactly("f2");
        assertThat(resumed.details()).noneMatch(detail -> detail.contains("the hunt ended"));
        assertThat(finding.resolve("report.html")).exists();
        executed.clear();
        output.reset();
        hunt(1, needsF2);
        assertThat(printed()).doesNotContain("resuming");
    }

    @Test
    void threeHarnessErrorsInARowAbortTheHunt() {
        assertThatThrownBy(() -> hunt(10, scenario -> example("no-such-history")))
                .isInstanceOf(RunException.class)
                .hasMessageContaining("no-such-history");
        assertThat(executed).hasSize(3);
    }

    @Test
    void aCrashedCheckerIsAHarnessErrorAndNoFinding() throws IOException, InterruptedException {
        Verdict crashed = DiagnosisTest.withUnknown(VALID.verdict(), UnknownReason.Kind.CHECKER_CRASHED);

        List<RunSummary> results =
                hunt(1, scenario -> new CheckedHistory(crashed, VALID.history(), VALID.trace(), List.of(), List.of()));

        assertThat(results).map(RunSummary::status).containsExactly(Status.HARNESS_ERROR);
        assertThat(printed()).doesNotContain("found ");
    }

    @Test
    void vacuousAndUnsupportedEpisodesLeaveNoResult() throws IOException, InterruptedException {
        List<RunSummary> results = hunt(6, scenario -> {
            if (scenario.seed() < 5) {
                throw new ScenarioException("hunt", 0, 0, "the target has no transactions");
            }
            return scenario.seed() == 5 ? example("vacuous-fault") : VALID;
        });

        assertThat(results).map(result -> result.key().seed()).containsExactly(6L);
        assertThat(HuntState.read(folder).orElseThrow().vacuous()).isEqualTo(1);
    }

    @Test
    void aNewFindingIsShrunkToTheFaultThatItNeeds() throws IOException, InterruptedException {
        List<RunSummary> results = hunt(
                1,
                scenario ->
                        scenario.faults().stream().anyMatch(fault -> fault.id().equals("f2")) ? DUPLICATE : VALID);

        assertThat(executed.get(0).faults()).hasSizeGreaterThan(1);
        Path finding = Path.of(results.get(0).runPath());
        Scenario shrunk = ScenarioFile.parse("shrunk", Files.readString(finding.resolve("shrunk.yaml")));
        assertThat(shrunk.faults()).map(FaultSpec::id).containsExactly("f2");
        assertThat(finding.resolve("slice.jsonl")).exists();
        assertThat(results.get(0).details().get(0)).contains("reproduced on a fresh cluster", "shrunk to 1 of");
        assertThat(onSharedCluster())
                .map(scenario -> scenario.topics().get(0).name())
                .doesNotHaveDuplicates();
        assertThat(shrunk.cluster().defaults()).isEqualTo(Defaults.KAFKA);
        assertThat(shrunk.cluster().properties()).isEmpty();
        assertThat(shrunk.partitions())
                .hasSizeLessThan(executed.get(0).partitions().size());
    }

    /**
     * Omits the runs that shrink partitions and settings. Each has its own cluster, and therefore needs no new topic.
     */
    private List<Scenario> onSharedCluster() {
        return executed.stream()
                .takeWhile(scenario -> !scenario.topics().get(0).name().equals(EpisodeGenerator.DEFAULT_TOPIC))
                .toList();
    }

    @Test
    void theEventsOfARerunNameItsOwnTopic() throws IOException, InterruptedException {
        features = new FeatureChoice(Set.of("leader-returns-at-truncation"), Set.of());
        hunt(1, scenario -> scenario.faults().size() == executed.get(0).faults().size() ? DUPLICATE : VALID);

        assertThat(ScenarioWriter.text(executed.get(0))).containsPattern("is: truncation,?\\s+partition: orders1-");
        assertThat(executed.subList(1, onSharedCluster().size()))
                .hasSizeGreaterThan(2)
                .map(ScenarioWriter::text)
                .noneMatch(text -> text.matches("(?s).*orders1?-\\d.*"));
    }

    @Test
    void everyEpisodeIsMatchedButFewKnownOnesAreKeptAndNoneIsShrunk() throws IOException, InterruptedException {
        baseline = Baseline.kafka();

        List<RunSummary> results =
                hunt(7, scenario -> new SyntheticRun(SyntheticRun.KAFKA_15591).writeTo(folder.resolve("next")));

        assertThat(results).map(RunSummary::result).containsOnly(Result.PASSED);
        assertThat(results).map(RunSummary::status).containsOnly(Status.INVALID);
        assertThat(results).filteredOn(result -> result.directory().isPresent()).hasSize(5);
        assertThat(printed()).contains("matches KAFKA-15591");
        assertThat(executed).hasSize(7);
    }

    @Test
    void aKnownBugWithTheSameAnomalyDoesNotReproduceANewFinding() throws IOException, InterruptedException {
        baseline = Baseline.kafka();

        List<RunSummary> results = hunt(1, scenario -> {
            boolean needed =
                    scenario.faults().stream().anyMatch(fault -> fault.id().equals("f2"));
            return new SyntheticRun(needed ? SyntheticRun.KNOWN_AND_NEW : SyntheticRun.KAFKA_15591)
                    .writeTo(folder.resolve("next"));
        });

        assertThat(results).map(RunSummary::result).containsExactly(Result.FAILED);
        Scenario shrunk = ScenarioFile.parse(
                "shrunk", Files.readString(Path.of(results.get(0).runPath(), "shrunk.yaml")));
        assertThat(shrunk.faults()).map(FaultSpec::id).containsExactly("f2");
    }

    @Test
    void theSummaryNamesTheFeaturesThatWereLeftOut() throws IOException, InterruptedException {
        features = new FeatureChoice(Set.of(), Set.of("log-dirs", "expiry"));
        hunt(2, scenario -> VALID);
        try (Hunt resumed = Hunt.open(settings(Duration.ZERO), runs, console)) {
            assertThat(resumed.summarize().remarks()).contains("not tested (--without): expiry, log-dirs");
        }
    }

    @Test
    void aShardStopsAtItsFirstViolationAndRemembersItWhenResumed() throws IOException, InterruptedException {
        firstOnly = true;
        shard = Optional.of(new WorkShard(2, 3));
        hunt(100, scenario -> scenario.seed() == 5 ? DUPLICATE : VALID);
        assertThat(executed).map(Scenario::seed).containsExactly(2L, 5L);

        try (Hunt resumed = Hunt.open(settings(Duration.ZERO), runs, console)) {
            assertThat(resumed.run()).map(RunSummary::status).containsExactly(Status.VALID, Status.INVALID);
            assertThat(resumed.summarize().remarks())
                    .anyMatch(line -> line.startsWith("duplicate, in 1 of the episodes: "));
        }
        assertThat(folder.resolve("summary.html")).exists();
    }

    @Test
    void aDirectoryInUseOrWithOtherSettingsIsRefused() throws IOException, InterruptedException {
        hunt(1, scenario -> {
            assertThatThrownBy(() -> Hunt.open(settings(Duration.ZERO), runs, console))
                    .isInstanceOf(UsageException.class);
            return VALID;
        });
        properties = Map.of("num.io.threads", "3");

        assertThatThrownBy(() -> Hunt.open(settings(Duration.ZERO), runs, console))
                .hasMessageContaining("other settings");
    }

    @Test
    void aChangedFaultOrSeedDoesNotResumeAHunt() throws IOException, InterruptedException {
        List<String> original = List.of("delay: {from: $A, to: $B, latency: 10ms}");
        faults = original;
        hunt(1, scenario -> VALID);
        Hunt.open(settings(Duration.ZERO), runs, console).close();

        faults = List.of("delay: {from: $A, to: $B, latency: 5s}");
        assertThatThrownBy(() -> Hunt.open(settings(Duration.ZERO), runs, console))
                .hasMessageContainingAll("other settings", "10ms", "5s");
        faults = original;
        seed = 2;
        assertThatThrownBy(() -> Hunt.open(settings(Duration.ZERO), runs, console))
                .hasMessageContaining("--seed was 1 and is now 2");
    }

    @Test
    void aSimulatedEpisodeIsCompletelyDescribedByItsScenario() throws IOException, InterruptedException {
        runtime = Runtimes.named("simulation");
        hunt(3, scenario -> VALID);

        assertThat(executed).hasSize(3).allSatisfy(scenario -> {
            assertThat(scenario.topics().get(0).name()).isEqualTo(EpisodeGenerator.DEFAULT_TOPIC);
            assertThat(scenario.limits().afterLastHeal()).isPresent();
            String text = ScenarioWriter.text(scenario);
            assertThat(ScenarioWriter.text(ScenarioFile.parse("episode", text))).isEqualTo(text);
        });
        runtime = Runtimes.named("process");
        assertThatThrownBy(() -> Hunt.open(settings(Duration.ZERO), runs, console))
                .hasMessageContaining("other settings");
    }

    @Test
    void aSimulatedFindingIsShrunkWithoutRepeatingACandidate() throws IOException, InterruptedException {
        runtime = Runtimes.named("simulation");
        List<Scenario> reruns = new ArrayList<>();
        OngoingRuns stoppable = new OngoingRuns();
        try (Hunt hunt = Hunt.open(settings(Duration.ofHours(1)), stoppable, console)) {
            hunt.run(() -> new FakeCluster(scenario -> {
                if (printed().contains("shrunk to")) {
                    stoppable.stop();
                    return VALID;
                }
                reruns.add(scenario);
                return scenario.faults().stream().anyMatch(fault -> fault.id().equals("f2")) ? DUPLICATE : VALID;
            }));
        }

        assertThat(printed()).contains("shrunk to 1 of", "--runtime simulation and seed 1");
        assertThat(reruns.subList(1, reruns.size())).hasSizeGreaterThan(2).doesNotHaveDuplicates();
    }

    @Test
    void aHuntThatNeverRanReportsARateOfZero() throws IOException {
        assertThat(HuntState.EMPTY
                        .report(folder, Map.of(), Optional.empty(), console)
                        .remarks())
                .anyMatch(line -> line.contains("0.0 per minute"));
    }

    @Test
    void anotherViolationInARerunBecomesAFindingOfItsOwn() throws IOException, InterruptedException {
        CheckedHistory lost = example("lost-write");
        List<RunSummary> results = hunt(1, scenario -> executed.size() == 2 ? lost : DUPLICATE);

        assertThat(results).hasSize(2);
        assertThat(results.get(1).violations()).containsKey("lost-write");
        assertThat(results.get(1).details()).anyMatch(detail -> detail.contains("rerun of episode 1"));
        assertThat(Path.of(results.get(1).runPath())).isDirectory();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aStoppedHuntIsIncompleteAndAFinishedOneIsNot(boolean stopped) throws IOException, InterruptedException {
        firstOnly = true;
        try (Hunt hunt = Hunt.open(settings(Duration.ofHours(1)), runs, console)) {
            hunt.run(() -> new FakeCluster(scenario -> {
                if (scenario.seed() == 3 && stopped) {
                    runs.stop();
                }
                return scenario.seed() == 4 ? DUPLICATE : VALID;
            }));

            assertThat(hunt.summarize().shortfalls())
                    .isEqualTo(stopped ? List.of("the hunt was stopped before its budget was used up") : List.of());
        }
    }
}
