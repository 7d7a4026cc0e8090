package io.sunder.testkit.defect;

import io.sunder.harness.campaign.runs.DefectCatalogue;
import io.sunder.harness.campaign.runs.DefectCatalogue.PlantedDefect;
import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.campaign.runs.PlannedRun;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.Symptom;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.scenario.Overrides;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.history.Requirements;
import io.sunder.testkit.defect.GradedRun.Grade;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Runs the scenario of each bug with the bug and without it. Only the runs with a wrong result are kept. */
public final class DefectRuns {
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(60);

    private final ParallelRunner runner;
    private final Path store;

    /** Saves the runs in the subdirectories {@code with} and {@code without} of a store. */
    public DefectRuns(ParallelRunner runner, Path store) {
        this.runner = runner;
        this.store = store;
    }

    /**
     * Tests planted defects of the built-in broker.
     *
     * @param progress receives each result as soon as it and all earlier ones are complete
     * @return the results in the order of the defects; some are missing if the runner was stopped
     */
    public List<DefectResult> run(List<PlantedDefect> defects, int jobs, Consumer<DefectResult> progress)
            throws InterruptedException {
        List<PlannedRun> plannedRuns = defects.stream()
                .filter(defect -> defect.scenarioText().isPresent())
                .flatMap(defect -> Stream.of(plannedRun(defect, true), plannedRun(defect, false)))
                .toList();
        Map<RunKey, RunSummary> completed = new HashMap<>();
        List<DefectResult> results = new ArrayList<>();
        Runnable reportCompleted = () -> {
            for (PlantedDefect defect : defects.subList(results.size(), defects.size())) {
                Optional<DefectResult> result = result(defect, completed);
                if (result.isEmpty() || runner.isStopped()) {
                    return;
                }
                results.add(result.get());
                progress.accept(result.get());
            }
        };
        reportCompleted.run();
        runner.runAll(plannedRuns, jobs, (planned, result) -> {
            completed.put(planned.key(), result);
            reportCompleted.run();
        });
        return results;
    }

    /** Returns the result of a defect, or empty if one of its two runs has not ended. */
    private static Optional<DefectResult> result(PlantedDefect defect, Map<RunKey, RunSummary> completed) {
        if (defect.scenarioText().isEmpty()) {
            String text = "the library has no scenario " + defect.scenario();
            return Optional.of(new DefectResult(
                    defect, new GradedRun(Grade.MISSED, text, 0), new GradedRun(Grade.UNPROVEN, text, 0)));
        }
        RunSummary with = completed.get(key(defect, true));
        RunSummary without = completed.get(key(defect, false));
        return with == null || without == null
                ? Optional.empty()
                : Optional.of(new DefectResult(
                        defect, grade(with, defect.symptom(), true), grade(without, defect.symptom(), false)));
    }

    /** Grades a result, and deletes its run if it is correct. */
    private static GradedRun grade(RunSummary result, Symptom symptom, boolean affected) {
        GradedRun graded = GradedRun.of(result, symptom, affected);
        if (graded.grade() == Grade.CORRECT) {
            result.deleteRun();
        }
        return graded;
    }

    private PlannedRun plannedRun(PlantedDefect defect, boolean planted) {
        String text = defect.scenarioText().orElseThrow();
        Overrides overrides = DefectCatalogue.plant(Overrides.NONE, planted ? List.of(defect.id()) : List.of())
                .require("selftest", Requirements.CONTRACT.written());
        return new PlannedRun(key(defect, planted), settings(overrides.parse(defect.scenario(), text), planted));
    }

    private static RunKey key(PlantedDefect defect, boolean planted) {
        return new RunKey((planted ? "with " : "without ") + defect.id(), 0);
    }

    private RunSettings settings(Scenario scenario, boolean affected) {
        return new RunSettings(
                scenario, store.resolve(affected ? "with" : "without"), new LinkEngine.Auto(), READY_TIMEOUT);
    }
}
