package io.sunder.extension.hunt;

import com.github.luben.zstd.ZstdOutputStream;
import io.sunder.extension.hunt.feature.FeatureChoice;
import io.sunder.extension.hunt.reference.Reference;
import io.sunder.harness.broker.Target;
import io.sunder.harness.campaign.WorkShard;
import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.runs.Liveness;
import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.campaign.runs.Results;
import io.sunder.harness.campaign.runs.RunExecutor;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.summary.CampaignReport;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.harness.error.RunException;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.report.RunReporter;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.RuntimeChoice;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.harness.runner.RunResult;
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.verdict.Verdict;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** Runs hunts in a directory with a fake cluster and a fake clock. Tests change the settings in its fields. */
final class FakeHunt {
    static final String RELEASE = "kafka:4.3.1";
    static final Duration RUN_TIME = Duration.ofSeconds(2);
    static final Outcome VALID = found();

    private static final Path EXAMPLES = Path.of(System.getProperty("sunder.home"), "histories/examples");

    /** How a run ends. It may write its history to the directory. */
    interface Outcome {
        RunSummary of(RunKey key, RunDirectory directory) throws IOException;
    }

    String target = "target-broker";
    Map<String, String> properties = Map.of();
    List<String> faults = List.of();
    FeatureChoice features = FeatureChoice.RANDOM;
    Duration budget = Duration.ofHours(1);
    long seed = 1;
    Baseline baseline = Baseline.NONE;
    boolean firstOnly;
    Optional<WorkShard> shard = Optional.empty();
    ClusterRuntime runtime = Runtimes.named("simulation");
    Optional<Scenario> base = Optional.empty();
    Optional<Reference> reference = Optional.empty();

    /** The episodes and the runs of triage in the last call. */
    final List<Scenario> episodes = new ArrayList<>();

    final List<Scenario> reruns = new ArrayList<>();

    /** The time that runs have taken beyond {@link #RUN_TIME}. */
    Duration delay = Duration.ZERO;

    private final Path folder;
    private OngoingRuns runs = new OngoingRuns(RunReporter::new);

    FakeHunt(Path folder) {
        this.folder = folder;
    }

    /** Hunts with random faults in one scenario of Kafka, and compares its findings with {@link #RELEASE}. */
    FakeHunt comparing(Path cache) {
        target = "kafka:4.4.0";
        base = Optional.of(ScenarioFile.parse("base", "name: base"));
        reference = Optional.of(new Reference(RELEASE, cache));
        return this;
    }

    /** Ends with these violations. Its history is that of a lost write, whatever they are. */
    static Outcome found(ViolationGroup... groups) {
        return (key, directory) -> {
            if (groups.length > 0) {
                writeHistory("lost-write", directory);
            }
            return Results.found(key.scenario(), key.seed(), groups)
                    .movedTo(directory.path().toString());
        };
    }

    /** Ends without a violation, after an outage of this length. */
    static Outcome outage(long ms) {
        Liveness liveness = new Liveness(ms, true, true, true, Optional.empty());
        return (key, directory) -> RunSummary.of(
                key,
                Results.outcome(Verdict.Outcome.VALID, "", liveness, List.of()),
                directory.path().toString());
    }

    /** Ends with one of the example histories. */
    static Outcome example(String name) {
        return (key, directory) -> {
            CheckedHistory checked = HistoryCheck.examine(EXAMPLES.resolve(name + ".jsonl"));
            writeHistory(name, directory);
            return EpisodeExecutor.summarize(key, RunResult.of(directory, checked), Baseline.NONE);
        };
    }

    private static void writeHistory(String example, RunDirectory directory) throws IOException {
        try (OutputStream history = new ZstdOutputStream(Files.newOutputStream(directory.history()))) {
            Files.copy(EXAMPLES.resolve(example + ".jsonl"), history);
        }
    }

    HuntSettings settings() {
        return new HuntSettings(
                Target.parse(target),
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
                RuntimeChoice.NONE.on(runtime),
                base,
                reference);
    }

    Hunt open() {
        return Hunt.open(settings(), runs, Console.silent());
    }

    /** Interrupts the current call. */
    void stop() {
        runs.stop();
    }

    /** Hunts until the budget ends. */
    CampaignReport run(Function<Scenario, Outcome> cluster) throws IOException, InterruptedException {
        return run(Integer.MAX_VALUE, cluster);
    }

    /** Hunts until the budget ends, or interrupts the hunt in the first episode after {@code lastEpisode}. */
    CampaignReport run(int lastEpisode, Function<Scenario, Outcome> cluster) throws IOException, InterruptedException {
        runs = new OngoingRuns(RunReporter::new);
        episodes.clear();
        reruns.clear();
        LongSupplier clock = () -> RUN_TIME.toNanos() * (episodes.size() + reruns.size()) + delay.toNanos();
        RunExecutor ofEpisodes = (planned, created) -> {
            if (planned.key().seed() > lastEpisode) {
                stop();
                throw new RunException("stopped");
            }
            return executor(episodes, cluster).execute(planned, created);
        };
        try (Hunt hunt = open()) {
            hunt.run(new ParallelRunner(runs, executor(reruns, cluster), clock), ofEpisodes, () -> false);
            return hunt.summarize();
        }
    }

    /** Returns an executor that writes what a run needs to be repeated. */
    private static RunExecutor executor(List<Scenario> log, Function<Scenario, Outcome> cluster) {
        return (planned, created) -> {
            RunSettings settings = planned.settings();
            log.add(settings.scenario());
            RunDirectory directory = RunDirectory.create(settings.store(), Hunt.NAME, Instant.now());
            created.accept(directory);
            RunSummary result = RunException.wrapIo(
                    "the history cannot be written",
                    () -> cluster.apply(settings.scenario()).of(planned.key(), directory));
            if (!result.violations().isEmpty() && result.directory().isPresent()) {
                String text = ScenarioWriter.text(settings.scenario());
                RunDirectory.write(directory.scenario(), text);
                RunDirectory.write(
                        directory.schedule(),
                        text + "run: {runtime: " + settings.runtime().name() + "}\n");
            }
            return result;
        };
    }

    static boolean isOfRelease(Scenario run) {
        return run.namedTarget().name().equals(RELEASE);
    }
}
