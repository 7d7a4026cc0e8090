package io.sunder.histories.verdict;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Findings of one kind in one partition that came about together: how far they reach, and what made them final. Times are
 * nanoseconds since start.
 *
 * @param key the topic-partition
 * @param count how many findings
 * @param offsets where they are, ascending; none if no offset is known
 * @param from when the first of the records was acknowledged or first seen
 * @param to the same for the last
 * @param shown when the first finding showed
 * @param causes the truncations and the election that took the offsets, in order; none where the history tells of none
 */
public record Extent(
        String key, long count, List<OffsetRange> offsets, long from, long to, long shown, List<Cause> causes) {
    private static final int MOST_NAMED = 4;

    /** Offsets without a gap; both ends belong to it. */
    public record OffsetRange(long first, long last) {
        @Override
        public String toString() {
            return first == last ? Long.toString(first) : first + "-" + last;
        }
    }

    /**
     * What a broker did to the partition.
     *
     * @param election whether it became leader; else its log got shorter
     * @param text such as {@code broker 3 truncated orders-0 from 64 to 0 at 14.3 s, when it became follower in epoch 1}
     */
    public record Cause(boolean election, int broker, long time, String text) {}

    public Extent {
        offsets = List.copyOf(offsets);
        causes = List.copyOf(causes);
    }

    /** Whether one of the findings is at this offset of the partition. */
    public boolean covers(long offset) {
        return offsets.stream().anyMatch(range -> range.first <= offset && offset <= range.last);
    }

    /** Such as {@code 64 acknowledged records of orders-0 are gone: offsets 0-63}. */
    public String headline(AnomalyKind kind) {
        String number = String.format(Locale.ROOT, "%,d", count);
        String records = (count == 1 ? " record of " : " records of ") + key;
        String what = number + " " + kind.json() + (count == 1 ? " anomaly in " : " anomalies in ") + key;
        if (kind.losesAcknowledged()) {
            what = number + " acknowledged" + records + (count == 1 ? " is gone" : " are gone");
        } else if (kind == AnomalyKind.VANISHED_READ) {
            what = number + records + (count == 1 ? " was read and is gone" : " were read and are gone");
        }
        return offsets.isEmpty() ? what : what + ": " + where();
    }

    private String where() {
        long first = offsets.get(0).first;
        long last = offsets.get(offsets.size() - 1).last;
        if (offsets.size() > MOST_NAMED) {
            return "offsets from " + first + " to " + last + ", with gaps";
        }
        return (first == last ? "offset " : "offsets ")
                + offsets.stream().map(OffsetRange::toString).collect(Collectors.joining(", "));
    }

    /** Such as {@code acknowledged from 5.2 s to 7.2 s, loss confirmed at 24.7 s}. */
    public String when(AnomalyKind kind) {
        if (shown <= 0) {
            return "the history tells no times";
        }
        String span = seconds(from).equals(seconds(to))
                ? "at " + seconds(from)
                : "from " + seconds(from) + " to " + seconds(to);
        if (kind.losesAcknowledged() || kind == AnomalyKind.VANISHED_READ) {
            return (kind.losesAcknowledged() ? "acknowledged " : "read ") + span + ", loss confirmed at "
                    + seconds(shown);
        }
        return "began " + span + ", found at " + seconds(shown);
    }

    /** Nanoseconds since start as people read them: {@code 14.3 s}. */
    public static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.1f s", nanos / 1e9);
    }
}
