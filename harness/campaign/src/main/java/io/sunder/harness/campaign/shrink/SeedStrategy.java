package io.sunder.harness.campaign.shrink;

import io.sunder.harness.campaign.runs.Proportion;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.Symptom;
import io.sunder.harness.campaign.shrink.CandidateEvaluator.RunSample;
import io.sunder.harness.error.RunException;
import io.sunder.harness.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The strategy for simulations. A scenario with a seed always has the same result, so no pair is run twice and no rate
 * is estimated. A candidate is tried only with its own seed, unless the original misses the symptom with a neighbouring
 * seed. The symptom is then a rare race, so a candidate is also tried with the following seeds, and keeps the first
 * that shows it. The decisions do not depend on the number of jobs.
 */
final class SeedStrategy implements ShrinkStrategy {
    /**
     * One candidate can make the simulator fail with all of its seeds. If several in a row do, the machine is suspect.
     */
    private static final int MAX_FAILED_CANDIDATES = 3;

    /** The number of further seeds with which the original must show the symptom, or else it is a rare race. */
    private static final int NEIGHBOURS = 2;

    private final CandidateEvaluator evaluator;
    private final int maxSeeds;
    private final int jobs;
    private int candidateSeeds;
    private int failedCandidates;
    private String lastError = "";

    SeedStrategy(CandidateEvaluator evaluator, int maxSeeds, int jobs) {
        this.evaluator = evaluator;
        this.maxSeeds = maxSeeds;
        this.jobs = jobs;
    }

    /** The original may need another seed, if it was found on real nodes or with other builds. */
    @Override
    public Evaluation original(Scenario scenario) throws InterruptedException {
        Evaluation evaluation = evaluate(scenario, maxSeeds);
        if (failedCandidates > 0) {
            throw new RunException("the scenario failed to run: " + lastError);
        }
        List<Scenario> nearest = seeded(scenario, Math.min(maxSeeds, 1 + NEIGHBOURS));
        Predicate<RunSummary> miss = result -> !evaluator.symptom().isShownBy(result);
        candidateSeeds = runUntil(nearest, miss).stream().anyMatch(miss) ? maxSeeds : 1;
        return evaluation;
    }

    @Override
    public Evaluation candidate(Scenario scenario) throws InterruptedException {
        Evaluation evaluation = evaluate(scenario, candidateSeeds);
        if (failedCandidates == MAX_FAILED_CANDIDATES) {
            evaluator.requireWorkingMachine(lastError);
            failedCandidates = 0;
        }
        return evaluation;
    }

    @Override
    public Optional<Evaluation> confirm(Evaluation accepted) {
        return Optional.empty();
    }

    private static List<Scenario> seeded(Scenario scenario, int seeds) {
        return IntStream.range(0, seeds)
                .mapToObj(index -> index == 0
                        ? scenario
                        : scenario.document()
                                .with("seed", scenario.seed() + index)
                                .compile())
                .toList();
    }

    /** Returns the results of the scenarios in order, at least up to the first that is decisive. */
    private List<RunSummary> runUntil(List<Scenario> scenarios, Predicate<RunSummary> decisive)
            throws InterruptedException {
        List<RunSummary> results = new ArrayList<>();
        while (results.size() < scenarios.size() && results.stream().noneMatch(decisive)) {
            int end = Math.min(scenarios.size(), results.size() + jobs);
            results.addAll(evaluator.once(scenarios.subList(results.size(), end)));
        }
        return results;
    }

    private Evaluation evaluate(Scenario scenario, int seeds) throws InterruptedException {
        Symptom symptom = evaluator.symptom();
        List<Scenario> seeded = seeded(scenario, seeds);
        int earlierRuns = evaluator.newRuns();
        List<RunSummary> results = runUntil(seeded, symptom::isShownBy);
        if (results.stream().anyMatch(RunSummary::hasVerdict)) {
            failedCandidates = 0;
        } else {
            failedCandidates++;
            lastError = results.get(0).message();
        }
        int misses = (int)
                results.stream().takeWhile(result -> !symptom.isShownBy(result)).count();
        Optional<RunSummary> hit = results.stream().skip(misses).findFirst();
        int hits = hit.isPresent() ? 1 : 0;
        RunSample sample = new RunSample(
                new Proportion(hits, failedCandidates > 0 ? 0 : misses + hits),
                results.stream().mapToDouble(RunSummary::seconds).sum(),
                hit,
                0,
                evaluator.newRuns() > earlierRuns);
        return new Evaluation(hit.isPresent() ? seeded.get(misses) : scenario, sample, hit.isPresent());
    }
}
