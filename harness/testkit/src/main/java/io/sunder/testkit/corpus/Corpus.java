package io.sunder.testkit.corpus;

import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.campaign.runs.PlannedRun;
import io.sunder.harness.campaign.runs.ResultListener;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.error.RunException;
import io.sunder.harness.io.files.DirectoryTree;
import io.sunder.harness.io.files.FolderKind;
import io.sunder.harness.io.files.Ownership;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.harness.runner.RunResult;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.histories.history.Requirements;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** A directory with one saved run for each {@link CorpusEntry}. It is a cache, and can be deleted. */
public final class Corpus {
    /** Marks a run that was neither aborted nor stopped. */
    static final String COMPLETE = "complete";

    private final Path directory;

    public Corpus(Path directory) {
        this.directory = directory.toAbsolutePath();
    }

    /**
     * Runs the entries that have no complete run of their current scenario.
     *
     * @param fresh whether to run the other entries too
     * @param jobs the number of simulations at a time; a run on processes depends on timing, so it runs alone
     */
    public void save(List<CorpusEntry> entries, boolean fresh, int jobs, OngoingRuns runs, ResultListener listener)
            throws InterruptedException {
        Ownership.claim(directory, FolderKind.SAVED_RUNS, List.of());
        Map<Boolean, List<PlannedRun>> byParallel = entries.stream()
                .map(one -> one.plan(directory))
                .filter(planned -> fresh || !isSaved(planned))
                .collect(Collectors.partitioningBy(
                        planned -> planned.settings().runtime().parallelism().isPresent()));
        ParallelRunner runner =
                new ParallelRunner(runs, (planned, created) -> execute(planned, runs), System::nanoTime);
        runner.runAll(Objects.requireNonNull(byParallel.get(true)), jobs, listener);
        runner.runAll(Objects.requireNonNull(byParallel.get(false)), 1, listener);
    }

    private boolean isSaved(PlannedRun planned) {
        RunDirectory run = run(planned.key().scenario());
        return Files.exists(run.path().resolve(COMPLETE))
                && withoutBuild(ScenarioFile.text(run.scenario()))
                        .contains(withoutBuild(
                                ScenarioWriter.text(planned.settings().scenario())));
    }

    /**
     * Removes the target's path from a scenario. The directory of the mutated Kafka changes whenever a mutant is added,
     * but the saved runs of the other mutants remain valid.
     */
    private static String withoutBuild(String scenario) {
        return scenario.replaceAll("(?m)^target: kafka-home:.*$", "");
    }

    private RunSummary execute(PlannedRun planned, OngoingRuns runs) throws InterruptedException {
        RunDirectory run = run(planned.key().scenario());
        RunException.wrapIo(run.path() + " cannot be replaced", () -> {
            if (Files.exists(run.scenario())) {
                DirectoryTree.delete(run.path());
            }
            Files.createDirectories(run.path());
        });
        RunSettings settings = planned.settings();
        RunResult result = runs.conclude(settings, run, runs.record(settings, run));
        if (!runs.isStopped()) {
            RunDirectory.write(run.path().resolve(COMPLETE), "");
        }
        return RunSummary.of(planned.key(), settings.scenario().expected(), result);
    }

    /**
     * Checks the saved runs with the current code, in parallel. Returns a row for each entry, in the same order.
     *
     * @param requirements what to check in addition to the requirements of each scenario
     */
    public List<CorpusRow> check(List<CorpusEntry> entries, Requirements requirements) {
        return entries.parallelStream()
                .map(one -> isSaved(one.plan(directory))
                        ? CorpusRow.of(one.name(), run(one.name()), requirements)
                        : CorpusRow.without(one.name(), "not saved"))
                .toList();
    }

    private RunDirectory run(String name) {
        return RunDirectory.of(directory.resolve(name));
    }
}
