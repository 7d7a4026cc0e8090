package io.sunder.harness.shrink;

import io.sunder.harness.run.RunException;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.shrink.TrialEvaluator.ShrinkStoppedException;
import io.sunder.harness.shrink.TrialEvaluator.TrialSample;
import io.sunder.harness.trial.Proportion;
import io.sunder.harness.trial.Symptom;
import io.sunder.harness.trial.TrialResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * The strategy for simulations. A scenario with a seed always has the same result, so no pair is run twice and no rate
 * is estimated. A candidate is tried with its own seed and then with the following ones, and keeps the first that shows
 * the symptom. The decisions do not depend on the number of jobs.
 */
final class SeedStrategy implements ShrinkStrategy {
    /** One candidate can make the simulator fail with all of its seeds. If several in a row do, the machine is at fault. */
    private static final int MAX_FAILED_CANDIDATES = 3;

    private final TrialEvaluator evaluator;
    private final Symptom symptom;
    private final int seeds;
    private final int jobs;
    private int failedCandidates;

    SeedStrategy(TrialEvaluator evaluator, Symptom symptom, int seeds, int jobs) {
        this.evaluator = evaluator;
        this.symptom = symptom;
        this.seeds = seeds;
        this.jobs = jobs;
    }

    /** The original may need another seed, if it was found on real nodes or with other builds. */
    @Override
    public Evaluation original(Scenario scenario) throws InterruptedException {
        return evaluate(scenario, error -> {
            throw new RunException("the scenario failed to run: " + error.message());
        });
    }

    @Override
    public Evaluation candidate(Scenario scenario) throws InterruptedException {
        return evaluate(scenario, error -> {
            if (++failedCandidates == MAX_FAILED_CANDIDATES) {
                throw new ShrinkStoppedException("the harness can no longer run any scenario: " + error.message());
            }
        });
    }

    @Override
    public Optional<Evaluation> confirm(Evaluation accepted) {
        return Optional.empty();
    }

    /** {@code ifAllFail} receives a harness error if no seed has reached a verdict. */
    private Evaluation evaluate(Scenario scenario, Consumer<TrialResult> ifAllFail) throws InterruptedException {
        List<Scenario> seeded = IntStream.range(0, seeds)
                .mapToObj(index -> scenario.withSeed(scenario.seed() + index))
                .toList();
        int earlierTrials = evaluator.newTrials();
        List<TrialResult> results = new ArrayList<>();
        while (results.size() < seeds && results.stream().noneMatch(symptom::isShownBy)) {
            results.addAll(evaluator.once(seeded.subList(results.size(), Math.min(seeds, results.size() + jobs))));
        }
        if (results.stream().anyMatch(TrialResult::hasVerdict)) {
            failedCandidates = 0;
        } else {
            ifAllFail.accept(results.get(0));
        }
        int misses = (int)
                results.stream().takeWhile(result -> !symptom.isShownBy(result)).count();
        Optional<TrialResult> hit = results.stream().skip(misses).findFirst();
        int hits = hit.isPresent() ? 1 : 0;
        TrialSample sample = new TrialSample(
                new Proportion(hits, misses + hits),
                results.stream().mapToDouble(TrialResult::seconds).sum(),
                hit,
                0,
                evaluator.newTrials() > earlierTrials);
        return new Evaluation(hit.isPresent() ? seeded.get(misses) : scenario, sample, hit.isPresent());
    }
}
