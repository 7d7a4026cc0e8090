package io.sunder.harness.search.trial;

import io.sunder.harness.search.trial.FindingAttribution.Kind;
import io.sunder.harness.search.trial.Proportion.Interval;

/**
 * How often one finding shows on the build under test and on the reference, in runs with fresh seeds. The run that found
 * it is not among them, because it was selected for being a hit.
 */
record RateComparison(Proportion build, Proportion reference) {
    /** The level is low because a job makes many comparisons, and tests each of them several times. */
    private static final double REGRESSION_LEVEL = 0.005;

    /** A p-value below this is a reason for more runs, even if the ratio of the rates is small. */
    private static final double SUSPICION_LEVEL = 0.1;

    private static final int MIN_REFERENCE_HITS = 3;
    private static final double MAX_RATIO = 3;

    /** Neither test succeeds for a rare finding with fewer hits on both builds together. */
    private static final int MIN_DECISIVE_HITS = 8;

    Kind kind() {
        double p = reference.pLower(build);
        if (p <= REGRESSION_LEVEL) {
            return Kind.REGRESSION;
        }
        boolean similar = build.trials() > 0
                && reference.hits() >= MIN_REFERENCE_HITS
                && p > SUSPICION_LEVEL
                && maxRatio() < MAX_RATIO;
        return similar ? Kind.PRE_EXISTING : Kind.UNDECIDED;
    }

    /** Returns whether it is undecided after some runs on each build, and a maximum number of runs may well decide it. */
    boolean needsMoreRuns(int runs, int maxRuns) {
        return kind() == Kind.UNDECIDED
                && (build.hits() + reference.hits() + 1.5) * maxRuns >= MIN_DECISIVE_HITS * runs;
    }

    /**
     * Returns the upper end of a 95 % confidence interval for the build's rate divided by the reference's, which must
     * not be 0. The method combines the two Wilson intervals (A. Donner and G. Y. Zou, 2012).
     */
    double maxRatio() {
        double own = (double) build.hits() / build.trials();
        double other = (double) reference.hits() / reference.trials();
        Interval ownInterval = build.interval();
        double low = reference.interval().low();
        double denominator = low * (2 * other - low);
        double product = own * other;
        double numerator = ownInterval.high() * (2 * own - ownInterval.high());
        return (product + Math.sqrt(product * product - numerator * denominator)) / denominator;
    }

    String describe(String referenceName) {
        return build.hits() + " of " + build.trials() + " on your build, " + reference.hits() + " of "
                + reference.trials() + " on " + referenceName;
    }
}
