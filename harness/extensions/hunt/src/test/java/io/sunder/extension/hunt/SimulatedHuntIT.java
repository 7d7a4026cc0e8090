package io.sunder.extension.hunt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.sunder.extension.hunt.feature.FeatureChoice;
import io.sunder.harness.broker.BuiltInBroker;
import io.sunder.harness.campaign.Campaign;
import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.campaign.runs.PlannedRun;
import io.sunder.harness.campaign.runs.ResultListener;
import io.sunder.harness.campaign.runs.RunExecutor;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.SavedRun;
import io.sunder.harness.campaign.summary.CampaignReport;
import io.sunder.harness.decision.Result;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.report.RunReporter;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.run.plan.ScheduleFile;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.harness.scenario.Defaults;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.simulator.SimulatorJdk;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A simulated hunt finds a planted defect and shrinks it. Results end the hunt, so the machine's speed is irrelevant.
 */
class SimulatedHuntIT {
    private static final long SEED = 1;
    private static final int MAX_EPISODES = 10;

    /** The only replica loses its disk. The pause has no part in the loss. */
    private static final String LOSSY = """
            name: lossy
            target: target-broker
            brokers: 1
            topics: [{name: orders, partitions: 1, replication-factor: 1}]
            workload: {name: log, rate: 50}
            require: [durability]
            time-limit: 8s
            faults:
              - {id: pause, at: 1s, pause: 1, for: 200ms}
              - {id: wipe, at: 3s, wipe: 1, restart-after: 1s}
            """;

    @TempDir
    private Path folder;

    @Test
    @Tag("ci")
    void theShrunkScenarioIsSmallerAndStillShowsTheFinding() throws IOException, InterruptedException {
        assumeTrue(SimulatorJdk.find().isPresent(), SimulatorJdk::advice);

        Path finding = huntUntilShrunk();

        SavedRun episode = SavedRun.open(finding.toString(), folder);
        Scenario original = episode.scenario(false);
        String text = Files.readString(RunDirectory.of(finding).shrunk());
        Scenario shrunk = ScenarioFile.parse("shrunk", text);
        assertThat(shrunk.faults()).as(text).hasSizeLessThan(original.faults().size());
        assertThat(shrunk.partitions())
                .as(text)
                .hasSizeLessThan(original.partitions().size());
        assertThat(shrunk.cluster().defaults()).as(text).isEqualTo(Defaults.KAFKA);
        assertThat(text).contains("# non-default settings in the scenario: ", "auto.create.topics.enable=false");

        ParallelRunner runner = new ParallelRunner(new OngoingRuns(RunReporter::new));
        RunSummary again =
                runner.sample(episode.plan(shrunk, folder.resolve("again"))).orElseThrow();
        assertThat(again.violations()).containsKey(AnomalyKind.LOST_WRITE.json());
    }

    @Test
    @Tag("search")
    void aFailingCampaignLeavesAShrunkScenario() throws IOException, InterruptedException {
        assumeTrue(SimulatorJdk.find().isPresent(), SimulatorJdk::advice);
        Path file = Files.writeString(folder.resolve("lossy.yaml"), LOSSY);
        OngoingRuns runs = new OngoingRuns(RunReporter::new);
        ResultListener stopBeforeRealNodes = new ResultListener() {
            @Override
            public void completed(PlannedRun planned, RunSummary result) {}

            @Override
            public void followedUp(RunSummary result, String remark) {
                runs.stop();
            }
        };

        CampaignReport report = new Campaign(List.of(file.toString()), folder.resolve("campaign"))
                .configure((cell, store) -> ScheduleFile.replaySettings(
                        Map.of("runtime", "simulation"), cell.document().compile(), store))
                // The clock stands still, so that a slow machine has time to shrink.
                .run(new ParallelRunner(runs, RunExecutor.freshClusters(runs), () -> 0), stopBeforeRealNodes);

        assertThat(report.decision().result()).isEqualTo(Result.FAILED);
        Path shrunk = report.results().get(0).directory().orElseThrow().shrunk();
        assertThat(ScenarioFile.parse("shrunk", Files.readString(shrunk)).faults())
                .map(FaultSpec::id)
                .containsExactly("wipe");
    }

    /** Returns the directory of the first finding. Ends the hunt before it confirms that finding on processes. */
    private Path huntUntilShrunk() throws IOException, InterruptedException {
        HuntSettings settings = new HuntSettings(
                "target-broker",
                // Not a defect that stalls a producer: each run would wait for its delivery timeout.
                Map.of(BuiltInBroker.DEFECT_PROPERTY, "RP-3003"),
                List.of(),
                new FeatureChoice(Set.of("log", "fast-elections", "many-lags"), Set.of()),
                Duration.ofDays(1),
                1,
                SEED,
                Baseline.NONE,
                false,
                folder.resolve("hunt"),
                Optional.empty(),
                Runtimes.named("simulation"));
        List<RunSummary> results = new CopyOnWriteArrayList<>();
        PrintStream discarded = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        try (Console console = new Console(discarded, false, false, 200);
                Hunt hunt = Hunt.open(settings, new OngoingRuns(RunReporter::new), console)) {
            hunt.run(() -> shrunkRun(results).isPresent() || results.size() >= MAX_EPISODES, results::add);
        }
        return shrunkRun(results).orElseThrow(() -> new AssertionError("nothing was found and shrunk: " + results));
    }

    private static Optional<Path> shrunkRun(List<RunSummary> results) {
        return results.stream()
                .map(result -> Path.of(result.runPath()))
                .filter(run -> Files.exists(RunDirectory.of(run).shrunk()))
                .findFirst();
    }
}
