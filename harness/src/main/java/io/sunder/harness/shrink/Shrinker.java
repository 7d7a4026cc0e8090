package io.sunder.harness.shrink;

import io.sunder.harness.nemesis.FaultSpec;
import io.sunder.harness.run.RunDirectory;
import io.sunder.harness.run.RunException;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.harness.shrink.ShrinkCriterion.Rating;
import io.sunder.harness.shrink.ShrinkResult.Decision;
import io.sunder.harness.shrink.TrialEvaluator.ShrinkStoppedException;
import io.sunder.harness.shrink.TrialEvaluator.TrialSample;
import io.sunder.harness.trial.Proportion;
import io.sunder.harness.trial.ResultFile;
import io.sunder.harness.trial.RunStore;
import io.sunder.harness.trial.Symptom;
import io.sunder.harness.trial.TimeBudget;
import io.sunder.harness.trial.TrialResult;
import io.sunder.harness.yaml.ScenarioException;
import io.sunder.histories.explain.DeltaDebugging;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Minimizes a scenario that shows a symptom. It reduces the faults by delta debugging, and then applies the other
 * reductions greedily until none succeeds. Finally it confirms the result with new trials, and falls back to the previous
 * scenario if the rate turns out lower. The same trials lead to the same decisions, so a new instance on the same
 * directory resumes an interrupted one. Each instance shrinks once.
 */
public final class Shrinker {
    private static final int MAX_PASSES = 3;

    /** The original is run up to this many times more often than requested, until it has {@link #MIN_HITS}. */
    private static final int MAX_TRIALS_FACTOR = 4;

    private static final int MIN_HITS = 3;

    private final TrialEvaluator evaluator;
    private final int times;
    private final RunStore runs;
    private final ShrinkListener listener;
    private final List<Decision> decisions = new ArrayList<>();
    private final Set<Scenario> rejected = new HashSet<>();

    /** The original and the accepted candidates, the smallest first. */
    private final Deque<Accepted> accepted = new ArrayDeque<>();

    /**
     * One way to make a scenario smaller.
     *
     * @param name the reduced quantity, such as {@code time limit}
     * @param candidates returns smaller scenarios, the smallest first; none if nothing can be removed
     */
    record Reduction(String name, Function<Scenario, List<Scenario>> candidates) {}

    private record Accepted(Scenario scenario, TrialSample sample) {}

    /**
     * Creates a shrinker.
     *
     * @param symptom what a trial must show; other anomalies are ignored
     * @param times the number of trials of the original, and the usual maximum per candidate
     * @param directory receives the result file; runs in its {@link RunStore} are deleted when no longer needed
     */
    public Shrinker(
            Rerun rerun, Symptom symptom, int times, Path directory, TimeBudget budget, ShrinkListener listener) {
        this.evaluator = new TrialEvaluator(rerun, symptom, new ResultFile(directory), budget, listener);
        this.times = times;
        this.runs = new RunStore(directory);
        this.listener = listener;
    }

    /**
     * Reduces faults, durations and load. Returns the best result so far if the budget ends or the rerun is stopped.
     *
     * @param concrete the recorded schedule of the original run, which has the injection time of each fault
     * @throws RunException if the original scenario cannot be run
     */
    public ShrinkResult shrink(Scenario original, Scenario concrete) throws InterruptedException {
        FaultTimes faultTimes = new FaultTimes(concrete);
        List<Reduction> reductions = new ArrayList<>();
        reductions.add(new Reduction("faults", faultTimes::withoutOneFault));
        reductions.addAll(new TimeReductions(faultTimes).all());
        reductions.addAll(LoadReductions.all());
        return minimize(original, faultTimes, reductions);
    }

    /** Like {@link #shrink}, but only removes faults, which takes far fewer trials. */
    public ShrinkResult shrinkFaults(Scenario original) throws InterruptedException {
        return minimize(original, new FaultTimes(original), List.of());
    }

    private ShrinkResult minimize(Scenario original, FaultTimes faultTimes, List<Reduction> reductions)
            throws InterruptedException {
        try {
            TrialSample measured = evaluator.sample(original, 0, this::isMeasured);
            decide("original", original, measured, true);
            if (measured.rate().hits() == 0) {
                return result(original, Optional.of("the original did not show the anomaly again"));
            }
            ShrinkCriterion criterion = ShrinkCriterion.of(measured.rate(), times);
            reduceFaults(original, faultTimes, criterion);
            reduceGreedily(reductions, criterion);
            confirm(criterion.stricter());
            return result(original, Optional.empty());
        } catch (ShrinkStoppedException e) {
            return result(original, Optional.of(String.valueOf(e.getMessage())));
        }
    }

    private boolean isMeasured(Proportion rate) {
        return rate.trials() >= times * MAX_TRIALS_FACTOR
                || (rate.trials() >= times && rate.hits() >= Math.min(times, MIN_HITS));
    }

    private ShrinkResult result(Scenario original, Optional<String> unfinished) {
        Proportion originalRate = accepted.isEmpty()
                ? evaluator.rateSoFar(original)
                : accepted.getLast().sample.rate();
        Optional<Accepted> best = accepted.stream().findFirst();
        return new ShrinkResult(
                originalRate,
                best.map(Accepted::scenario),
                best.map(smallest -> smallest.sample.rate()).orElse(originalRate),
                best.flatMap(smallest -> smallest.sample.lastHit())
                        .flatMap(TrialResult::directory)
                        .map(RunDirectory::path),
                decisions,
                unfinished);
    }

    private Scenario smallest() {
        return accepted.getFirst().scenario;
    }

    private void reduceFaults(Scenario original, FaultTimes faultTimes, ShrinkCriterion criterion)
            throws InterruptedException {
        List<FaultSpec> needed = DeltaDebugging.minimal(
                original.faults(),
                faults -> !faults.isEmpty() && tryCandidate("faults", faultTimes.only(original, faults), criterion),
                Integer.MAX_VALUE);
        if (needed.size() == 1) {
            tryCandidate("faults", original.withFaults(List.of()), criterion);
        }
    }

    /** Repeats all reductions while any succeeds, because one reduction may enable another. */
    private void reduceGreedily(List<Reduction> reductions, ShrinkCriterion criterion) throws InterruptedException {
        for (int pass = 0; pass < MAX_PASSES; pass++) {
            Scenario before = smallest();
            for (Reduction reduction : reductions) {
                reduce(reduction, criterion);
            }
            if (smallest().equals(before)) {
                return;
            }
        }
    }

    private void reduce(Reduction reduction, ShrinkCriterion criterion) throws InterruptedException {
        for (Scenario candidate : reduction.candidates.apply(smallest())) {
            if (tryCandidate(reduction.name, candidate, criterion)) {
                reduce(reduction, criterion);
                return;
            }
        }
    }

    /** Returns whether the candidate was accepted. A candidate that is not a valid scenario file is not run. */
    private boolean tryCandidate(String step, Scenario candidate, ShrinkCriterion criterion)
            throws InterruptedException {
        Scenario parsed;
        try {
            parsed = ScenarioFile.parse(candidate.name(), ScenarioWriter.textWithSecrets(candidate));
        } catch (ScenarioException e) {
            return false;
        }
        if (parsed.equals(smallest()) || rejected.contains(parsed)) {
            return false;
        }
        TrialSample sample = evaluator.sample(parsed, 0, rate -> criterion.rate(rate) != Rating.UNDECIDED);
        return decide(step, parsed, sample, criterion.rate(sample.rate()) == Rating.GOOD);
    }

    /** Tests the smallest scenario with new trials, because the few that selected it may have been lucky. */
    private void confirm(ShrinkCriterion criterion) throws InterruptedException {
        boolean confirmed = false;
        while (!confirmed && accepted.size() > 1) {
            Accepted last = accepted.getFirst();
            TrialSample sample = evaluator.sample(
                    last.scenario, last.sample.endIndex(), rate -> criterion.rate(rate) != Rating.UNDECIDED);
            accepted.removeFirst();
            confirmed = criterion.rate(sample.rate()) == Rating.GOOD;
            decide(confirmed ? "confirmed" : "not confirmed", last.scenario, sample, confirmed);
        }
    }

    /** Records a decision, and returns {@code kept}. */
    private boolean decide(String step, Scenario candidate, TrialSample sample, boolean kept) {
        if (kept) {
            accepted.addFirst(new Accepted(candidate, sample));
        } else {
            rejected.add(candidate);
        }
        Decision decision = new Decision(step, candidate, sample.rate(), sample.seconds(), kept);
        decisions.add(decision);
        listener.decided(decision);
        // A decision from saved trials deletes nothing, because later saved trials still need their runs.
        if (sample.hasNewTrials()) {
            // Two runs are kept, because the smallest scenario may fail its confirmation.
            runs.removeAllBut(accepted.stream()
                    .limit(2)
                    .flatMap(recent -> recent.sample.lastHit().stream())
                    .toList());
        }
        return kept;
    }
}
