package io.sunder.harness.campaign.shrink;

import io.sunder.harness.campaign.runs.Proportion;

/**
 * Decides whether a candidate is as good as the original scenario. The candidate must show the symptom at least once,
 * and its rate must not be lower by Fisher's exact test (one-sided).
 *
 * @param original how often the original scenario shows the symptom
 * @param maxRuns the maximum number of runs per candidate
 */
record ShrinkCriterion(Proportion original, int maxRuns) {
    /**
     * The significance level, far above the usual 0.05. Rejecting a good candidate only makes the result larger, but a
     * weak candidate that is accepted by luck becomes the base of all later ones. At 0.1, twenty faults of which a bug
     * needed two were shrunk to one fault that showed the bug in half of the runs.
     */
    private static final double ALPHA = 0.5;

    private static final double ROUNDING = 1e-9;
    private static final int MAX_RUNS_FACTOR = 10;

    enum Rating {
        GOOD,
        WORSE,
        /** More runs are needed. */
        UNDECIDED
    }

    /**
     * Returns the criterion for a measured rate with at least one hit. It allows {@code times} runs per candidate, or
     * more if the rate is so low that these could not distinguish it from zero.
     */
    static ShrinkCriterion of(Proportion original, int times) {
        int runs = times;
        while (runs < times * MAX_RUNS_FACTOR
                && !new ShrinkCriterion(original, runs).isLower(new Proportion(0, runs))) {
            runs++;
        }
        return new ShrinkCriterion(original, runs);
    }

    /** Returns a criterion with twice as many runs, to confirm the final result. */
    ShrinkCriterion stricter() {
        return new ShrinkCriterion(original, maxRuns * 2);
    }

    /** Rates a candidate by its runs so far. Decides as soon as no further run could change the rating. */
    Rating rate(Proportion candidate) {
        int remaining = Math.max(0, maxRuns - candidate.runs());
        Proportion best = new Proportion(candidate.hits() + remaining, candidate.runs() + remaining);
        Proportion worst = new Proportion(candidate.hits(), candidate.runs() + remaining);
        if (isLower(candidate) || isLower(best)) {
            return Rating.WORSE;
        }
        if (candidate.hits() > 0 && !isLower(worst)) {
            return Rating.GOOD;
        }
        return remaining > 0 ? Rating.UNDECIDED : Rating.WORSE;
    }

    /** Returns whether a lower true rate explains the candidate's missing hits better than random variation does. */
    boolean isLower(Proportion candidate) {
        return candidate.runs() > 0 && candidate.pLower(original) <= ALPHA + ROUNDING;
    }
}
