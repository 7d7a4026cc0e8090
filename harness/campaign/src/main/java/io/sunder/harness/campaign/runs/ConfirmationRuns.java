package io.sunder.harness.campaign.runs;

import io.sunder.harness.run.plan.Runtimes;
import io.sunder.histories.history.SunderException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/** Tries a simulated finding on real nodes. Only the first run that shows it is kept. */
public final class ConfirmationRuns {

    private static final int REPLAYS = 4;

    private final ParallelRunner runner;
    private final BooleanSupplier outOfTime;

    public ConfirmationRuns(ParallelRunner runner, BooleanSupplier outOfTime) {
        this.runner = runner;
        this.outOfTime = outOfTime;
    }

    /**
     * Replays the run in {@code directory} several times, records there how often it shows a symptom, and returns a
     * remark on the result. A finding stands even if this fails.
     */
    public String confirm(Path directory, Symptom symptom) throws InterruptedException {
        try {
            SavedRun run = SavedRun.open(directory.toString(), directory).on(Runtimes.byDefault());
            List<RunSummary> replays = replay(run.plan(run.scenario(false), directory.resolve(nodes())), symptom);
            Proportion rate = symptom.rate(replays);
            run.recordConfirmation(symptom, rate);
            return describe(rate, replays, run.omittedFaults());
        } catch (SunderException e) {
            return "not tried on " + nodes() + ": " + e.getMessage();
        }
    }

    List<RunSummary> replay(PlannedRun planned, Symptom symptom) throws InterruptedException {
        return sample(attempt -> planned, symptom, results -> results.size() >= REPLAYS);
    }

    /** Runs the attempts with the numbers from 0 until one shows a symptom, at most {@code limit} of them. */
    public List<RunSummary> untilShown(IntFunction<PlannedRun> attempts, int limit, Symptom symptom)
            throws InterruptedException {
        return sample(
                attempts,
                symptom,
                results -> results.size() >= limit || results.stream().anyMatch(symptom::isShownBy));
    }

    private List<RunSummary> sample(
            IntFunction<PlannedRun> attempts, Symptom symptom, Predicate<List<RunSummary>> enough)
            throws InterruptedException {
        List<RunSummary> replays = new ArrayList<>();
        while (!enough.test(replays) && !outOfTime.getAsBoolean()) {
            Optional<RunSummary> replay = runner.sample(attempts.apply(replays.size()), runner.executor());
            if (replay.isEmpty()) {
                break;
            }
            boolean firstHit =
                    symptom.isShownBy(replay.get()) && replays.stream().noneMatch(symptom::isShownBy);
            replays.add(firstHit ? replay.get() : replay.get().deleteRun());
        }
        return replays;
    }

    private static String nodes() {
        return Runtimes.byDefault().nodes();
    }

    static String describe(Proportion rate, List<RunSummary> replays, List<String> omittedFaults) {
        if (replays.isEmpty()) {
            return "not tried on " + nodes() + ", because the hunt ended; use sunder replay RUN --runtime "
                    + Runtimes.byDefault().name();
        }
        if (rate.runs() == 0) {
            return "no replay on " + nodes() + " reached a verdict: "
                    + replays.get(0).reason();
        }
        return (rate.hits() > 0 ? "confirmed on " + nodes() + " in " : "not confirmed on " + nodes() + ": shown in ")
                + rate.hits() + " of " + rate.runs()
                + (omittedFaults.isEmpty()
                        ? ""
                        : ", without the simulation-only faults " + String.join(", ", omittedFaults));
    }
}
