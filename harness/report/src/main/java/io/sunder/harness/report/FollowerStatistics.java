package io.sunder.harness.report;

import static io.sunder.harness.report.PartitionLanes.ms;

import io.sunder.histories.check.follower.FetchExchange;
import io.sunder.histories.check.follower.ReplicaListener;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.verdict.Bottleneck;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongToDoubleFunction;

/** The totals and the time series of one follower of one partition. */
final class FollowerStatistics implements ReplicaListener {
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

    /**
     * The totals. Sizes count the responses with records, and waits the responses that the trace does not fold.
     *
     * @param empty the responses without records, error or diverging epoch
     * @param throttledMs the time for which a replication throttle kept the follower behind
     * @param reportedMs the throttle times in the responses, which a replication throttle does not set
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
            double throttledMs,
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

    private final String partition;
    private final Buckets buckets;
    private final Maxima lag;
    private final Maxima lagNanos;
    private final Maxima bytes;
    private final Maxima waitNanos;
    private final long[] throttledNanos;
    private long reportedMs;
    private long fetches;
    private long empty;
    private long errors;
    private long truncations;

    FollowerStatistics(String partition, Buckets buckets) {
        this.partition = partition;
        this.buckets = buckets;
        lag = new Maxima();
        lagNanos = new Maxima();
        bytes = new Maxima();
        waitNanos = new Maxima();
        throttledNanos = new long[buckets.count()];
    }

    @Override
    public void lagged(long timeNanos, long offsets, long nanos) {
        lag.add(timeNanos, offsets);
        lagNanos.add(timeNanos, nanos);
    }

    /** Counts an exchange, and the empty ones before it that the trace folds. */
    @Override
    public void fetched(FetchExchange exchange) {
        fetches += 1L + exchange.request().folded();
        empty += exchange.request().folded();
        exchange.response().ifPresent(response -> {
            long nanos = response.timeNanos();
            Optional<FetchApi.Result> result = exchange.result(partition);
            if (exchange.arrivedNanos() >= 0) {
                waitNanos.add(nanos, nanos - exchange.arrivedNanos());
            }
            reportedMs += ((FetchApi.Response) response.body()).throttleMs();
            if (exchange.error(partition).isPresent()) {
                errors++;
            } else if (result.filter(part -> part.divergingEndOffset() >= 0).isPresent()) {
                truncations++;
            } else if (result.filter(part -> part.bytes() > 0).isPresent()) {
                bytes.add(nanos, result.orElseThrow().bytes());
            } else {
                empty++;
            }
        });
    }

    /** Returns whether the replica has fetched, or its lag was measured. */
    boolean hasFollowed() {
        return fetches > 0 || lag.count > 0;
    }

    @Override
    public void limited(Bottleneck.Kind kind, long fromNanos, long toNanos) {
        if (kind != Bottleneck.Kind.THROTTLE) {
            return;
        }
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
                ms(Arrays.stream(throttledNanos).sum()),
                (double) reportedMs);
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
