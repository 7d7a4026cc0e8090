package io.sunder.harness.campaign.runs;

import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;

/** Supplies the runs of a {@link ParallelRunner}. All jobs share it, so it must be thread-safe. */
@FunctionalInterface
public interface RunSource {
    /** Returns the next run, or empty to finish the job. The job may do other work in this call. */
    Optional<PlannedRun> next() throws InterruptedException;

    /** Returns a source of these runs, in their order, until a budget is exhausted. */
    static RunSource of(List<PlannedRun> plannedRuns, TimeBudget budget) {
        Queue<PlannedRun> remaining = new ConcurrentLinkedQueue<>(plannedRuns);
        return () -> budget.isExhausted() ? Optional.empty() : Optional.ofNullable(remaining.poll());
    }

    /**
     * Returns a source of the runs that have no verdict in a file, and tells a listener of both kinds. A run that ended
     * in a harness error is run again, because the problem with the machine may be fixed by now.
     */
    static RunSource missingIn(
            ResultFile file, List<PlannedRun> plannedRuns, TimeBudget budget, ResultListener listener) {
        List<RunSummary> earlier = file
                .latest(plannedRuns.stream().map(PlannedRun::key).toList())
                .stream()
                .filter(RunSummary::hasVerdict)
                .toList();
        Set<RunKey> done = earlier.stream().map(RunSummary::key).collect(Collectors.toSet());
        List<PlannedRun> remaining = plannedRuns.stream()
                .filter(planned -> !done.contains(planned.key()))
                .toList();
        listener.planned(earlier, remaining.size());
        return of(remaining, budget);
    }
}
