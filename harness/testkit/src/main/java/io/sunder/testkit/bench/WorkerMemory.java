package io.sunder.testkit.bench;

import java.util.List;
import java.util.Locale;

/**
 * The resident memory of a worker after each of its episodes. The heap grows until a full collection, so the trend is
 * taken from the peaks of both halves of the samples.
 */
record WorkerMemory(List<Long> residentBytes) {
    /** In a shorter series, the first half is dominated by class loading and compilation. */
    static final int MIN_SAMPLES = 100;

    private static final double MAX_LEVEL_GROWTH = 1.05;
    private static final long BYTES_PER_MB = 1_000_000;

    enum Trend {
        LEVEL,
        GROWING,
        TOO_FEW_EPISODES
    }

    WorkerMemory {
        residentBytes = List.copyOf(residentBytes);
    }

    long peakBytes() {
        return peak(0, residentBytes.size());
    }

    /** Returns the peak of the second half, divided by that of the first. */
    double growth() {
        int half = residentBytes.size() / 2;
        return (double) peak(half, residentBytes.size()) / peak(0, half);
    }

    Trend trend() {
        if (residentBytes.size() < MIN_SAMPLES) {
            return Trend.TOO_FEW_EPISODES;
        }
        return growth() <= MAX_LEVEL_GROWTH ? Trend.LEVEL : Trend.GROWING;
    }

    private long peak(int from, int to) {
        return residentBytes.subList(from, to).stream()
                .mapToLong(Long::longValue)
                .max()
                .orElse(0);
    }

    String describe() {
        String halves = String.format(Locale.ROOT, "the second half peaks at %.2f times the first", growth());
        String trend = switch (trend()) {
            case LEVEL -> "level: " + halves;
            case GROWING -> "GROWING: " + halves;
            case TOO_FEW_EPISODES -> "a trend needs " + MIN_SAMPLES + " episodes";
        };
        return "at most " + peakBytes() / BYTES_PER_MB + " MB in " + residentBytes.size() + " episodes; " + trend;
    }
}
