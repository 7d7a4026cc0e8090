package io.sunder.harness.campaign.runs;

import io.sunder.harness.run.plan.Runtimes;
import io.sunder.histories.history.SunderException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;

/** Tries a simulated finding on real nodes. Only the first run that shows it is kept. */
public final class ConfirmationRuns {

    private static final int MAX_REPLAYS = 4;

    private final ParallelRunner runner;
    private final BooleanSupplier outOfTime;

    public ConfirmationRuns(ParallelRunner runner, BooleanSupplier outOfTime) {
        this.runner = runner;
        this.outOfTime = outOfTime;
    }

    /**
     * Replays a simulated run until it shows a symptom, a few times at most. Records the result in its directory, and
     * returns a remark on it.
     *
     * @throws SunderException if the run cannot be repeated on real nodes
     */
    public String confirm(SavedRun simulated, Symptom symptom) throws InterruptedException {
        SavedRun run = simulated.on(Runtimes.byDefault());
        PlannedRun planned = run.plan(run.scenario(false), run.directory().resolve(nodes()));
        List<RunSummary> replays = untilShown(attempt -> planned, MAX_REPLAYS, symptom);
        Proportion rate = symptom.rate(replays);
        run.recordConfirmation(symptom, rate);
        return describe(rate, replays, run.omittedFaults());
    }

    /** Runs the attempts with the numbers from 0 until one shows a symptom, at most {@code limit} of them. */
    public List<RunSummary> untilShown(IntFunction<PlannedRun> attempts, int limit, Symptom symptom)
            throws InterruptedException {
        List<RunSummary> replays = new ArrayList<>();
        while (replays.size() < limit && replays.stream().noneMatch(symptom::isShownBy) && !outOfTime.getAsBoolean()) {
            Optional<RunSummary> replay = runner.sample(attempts.apply(replays.size()));
            if (replay.isEmpty()) {
                break;
            }
            replays.add(
                    symptom.isShownBy(replay.get())
                            ? replay.get()
                            : replay.get().deleteRun());
        }
        return replays;
    }

    private static String nodes() {
        return Runtimes.byDefault().nodes();
    }

    static String describe(Proportion rate, List<RunSummary> replays, List<String> omittedFaults) {
        if (replays.isEmpty()) {
            return "not tried on " + nodes() + ", because the time was up; use sunder replay RUN --runtime "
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
