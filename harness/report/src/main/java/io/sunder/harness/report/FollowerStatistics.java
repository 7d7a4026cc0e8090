package io.sunder.harness.report;

import static io.sunder.harness.report.PartitionLanes.ms;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.LongToDoubleFunction;

/** The totals and the time series of one follower of one partition. */
final class FollowerStatistics {
    /** Divides a run into {@code count} periods of {@code stepNanos}, from time 0. */
    record Buckets(long stepNanos, int count) {
        private static final int MAX_COUNT = 500;
        private static final long MIN_STEP_NANOS = 200_000_000;

        static Buckets until(long endNanos) {
            long step = Math.max(MIN_STEP_NANOS, endNanos / MAX_COUNT + 1);
            return new Buckets(step, (int) (Math.max(0, endNanos) / step) + 1);
        }

        int of(long timeNanos) {
            return (int) Math.max(0, Math.min(count - 1, timeNanos / stepNanos));
        }
    }

    /** The signs of throttling. A replication quota does not set the throttle time of a response. */
    enum Throttle {
        /** The leader returned no records although it had committed records that the follower lacked. */
        WITHHELD,
        /** The follower did not fetch although it knew that it lacked committed records. */
        PAUSED,
        /** The response had a throttle time. */
        REPORTED
    }

    /**
     * The totals. Sizes count the responses with records, and waits the responses that the trace does not fold.
     *
     * @param empty the responses without records, error or diverging epoch
     */
    record Totals(
            long fetches,
            long empty,
            long errors,
            long truncations,
            long maxLag,
            double maxLagMs,
            long meanBytes,
            long maxBytes,
            double meanWaitMs,
            double maxWaitMs,
            double withheldMs,
            double pausedMs,
            double reportedMs) {}

    /** The maximum in each bucket, or -1, and the total of the values. */
    private final class Maxima {
        private final long[] values = new long[buckets.count()];
        private long sum;
        private long count;

        Maxima() {
            Arrays.fill(values, -1);
        }

        void add(long timeNanos, long value) {
            int bucket = buckets.of(timeNanos);
            values[bucket] = Math.max(values[bucket], value);
            sum += value;
            count++;
        }

        long max() {
            return Math.max(0, Arrays.stream(values).max().orElse(0));
        }

        long mean() {
            return count == 0 ? 0 : sum / count;
        }

        double[] series(LongToDoubleFunction unit) {
            return Arrays.stream(values)
                    .mapToDouble(value -> value < 0 ? -1 : unit.applyAsDouble(value))
                    .toArray();
        }
    }

    private final Buckets buckets;
    private final Maxima lag;
    private final Maxima lagNanos;
    private final Maxima bytes;
    private final Maxima waitNanos;
    private final long[] throttledNanos;
    private final Map<Throttle, Long> throttleTotals = new EnumMap<>(Throttle.class);
    private long fetches;
    private long empty;
    private long errors;
    private long truncations;

    FollowerStatistics(Buckets buckets) {
        this.buckets = buckets;
        lag = new Maxima();
        lagNanos = new Maxima();
        bytes = new Maxima();
        waitNanos = new Maxima();
        throttledNanos = new long[buckets.count()];
    }

    void lagged(long timeNanos, long offsets, long nanos) {
        lag.add(timeNanos, offsets);
        lagNanos.add(timeNanos, nanos);
    }

    /** Counts a request, and the empty exchanges before it that the trace folds. */
    void requested(int folded) {
        fetches += 1L + folded;
        empty += folded;
    }

    void waited(long timeNanos, long nanos) {
        waitNanos.add(timeNanos, nanos);
    }

    void returned(long timeNanos, int size) {
        if (size > 0) {
            bytes.add(timeNanos, size);
        } else {
            empty++;
        }
    }

    void failed() {
        errors++;
    }

    void diverged() {
        truncations++;
    }

    void throttled(Throttle sign, long fromNanos, long toNanos) {
        throttleTotals.merge(sign, toNanos - fromNanos, Long::sum);
        long step = buckets.stepNanos();
        for (int bucket = buckets.of(fromNanos); bucket <= buckets.of(toNanos); bucket++) {
            long overlap = Math.min(toNanos, (bucket + 1) * step) - Math.max(fromNanos, bucket * step);
            throttledNanos[bucket] += Math.max(0, overlap);
        }
    }

    Totals totals() {
        return new Totals(
                fetches,
                empty,
                errors,
                truncations,
                lag.max(),
                ms(lagNanos.max()),
                bytes.mean(),
                bytes.max(),
                ms(waitNanos.mean()),
                ms(waitNanos.max()),
                ms(throttleTotals.getOrDefault(Throttle.WITHHELD, 0L)),
                ms(throttleTotals.getOrDefault(Throttle.PAUSED, 0L)),
                ms(throttleTotals.getOrDefault(Throttle.REPORTED, 0L)));
    }

    /** Returns the series for followers.js, with -1 for a bucket without a value. */
    Map<String, double[]> series() {
        double[] percent = Arrays.stream(throttledNanos)
                .mapToDouble(nanos -> (double) Math.min(100, Math.round(100.0 * nanos / buckets.stepNanos())))
                .toArray();
        return Map.of(
                "lag", lag.series(value -> (double) value),
                "lagMs", lagNanos.series(PartitionLanes::ms),
                "bytes", bytes.series(value -> (double) value),
                "waitMs", waitNanos.series(PartitionLanes::ms),
                "throttled", percent);
    }
}
