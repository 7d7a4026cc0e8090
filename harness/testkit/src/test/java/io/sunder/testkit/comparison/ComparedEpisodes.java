package io.sunder.testkit.comparison;

import io.sunder.extension.simulation.runtime.WorkerProbe;
import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.runs.DefectCatalogue;
import io.sunder.harness.campaign.runs.PlannedRun;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.report.RunReporter;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.run.plan.SimulationOptions;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.harness.runner.RunResult;
import io.sunder.harness.runtime.ImageSettings;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.scenario.Overrides;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.testkit.mutant.Mutant;
import io.sunder.testkit.oracle.SegmentJournal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Simulates scenarios with the oracle's probe, and compares the checker with the oracle. Thread-safe. */
final class ComparedEpisodes {
    /**
     * A compared run.
     *
     * @param disagreements also in the file {@code disagreements.txt} of the run, if there are any
     * @param knownBugs the tickets of the violations that match the baseline of Kafka
     */
    record Compared(
            RunDirectory directory,
            boolean mutated,
            RunComparison comparison,
            List<String> disagreements,
            List<String> knownBugs) {}

    private final OngoingRuns runs = new OngoingRuns(RunReporter::new);
    private final Path store;

    ComparedEpisodes(Path store) {
        this.store = store;
    }

    static Scenario generated(long seed) {
        return ScenarioFile.parse("episode.yaml", LossyEpisode.scenario(seed))
                .document()
                .adding("require", List.of("contract"))
                .compile();
    }

    static Scenario mutated(Mutant mutant) {
        List<String> defects = List.of(mutant.name());
        return DefectCatalogue.plant(Overrides.NONE, defects).parse(mutant.name(), mutant.scenarioText());
    }

    /** Simulates a scenario without the oracle's probe. */
    RunDirectory simulateUnobserved(Scenario scenario) {
        RunDirectory directory = RunDirectory.create(store, scenario.name(), Instant.now());
        runs.simulate(settings(scenario, List.of()), directory);
        return directory;
    }

    Compared compare(Scenario scenario) {
        RunSettings settings = settings(scenario, WorkerProbe.jvmOptions(SegmentJournal.class));
        RunDirectory directory = RunDirectory.create(store, scenario.name(), Instant.now());
        CheckedHistory checked = runs.simulate(settings, directory);
        RunSummary result = RunSummary.of(
                        PlannedRun.of(settings).key(), scenario.expected(), RunResult.of(directory, checked))
                .against(Baseline.kafka());
        boolean mutated = Mutant.named(scenario.name()).isPresent();
        try {
            RunComparison comparison = new RunComparison(directory.path());
            List<String> disagreements = new ArrayList<>(comparison.disagreements());
            if (!mutated && comparison.pairs().stream().noneMatch(RulingPair::isForbidden)) {
                result.newFindings().stream()
                        .filter(group -> comparison.refutes(group.signature().anomaly()))
                        .forEach(group -> disagreements.add(
                                "new violation, although the oracle forbids nothing: " + group.describe()));
            }
            if (!disagreements.isEmpty()) {
                Files.write(directory.path().resolve("disagreements.txt"), disagreements);
            }
            return new Compared(directory, mutated, comparison, disagreements, result.tickets());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private RunSettings settings(Scenario scenario, List<String> jvmOptions) {
        return new RunSettings(
                scenario,
                store,
                new LinkEngine.Embedded(),
                RunSettings.DEFAULT_READY_TIMEOUT,
                Runtimes.named("simulation"),
                ImageSettings.none(),
                jvmOptions,
                SimulationOptions.DEFAULT);
    }
}
