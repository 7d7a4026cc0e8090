package io.sunder.histories.check.outage;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.sunder.histories.check.index.SendWindows;
import io.sunder.histories.check.outage.ControllerOutages.Vacancy;
import io.sunder.histories.history.event.NemesisEvent.HarnessPause;
import io.sunder.histories.verdict.Outage;
import io.sunder.histories.verdict.OutageCause;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Divides an outage into short steps, takes the cause in the middle of each, and adds up the time of each cause. */
final class OutageSamples {

    private static final long MIN_STEP_MS = 10;
    private static final long MAX_STEPS = 200;
    private static final long MIN_STEPS = 20;

    /** The steps that the outages of a run share. One fault can stop a thousand partitions. */
    private static final long SHARED_STEPS = 10_000;

    /** Consecutive steps with one cause. */
    private record Run(OutageCause cause, long fromMs, long toMs) {}

    final Outage outage;
    private final long stepMs;
    private final List<Run> runs = new ArrayList<>();
    private long reachedMs;

    /** Prepares the samples of one of a number of outages. */
    OutageSamples(Outage outage, int count) {
        long steps = Math.clamp(SHARED_STEPS / count, MIN_STEPS, MAX_STEPS);
        this.outage = outage;
        this.stepMs = Math.max(MIN_STEP_MS, Math.ceilDiv(outage.toMs() - outage.fromMs(), steps));
        this.reachedMs = outage.fromMs();
    }

    boolean isComplete() {
        return reachedMs >= outage.toMs();
    }

    /** Returns the time of the next sample. */
    long nextNanos() {
        return MILLISECONDS.toNanos(reachedMs + stepEndMs()) / 2;
    }

    private long stepEndMs() {
        return Math.min(outage.toMs(), reachedMs + stepMs);
    }

    void add(OutageCause cause) {
        long fromMs = (!runs.isEmpty() && runs.getLast().cause.equals(cause)) ? runs.removeLast().fromMs : reachedMs;
        reachedMs = stepEndMs();
        runs.add(new Run(cause, fromMs, reachedMs));
    }

    /** Returns the outage with its causes. */
    Outage explained(List<Vacancy> vacancies, List<HarnessPause> pauses) {
        Map<OutageCause, Outage.Part> parts = new LinkedHashMap<>();
        for (Run run : runs) {
            long from = MILLISECONDS.toNanos(run.fromMs);
            long to = MILLISECONDS.toNanos(run.toMs);
            long ms = NANOSECONDS.toMillis(to - from - SendWindows.pausedNanos(from, to, pauses));
            long vacantNanos = 0;
            for (Vacancy vacancy : needsController(run.cause) ? vacancies : List.<Vacancy>of()) {
                vacantNanos += Math.max(0, Math.min(to, vacancy.toNanos()) - Math.max(from, vacancy.fromNanos()));
            }
            parts.merge(
                    run.cause,
                    new Outage.Part(run.cause, run.fromMs, ms, Math.min(ms, NANOSECONDS.toMillis(vacantNanos))),
                    (earlier, later) -> new Outage.Part(
                            run.cause,
                            earlier.fromMs(),
                            earlier.ms() + later.ms(),
                            earlier.withoutControllerMs() + later.withoutControllerMs()));
        }
        return outage.withCauses(
                parts.values().stream().filter(part -> part.ms() > 0).toList());
    }

    /** Returns whether an active controller would have removed an obstacle, by an election or a change of the ISR. */
    private static boolean needsController(OutageCause cause) {
        return cause instanceof OutageCause.LeaderStopped
                || cause instanceof OutageCause.NoLeader
                || (cause instanceof OutageCause.FollowerWait wait && wait.standing() != OutageCause.Standing.BEHIND)
                || (cause instanceof OutageCause.OtherPartition other && needsController(other.cause()));
    }
}
