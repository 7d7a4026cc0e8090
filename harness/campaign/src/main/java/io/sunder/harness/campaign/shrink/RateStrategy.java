package io.sunder.harness.campaign.shrink;

import io.sunder.harness.campaign.runs.Proportion;
import io.sunder.harness.campaign.shrink.CandidateEvaluator.RunSample;
import io.sunder.harness.campaign.shrink.ShrinkCriterion.Rating;
import io.sunder.harness.scenario.Scenario;
import java.util.Optional;

/** The strategy for real nodes: repeats each candidate, and compares its rate with the original's. */
final class RateStrategy implements ShrinkStrategy {
    /** The original is run up to this many times more often than requested, until it has {@link #MIN_HITS}. */
    private static final int MAX_RUNS_FACTOR = 4;

    private static final int MIN_HITS = 3;

    private final CandidateEvaluator evaluator;
    private final int times;
    private Optional<ShrinkCriterion> criterion = Optional.empty();

    RateStrategy(CandidateEvaluator evaluator, int times) {
        this.evaluator = evaluator;
        this.times = times;
    }

    @Override
    public Evaluation original(Scenario scenario) throws InterruptedException {
        RunSample sample = evaluator.sample(scenario, 0, this::isMeasured);
        criterion =
                Optional.of(sample.rate()).filter(rate -> rate.hits() > 0).map(rate -> ShrinkCriterion.of(rate, times));
        return new Evaluation(scenario, sample, criterion.isPresent());
    }

    private boolean isMeasured(Proportion rate) {
        return rate.runs() >= times * MAX_RUNS_FACTOR
                || (rate.runs() >= times && rate.hits() >= Math.min(times, MIN_HITS));
    }

    @Override
    public Evaluation candidate(Scenario scenario) throws InterruptedException {
        return evaluate(scenario, 0, criterion.orElseThrow());
    }

    /** Uses new runs, because the few that selected the scenario may have been lucky. */
    @Override
    public Optional<Evaluation> confirm(Evaluation accepted) throws InterruptedException {
        return Optional.of(evaluate(
                accepted.scenario(),
                accepted.sample().endIndex(),
                criterion.orElseThrow().stricter()));
    }

    private Evaluation evaluate(Scenario scenario, int startIndex, ShrinkCriterion test) throws InterruptedException {
        RunSample sample = evaluator.sample(scenario, startIndex, rate -> test.rate(rate) != Rating.UNDECIDED);
        return new Evaluation(scenario, sample, test.rate(sample.rate()) == Rating.GOOD);
    }
}
