package io.sunder.harness.campaign.triage;

import io.sunder.harness.campaign.runs.Origin;
import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.ResultListener;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.TimeBudget;
import io.sunder.harness.campaign.runs.TriageRecord;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiPredicate;

/**
 * Investigates the findings in the journal of a campaign or hunt, and appends what it learns to that journal. It takes
 * one step at a time, in this order of priority:
 *
 * <ol>
 *   <li>the {@linkplain Urgency#isHighPriority high-priority} runs of the comparison with a reference;
 *   <li>shrinking one run of each cause that has failed the job, and confirming it on real nodes;
 *   <li>the other runs of the comparison.
 * </ol>
 *
 * <p>Thread-safe. Each thread of the runner offers it a turn between its runs, but only the first thread that does so
 * performs triage. See {@code docs/contributing/hunts.md}.
 */
public final class Triage {
    /**
     * The fraction of the total time of all jobs that triage may use. Even if its last run exceeds that, triage stays
     * below a third.
     */
    static final double SHARE = 0.3;

    /** The minimum time for triage after a campaign's own runs. It gets half the time of those runs if that is more. */
    private static final Duration MIN_FINAL_TIME = Duration.ofMinutes(4);

    private final TriagedJob job;
    private final ParallelRunner runner;
    private final TimeBudget budget;
    private final int jobs;
    private final Optional<ReferenceBuild.Session> comparison;
    private final FollowUps followUps;

    /**
     * The thread of the only job that performs triage between its own runs. A job keeps its simulation worker, so only
     * one worker has to load and compile the reference.
     */
    private final AtomicReference<Thread> owner = new AtomicReference<>();

    private final Map<Urgency, Duration> spentOn = new EnumMap<>(Urgency.class);
    private Duration spent = Duration.ZERO;
    private Duration endOfLastTurn = Duration.ZERO;

    /**
     * Creates the triage of one call of a job.
     *
     * @param budget the job's budget, which includes triage
     * @param jobs the number of runs that the job executes at a time
     */
    public Triage(
            TriagedJob job,
            ResultFile journal,
            Optional<ReferenceBuild> reference,
            ParallelRunner runner,
            TimeBudget budget,
            int jobs,
            ResultListener listener) {
        this.job = job;
        this.runner = runner;
        this.budget = budget;
        this.jobs = jobs;
        this.comparison = reference.map(other -> other.compare(job, journal, runner, listener));
        this.followUps = new FollowUps(journal, job, reference, runner, listener);
    }

    /** Returns a new result as it enters the journal: with its origin, its tickets and its first answers. */
    public RunSummary classify(RunSummary result, Origin origin) {
        RunSummary known = result.with(new TriageRecord.Enqueued(origin)).against(job.baseline());
        return comparison.map(session -> session.prepare(known)).orElse(known);
    }

    /** Takes the steps that are due in a job that runs until the end of its budget. */
    public void takeTurn() throws InterruptedException {
        if (isOwner()) {
            Duration allowance = shareOf(budget.limit(), SHARE);
            takeSteps(true, allowance, allowance.dividedBy(comparison.isPresent() ? 4 : 2));
        }
    }

    /** Like {@link #takeTurn()}, but only compares. To shrink, the job calls {@link #finish} after its own runs. */
    public void takeTurnToCompare() throws InterruptedException {
        if (isOwner()) {
            takeSteps(true, Duration.ZERO, Duration.ZERO);
        }
    }

    private boolean isOwner() {
        owner.compareAndSet(null, Thread.currentThread());
        return Thread.currentThread().equals(owner.get());
    }

    /** Takes the remaining steps, once the job has no more runs of its own. */
    public void finish() throws InterruptedException {
        takeSteps(false, Duration.ZERO, Duration.ZERO);
        Duration own = budget.elapsed().minus(spent);
        Duration time = Collections.max(List.of(MIN_FINAL_TIME, own.dividedBy(2)));
        takeSteps(false, spent.plus(time), time.dividedBy(2));
    }

    /** Completes the journal, and the cache for the next campaign or hunt. Must not be called during a turn. */
    public void save() {
        comparison.ifPresent(ReferenceBuild.Session::save);
    }

    /**
     * Takes steps until none is due.
     *
     * @param paced whether the job has runs of its own, so that triage gets only its share of the time so far
     * @param allowance shrinking and confirming end when triage has taken this long
     * @param maxFollowUp the maximum time to shrink or to confirm one cause
     */
    private void takeSteps(boolean paced, Duration allowance, Duration maxFollowUp) throws InterruptedException {
        Duration pause = budget.elapsed().minus(endOfLastTurn);
        boolean stepped = true;
        while (stepped) {
            Duration start = budget.elapsed();
            Duration time = Collections.min(List.of(maxFollowUp, allowance.minus(spent), budget.remaining()));
            stepped = step(paced, time, paced ? unusedBudget(pause) : TimeBudget.UNLIMITED);
            spent = spent.plus(budget.elapsed().minus(start));
        }
        endOfLastTurn = budget.elapsed();
    }

    /** Takes the most important step if there is time for it, and returns whether it did. */
    private boolean step(boolean paced, Duration followUpTime, Duration unusedBudget) throws InterruptedException {
        List<ComparisonRun> runs =
                comparison.map(ReferenceBuild.Session::review).orElse(List.of());
        BiPredicate<Duration, Double> isWithin =
                (taken, share) -> !paced || taken.compareTo(shareOf(budget.elapsed(), share)) < 0;
        if (budget.isExhausted() || runner.isStopped() || job.isOver() || !isWithin.test(spent, SHARE)) {
            return false;
        }
        // If a high-priority run is waiting for enough unused time, no less urgent step may use that time.
        boolean highPriority = runs.stream().anyMatch(run -> run.urgency().isHighPriority());
        if (!highPriority && followUps.takeNext(followUpTime)) {
            return true;
        }
        Optional<ComparisonRun> next = runs.stream()
                .filter(run -> run.urgency().isHighPriority() == highPriority
                        && run.estimatedCost().compareTo(unusedBudget) <= 0)
                .filter(run -> isWithin.test(spentOn.getOrDefault(run.urgency(), Duration.ZERO), run.urgency().share))
                .findFirst();
        if (next.isPresent()) {
            Duration start = budget.elapsed();
            next.get().execute();
            spentOn.merge(next.get().urgency(), budget.elapsed().minus(start), Duration::plus);
        }
        return next.isPresent();
    }

    /**
     * Returns the time that triage was allowed to use so far, but has not used. An expensive comparison waits until
     * this covers its estimated cost, so that cheaper ones go first. The result is unlimited near the end of the job's
     * budget, because time that triage does not use in this turn would then be lost.
     *
     * @param pause the expected time until the next turn
     */
    private Duration unusedBudget(Duration pause) {
        Duration left = shareOf(budget.limit(), SHARE).minus(spent);
        return left.compareTo(budget.remaining().minus(pause)) >= 0
                ? TimeBudget.UNLIMITED
                : shareOf(budget.elapsed(), SHARE).minus(spent);
    }

    private Duration shareOf(Duration wallTime, double share) {
        return Duration.ofMillis((long) (wallTime.toMillis() * share * jobs));
    }
}
