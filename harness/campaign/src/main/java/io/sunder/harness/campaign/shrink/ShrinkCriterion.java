package io.sunder.harness.campaign.shrink;

import io.sunder.harness.campaign.runs.Proportion;

/**
 * Decides whether a candidate is as good as the original scenario. The candidate must show the symptom at least once,
 * and its rate must not be lower by Fisher's exact test (one-sided).
 *
 * @param original how often the original scenario shows the symptom
 * @param maxTrials the maximum number of trials per candidate
 */
record ShrinkCriterion(Proportion original, int maxTrials) {
    /**
     * The significance level, far above the usual 0.05. Rejecting a good candidate only makes the result larger, but a
     * weak candidate that is accepted by luck becomes the base of all later ones. At 0.1, twenty faults of which a bug
     * needed two were shrunk to one fault that showed the bug in half of the runs.
     */
    private static final double ALPHA = 0.5;

    private static final double ROUNDING = 1e-9;
    private static final int MAX_TRIALS_FACTOR = 10;

    enum Rating {
        GOOD,
        WORSE,
        /** More trials are needed. */
        UNDECIDED
    }

    /**
     * Returns the criterion for a measured rate with at least one hit. It allows {@code times} trials per candidate, or
     * more if the rate is so low that these could not distinguish it from zero.
     */
    static ShrinkCriterion of(Proportion original, int times) {
        int trials = times;
        while (trials < times * MAX_TRIALS_FACTOR
                && !new ShrinkCriterion(original, trials).isLower(new Proportion(0, trials))) {
            trials++;
        }
        return new ShrinkCriterion(original, trials);
    }

    /** Returns a criterion with twice as many trials, to confirm the final result. */
    ShrinkCriterion stricter() {
        return new ShrinkCriterion(original, maxTrials * 2);
    }

    /** Rates a candidate by its trials so far. Decides as soon as no further trial could change the rating. */
    Rating rate(Proportion candidate) {
        int remaining = Math.max(0, maxTrials - candidate.trials());
        Proportion best = new Proportion(candidate.hits() + remaining, candidate.trials() + remaining);
        Proportion worst = new Proportion(candidate.hits(), candidate.trials() + remaining);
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
        return candidate.trials() > 0 && candidate.pLower(original) <= ALPHA + ROUNDING;
    }
}
