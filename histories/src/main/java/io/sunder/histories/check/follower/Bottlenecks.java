package io.sunder.histories.check.follower;

import io.sunder.histories.verdict.Bottleneck;
import io.sunder.histories.verdict.Bottleneck.Kind;
import io.sunder.histories.verdict.Bottleneck.Trend;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Adds up where a follower's time goes while it is behind. Of the periods until it has caught up again, it keeps the
 * one with the longest lag.
 */
final class Bottlenecks {
    private static final long NANOS_PER_MS = 1_000_000;

    /** A kind is named if it has this share of a period, and the lag reaches this share of its peak during it. */
    private static final double MIN_SHARE = 0.2;

    /** A shorter time of empty responses is no evidence of a throttle: a busy leader may not have appended yet. */
    private static final long MIN_THROTTLE_NANOS = 2_000_000_000L;

    /** A gap is steady if it changes by less than this share of the records that the leader appends. */
    private static final double STEADY_SHARE = 0.1;

    /** The follower and its leader at a time, with the total of the bytes that the follower had copied before. */
    record Moment(long nanos, long leaderEnd, long followerEnd, long copiedBytes) {
        long gap() {
            return Math.max(0, leaderEnd - followerEnd);
        }
    }

    /** The time of one kind, from its first part to its last. Parts of other kinds can lie between them. */
    private static final class Span {
        private final Moment first;
        private Moment lastBegun;
        private Moment last;

        /** Two moments, of which the later one is replaced whenever the span has doubled its length. */
        private Moment middle;

        private Moment nextMiddle;
        private long nanos;
        private long pauseNanos;
        private long longestNanos;
        private Moment endOfLongest;
        private long parts;
        private long lagNanos;
        private long bytes;
        /** The leader during the longest part. */
        private int leader;

        private long leaderNanos;
        private Optional<String> error = Optional.empty();

        Span(Moment from) {
            first = from;
            lastBegun = from;
            last = from;
            middle = from;
            nextMiddle = from;
            endOfLongest = from;
        }

        void add(Kind kind, int ledBy, Moment from, Moment to) {
            // Fetches that a link drops do not end a pause.
            pauseNanos = (kind == Kind.NO_FETCH && parts > 0 && from.copiedBytes == last.copiedBytes)
                    ? pauseNanos
                    : from.nanos;
            if (from.nanos - first.nanos >= 2 * (nextMiddle.nanos - first.nanos)) {
                middle = nextMiddle;
                nextMiddle = from;
            }
            lastBegun = from;
            last = to;
            nanos += to.nanos - from.nanos;
            if (to.nanos - pauseNanos > longestNanos) {
                longestNanos = to.nanos - pauseNanos;
                endOfLongest = to;
            }
            if (to.nanos - from.nanos > leaderNanos) {
                leaderNanos = to.nanos - from.nanos;
                leader = ledBy;
            }
            parts++;
        }

        Bottleneck result(Kind kind) {
            boolean pauses = kind == Kind.NO_FETCH || kind == Kind.ERRORS;
            // Short pauses while the follower catches up say nothing about the gap that a long one has caused.
            Moment end = (pauses && 2 * longestNanos > last.nanos - first.nanos) ? endOfLongest : last;
            long change = end.gap() - middle.gap();
            boolean steady = Math.abs(change) <= STEADY_SHARE * (end.leaderEnd - middle.leaderEnd);
            // A heal cuts the last fetch short, so that it would overstate the rate.
            long measuredNanos = lastBegun.nanos - first.nanos;
            return new Bottleneck(
                    kind,
                    leader,
                    first.nanos / NANOS_PER_MS,
                    end.nanos / NANOS_PER_MS,
                    steady ? Trend.STEADY : change > 0 ? Trend.GREW : Trend.SHRANK,
                    end.gap(),
                    Math.round(
                            measuredNanos * 4 < nanos
                                    ? 1e9 * (last.copiedBytes - first.copiedBytes) / (last.nanos - first.nanos)
                                    : 1e9 * (lastBegun.copiedBytes - first.copiedBytes) / measuredNanos),
                    bytes / parts,
                    (pauses ? longestNanos : nanos / parts) / NANOS_PER_MS,
                    error.filter(_ -> kind == Kind.ERRORS));
        }
    }

    /**
     * What limits a follower.
     *
     * @param delayed whether a slow link makes the fetch size count. The catch-up after its heal is another span
     */
    record Limit(Kind kind, boolean delayed) {}

    private final Map<Limit, Span> spans = new LinkedHashMap<>();
    private long lagNanos;
    private long worstLagNanos;
    private List<Bottleneck> worst = List.of();

    /**
     * Adds a part of the current period.
     *
     * @param ageNanos the follower's lag at its end
     * @param bytes what a fetch that ends with it has brought
     */
    void add(Limit limit, int leader, Moment from, Moment to, long ageNanos, long bytes, Optional<String> error) {
        if (limit.kind() == Kind.LINK && bytes == 0 && ageNanos > 2 * lagNanos) {
            spans.remove(limit); // the lag is due to a fetch that the link has lost, and not to the slow ones before it
        }
        Span span = spans.computeIfAbsent(limit, _ -> new Span(from));
        span.add(limit.kind(), leader, from, to);
        span.bytes += bytes;

        span.lagNanos = Math.max(span.lagNanos, ageNanos);
        span.error = error.or(() -> span.error);
        lagNanos = Math.max(lagNanos, ageNanos);
    }

    /** Ends the current period. */
    void caughtUp() {
        if (lagNanos > worstLagNanos) {
            worstLagNanos = lagNanos;
            spans.values().removeIf(span -> span.lagNanos < MIN_SHARE * lagNanos);
            long total = spans.values().stream().mapToLong(span -> span.nanos).sum();
            worst = spans.entrySet().stream()
                    .filter(entry -> entry.getValue().nanos >= MIN_SHARE * total)
                    .filter(entry ->
                            entry.getKey().kind() != Kind.THROTTLE || entry.getValue().nanos >= MIN_THROTTLE_NANOS)
                    .map(entry -> entry.getValue().result(entry.getKey().kind()))
                    .sorted(Comparator.comparingLong(Bottleneck::fromMs))
                    .toList();
        }
        if (lagNanos > 0) {
            spans.clear();
            lagNanos = 0;
        }
    }

    /** Ends the current period, and returns the bottlenecks of the worst one, if it explains most of a lag. */
    List<Bottleneck> worst(long lagMs) {
        caughtUp();
        return 2 * worstLagNanos / NANOS_PER_MS >= lagMs ? worst : List.of();
    }
}
