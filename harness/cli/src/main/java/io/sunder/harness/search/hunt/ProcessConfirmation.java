package io.sunder.harness.search.hunt;

import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.search.trial.Proportion;
import io.sunder.harness.search.trial.SavedRun;
import io.sunder.harness.search.trial.Symptom;
import io.sunder.harness.search.trial.Trial;
import io.sunder.harness.search.trial.TrialResult;
import io.sunder.harness.search.trial.TrialRunner;
import io.sunder.histories.history.SunderException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Replays a simulated finding on local processes, as {@code sunder replay --runtime process} does, and records how often
 * it shows there. The first replay that shows it is kept in the finding's directory.
 */
final class ProcessConfirmation {
    static final int TRIALS = 4;

    private static final String DIRECTORY = "processes";

    private final TrialRunner runner;
    private final BooleanSupplier outOfTime;

    ProcessConfirmation(TrialRunner runner, BooleanSupplier outOfTime) {
        this.runner = runner;
        this.outOfTime = outOfTime;
    }

    /** Returns a remark on the result, for the run in {@code directory}. A finding stands even if this fails. */
    String confirm(Path directory, Symptom symptom) throws InterruptedException {
        try {
            SavedRun run = SavedRun.open(directory.toString(), directory).on(Runtimes.forConfirmation());
            List<TrialResult> replays = replay(run.trial(run.scenario(false), directory.resolve(DIRECTORY)), symptom);
            Proportion rate = symptom.rate(replays);
            run.recordConfirmation(symptom, rate);
            return describe(rate, replays, run.omittedFaults());
        } catch (SunderException e) {
            return "not tried on processes: " + e.getMessage();
        }
    }

    List<TrialResult> replay(Trial trial, Symptom symptom) throws InterruptedException {
        List<TrialResult> replays = new ArrayList<>();
        while (replays.size() < TRIALS && !outOfTime.getAsBoolean()) {
            Optional<TrialResult> replay = runner.sample(trial, runner.executor());
            if (replay.isEmpty()) {
                break;
            }
            boolean firstHit =
                    symptom.isShownBy(replay.get()) && replays.stream().noneMatch(symptom::isShownBy);
            replays.add(firstHit ? replay.get() : replay.get().deleteRun());
        }
        return replays;
    }

    static String describe(Proportion rate, List<TrialResult> replays, List<String> omittedFaults) {
        if (replays.isEmpty()) {
            return "not tried on processes, because the hunt ended; use sunder replay --runtime process";
        }
        if (rate.trials() == 0) {
            return "no replay on processes reached a verdict: " + replays.get(0).reason();
        }
        return (rate.hits() > 0 ? "confirmed on processes in " : "not confirmed on processes: shown in ")
                + rate.hits() + " of " + rate.trials()
                + (omittedFaults.isEmpty()
                        ? ""
                        : ", without the simulation-only faults " + String.join(", ", omittedFaults));
    }
}
