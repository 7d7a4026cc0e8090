package io.sunder.harness.campaign.runs;

import java.util.Locale;

/**
 * The number of hits in independent runs.
 *
 * @param hits from 0 to {@code runs}
 */
public record Proportion(int hits, int runs) {
    /** The 97.5 % quantile of the standard normal distribution. */
    private static final double Z = 1.959963984540054;

    public Proportion {
        if (hits < 0 || hits > runs) {
            throw new IllegalArgumentException(hits + " of " + runs);
        }
    }

    /** A 95 % confidence interval of the true rate. Both bounds are in [0, 1]. */
    public record Interval(double low, double high) {}

    /** Returns Wilson's score interval (E. B. Wilson, 1927), which is accurate for few runs, or [0, 1] for none. */
    public Interval interval() {
        if (runs == 0) {
            return new Interval(0, 1);
        }
        double rate = (double) hits / runs;
        double square = Z * Z;
        double middle = rate + square / (2 * runs);
        double halfWidth = Z * Math.sqrt(rate * (1 - rate) / runs + square / (4.0 * runs * runs));
        double all = 1 + square / runs;
        double low = hits == 0 ? 0 : (middle - halfWidth) / all;
        double high = hits == runs ? 1 : (middle + halfWidth) / all;
        return new Interval(low, high);
    }

    /** Returns a text such as {@code 2 of 10 (20 %, 95 % interval 6-51 %)}. */
    @Override
    public String toString() {
        if (runs == 0) {
            return "no conclusive run";
        }
        Interval interval = interval();
        return String.format(
                Locale.ROOT,
                "%d of %d (%.0f %%, 95 %% interval %.0f-%.0f %%)",
                hits,
                runs,
                100.0 * hits / runs,
                100 * interval.low(),
                100 * interval.high());
    }

    /**
     * Returns the one-sided p-value of Fisher's exact test (R. A. Fisher, 1922): the probability of at most this many
     * hits if the true rate is no lower than that of the other proportion.
     */
    public double pLower(Proportion other) {
        int all = hits + other.hits();
        double sum = 0;
        for (int k = Math.max(0, all - other.runs()); k <= hits; k++) {
            sum += likelihood(k, runs, all, other.runs());
        }
        return Math.min(1, sum);
    }

    /** Returns the hypergeometric probability that k of all hits are among the first {@code runs}. */
    private static double likelihood(int k, int runs, int hits, int otherRuns) {
        return Math.exp(logChoose(runs, k) + logChoose(otherRuns, hits - k) - logChoose(runs + otherRuns, hits));
    }

    private static double logChoose(int n, int k) {
        double sum = 0;
        for (int i = 1; i <= k; i++) {
            sum += Math.log(n - k + i) - Math.log(i);
        }
        return sum;
    }
}
