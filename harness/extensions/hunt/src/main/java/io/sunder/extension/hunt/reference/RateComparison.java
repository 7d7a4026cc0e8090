package io.sunder.extension.hunt.reference;

import io.sunder.harness.campaign.runs.Proportion;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;

/**
 * How often, and with how many violations, one anomaly of one cause shows on the build under test and on the reference.
 * The run that found it is not among the runs, because it was selected for being a hit.
 *
 * @param onBuild the number of violations in each run, which is 0 for a miss
 */
record RateComparison(List<Long> onBuild, List<Long> onReference) {

    /** The level is low because a job makes many comparisons, and tests each of them after every run. */
    private static final double REGRESSION_LEVEL = 0.002;

    private static final double LIKELY_LEVEL = 0.06;
    private static final double SUSPICION_LEVEL = 0.2;

    /** A rate or a size is much higher if it is this many times as high. */
    private static final int MAX_RATIO = 3;

    private static final int MIN_RUNS = 6;
    private static final int MIN_REFERENCE_HITS = 3;
    private static final int MIN_RUNS_IF_RARE = 10;

    Proportion build() {
        return above(0, onBuild);
    }

    Proportion reference() {
        return above(0, onReference);
    }

    private static Proportion above(long size, List<Long> sizes) {
        return new Proportion((int) sizes.stream().filter(each -> each > size).count(), sizes.size());
    }

    /**
     * Returns the p-value of the build's being worse: in its rate, or in how often it far exceeds the reference's
     * sizes.
     */
    private double p() {
        long large = largeSize();
        return Math.min(reference().pLower(build()), above(large, onReference).pLower(above(large, onBuild)));
    }

    /** Returns the size above which a run far exceeds all runs of the reference. */
    long largeSize() {
        return MAX_RATIO * onReference.stream().reduce(0L, Math::max);
    }

    /**
     * Estimates how many more pairs of runs a regression needs, if the build's rate exceeds the reference's by
     * {@code lead}. A hit on the build about halves p, and quarters it if the build has no misses.
     */
    double pairsNeeded(double lead) {
        return Math.log(p() / REGRESSION_LEVEL) / (Math.log(2) * lead * (1 + lead * lead));
    }

    boolean isRegression() {
        return p() <= REGRESSION_LEVEL;
    }

    boolean isLikelyRegression() {
        return p() <= LIKELY_LEVEL;
    }

    boolean isSuspicious() {
        return p() <= SUSPICION_LEVEL;
    }

    /** Returns whether the anomaly is frequent on the build, and has shown there more often than on the reference. */
    boolean isBuildAhead() {
        return !isRare()
                && (long) build().hits() * onReference.size()
                        > (long) reference().hits() * onBuild.size();
    }

    private boolean isRare() {
        return MAX_RATIO * build().hits() <= onBuild.size();
    }

    /**
     * Returns whether enough runs have shown no sign of a regression. For a frequent anomaly they must exclude a much
     * higher rate. For a rare one, that would take hundreds of runs.
     */
    boolean isSimilar() {
        if (isSuspicious()) {
            return false;
        }
        return (isRare() && onBuild.size() >= MIN_RUNS_IF_RARE)
                || (onBuild.size() >= MIN_RUNS && reference().hits() >= MIN_REFERENCE_HITS && maxRatio() < MAX_RATIO);
    }

    /**
     * Returns the upper end of a 95 % confidence interval for the build's rate divided by the reference's, which must
     * not be 0. The method combines the two Wilson intervals (A. Donner and G. Y. Zou, 2012).
     */
    double maxRatio() {
        double own = (double) build().hits() / onBuild.size();
        double other = (double) reference().hits() / onReference.size();
        double high = build().interval().high();
        double low = reference().interval().low();
        double denominator = low * (2 * other - low);
        double product = own * other;
        double numerator = high * (2 * own - high);
        return (product + Math.sqrt(product * product - numerator * denominator)) / denominator;
    }

    /**
     * Pools the runs of several scenarios. Each contributes equally many runs of both builds, since a scenario with a
     * high rate would otherwise count against the build that has run it more often.
     */
    static RateComparison pooled(List<RateComparison> scenarios) {
        List<Long> build = new ArrayList<>();
        List<Long> reference = new ArrayList<>();
        for (RateComparison each : scenarios) {
            int pairs = Math.min(each.onBuild.size(), each.onReference.size());
            build.addAll(each.onBuild.subList(0, pairs));
            reference.addAll(each.onReference.subList(0, pairs));
        }
        return new RateComparison(build, reference);
    }

    /** Returns a text such as {@code 6 of 6 on your build (3 to 69 lost-write), 0 of 7 on kafka:4.4.0}. */
    String describe(AnomalyKind anomaly, String referenceName) {
        return describe(onBuild, "your build", anomaly) + ", " + describe(onReference, referenceName, anomaly);
    }

    private static String describe(List<Long> sizes, String build, AnomalyKind anomaly) {
        LongSummaryStatistics hits = sizes.stream()
                .mapToLong(Long::longValue)
                .filter(size -> size > 0)
                .summaryStatistics();
        String rate = hits.getCount() + " of " + sizes.size() + " on " + build;
        if (hits.getCount() == 0) {
            return rate;
        }
        return rate + " (" + hits.getMin() + (hits.getMax() > hits.getMin() ? " to " + hits.getMax() : "") + " "
                + anomaly.json() + ")";
    }
}
