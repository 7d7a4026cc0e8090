package io.sunder.histories.history;

import java.util.Locale;

/** A percentile of latency that a scenario can limit. */
public enum Percentile {
    P50(50),
    P90(90),
    P95(95),
    P99(99),
    P999(99.9);

    private final double percent;

    Percentile(double percent) {
        this.percent = percent;
    }

    /** Returns the share of the values that do not exceed the percentile, from 0 to 100. */
    public double percent() {
        return percent;
    }

    /** Returns the name used in files, such as {@code p99}. */
    public String json() {
        return name().toLowerCase(Locale.ROOT);
    }
}
