package io.sunder.harness.campaign.shrink;

import io.sunder.harness.campaign.runs.Proportion;
import io.sunder.harness.scenario.Scenario;
import java.util.List;

/**
 * The scenario that real nodes select from those that were accepted in simulation. A simulation has other timing, so
 * its smallest scenario may not fail there.
 *
 * @param rate how often it showed the anomaly on them
 */
record RealConfirmation(Scenario scenario, Proportion rate) {
    private static final int RUNS = 3;

    /**
     * Returns the smallest scenario that shows the anomaly in as many of three runs as the largest does. The search is
     * a bisection, and ends at once if the smallest shows it in all three.
     *
     * @param evaluator runs scenarios on real nodes
     * @param accepted at least one scenario, the smallest first
     */
    static RealConfirmation select(CandidateEvaluator evaluator, List<Scenario> accepted) throws InterruptedException {
        RealConfirmation smallest = measure(evaluator, accepted.get(0), RUNS);
        if (smallest.rate.hits() == RUNS) {
            return smallest;
        }
        int good = accepted.size() - 1;
        RealConfirmation best = measure(evaluator, accepted.get(good), 0);
        int required = best.rate.hits();
        smallest = measure(evaluator, accepted.get(0), required);
        if (smallest.rate.hits() >= required) {
            return smallest;
        }
        int bad = 0;
        while (good - bad > 1) {
            int middle = (good + bad) / 2;
            RealConfirmation measured = measure(evaluator, accepted.get(middle), required);
            if (measured.rate.hits() >= required) {
                good = middle;
                best = measured;
            } else {
                bad = middle;
            }
        }
        return best;
    }

    /** Runs a scenario three times, or until it can no longer reach the required number of hits. */
    private static RealConfirmation measure(CandidateEvaluator evaluator, Scenario scenario, int required)
            throws InterruptedException {
        Proportion rate = evaluator
                .sample(scenario, 0, soFar -> soFar.runs() >= RUNS || soFar.runs() - soFar.hits() > RUNS - required)
                .rate();
        return new RealConfirmation(scenario, rate);
    }
}
