package io.sunder.histories.verdict;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/**
 * A group of findings of one kind and class, in one partition, that have the same cause. For example, all records that
 * one unclean election removed form one extent. Times are nanoseconds since the start of the history.
 *
 * @param partition the topic-partition, for example {@code orders-0}
 * @param count the number of findings
 * @param offsets the affected offsets, ascending; empty if no offset is known
 * @param fromNanos when the first affected record was acknowledged or first observed
 * @param toNanos when the last affected record was acknowledged or first observed
 * @param detectedNanos when the first finding became evident; 0 if the history has no timestamps
 * @param causes the truncations and the election that removed the offsets, by time; empty if the history records none
 * @param clients the names of the readers that went back, in alphabetical order; empty for other findings
 * @param replacedLeader present if a leader acknowledged some of these lost records after the election of its successor
 * @param onlySent whether the records were all sent with {@code acks=0}, so that no broker has acknowledged them
 */
public record Extent(
        String partition,
        long count,
        List<OffsetRange> offsets,
        long fromNanos,
        long toNanos,
        long detectedNanos,
        List<Cause> causes,
        List<String> clients,
        Optional<ReplacedLeader> replacedLeader,
        boolean onlySent) {
    private static final int MAX_LISTED_RANGES = 4;

    /**
     * A contiguous range of offsets.
     *
     * @param first the lowest offset, inclusive
     * @param last the highest offset, inclusive
     */
    public record OffsetRange(long first, long last) {
        /** Returns the smallest range that contains this one and another. */
        public OffsetRange span(OffsetRange other) {
            return new OffsetRange(Math.min(first, other.first), Math.max(last, other.last));
        }

        @Override
        public String toString() {
            return first == last ? Long.toString(first) : first + "-" + last;
        }
    }

    /**
     * An election or a log truncation on one broker.
     *
     * @param broker the broker's node id
     * @param epoch the leader epoch that an election began; empty for a truncation
     * @param timeNanos nanoseconds since the start of the history
     * @param text a description, for example {@code broker 3 truncated orders-0 from 64 to 0 at 14.3 s, when it became
     *     follower in epoch 1}
     */
    public record Cause(int broker, OptionalLong epoch, long timeNanos, String text) {
        /** Returns true if the broker became leader, and false if its log was truncated. */
        public boolean election() {
            return epoch.isPresent();
        }
    }

    /**
     * A leader whose acknowledgements arrived after the election of its successor.
     *
     * @param broker its node id
     * @param records the number of lost records that it acknowledged after that election
     * @param lastNanos the time of the last acknowledgement, since the start of the history
     * @param proven whether one of them was also sent after the election; otherwise only responses may have been late
     */
    public record ReplacedLeader(int broker, long records, long lastNanos, boolean proven) {
        ReplacedLeader plus(ReplacedLeader more) {
            return new ReplacedLeader(
                    broker, records + more.records, Math.max(lastNanos, more.lastNanos), proven || more.proven);
        }

        /** Returns a sentence without a final period. */
        public String describe() {
            return String.format(
                    Locale.ROOT,
                    "broker %d acknowledged %,d of the lost records after it had been replaced, until %s",
                    broker,
                    records,
                    seconds(lastNanos));
        }
    }

    public Extent {
        offsets = List.copyOf(offsets);
        causes = List.copyOf(causes);
        clients = List.copyOf(clients);
    }

    /** Creates an extent without readers that went back, and without a replaced leader. */
    public Extent(
            String partition,
            long count,
            List<OffsetRange> offsets,
            long fromNanos,
            long toNanos,
            long detectedNanos,
            List<Cause> causes) {
        this(partition, count, offsets, fromNanos, toNanos, detectedNanos, causes, List.of(), Optional.empty(), false);
    }

    /** Returns the election that decided, or else the first truncation. */
    public Optional<Cause> decisive() {
        return causes.stream().min(Comparator.comparing(cause -> !cause.election()));
    }

    /**
     * Returns when the findings happened, in nanoseconds. A loss happens at the election or truncation that makes it
     * final, and a committed truncation when the first replica truncates. Any other finding, and one whose cause is not
     * known, is dated by its detection, so that no finding precedes its cause.
     *
     * @param kind the kind of the findings that contain this extent
     */
    public long happenedNanos(AnomalyKind kind) {
        boolean loss = kind.isAcknowledgedLoss() || kind == AnomalyKind.VANISHED_READ;
        // If a deposed leader accepted the records, the election precedes them, and its truncation loses them.
        return causes.stream()
                .filter(cause -> loss || (kind == AnomalyKind.COMMITTED_TRUNCATION && !cause.election()))
                .filter(cause -> cause.timeNanos >= fromNanos)
                .min(Comparator.comparing((Cause cause) -> !cause.election()).thenComparingLong(Cause::timeNanos))
                .map(Cause::timeNanos)
                .orElse(detectedNanos);
    }

    /** Returns whether the offset is in one of the {@link #offsets()} ranges. */
    public boolean covers(long offset) {
        return offsets.stream().anyMatch(range -> range.first <= offset && offset <= range.last);
    }

    /**
     * Returns a one-line summary, for example {@code 64 acknowledged records of orders-0 are missing: offsets 0-63}.
     * {@link Verdict#describe} also relates a loss to the total.
     *
     * @param kind the kind of the findings that contain this extent
     */
    public String headline(AnomalyKind kind) {
        if (kind.concernsProcess()) {
            return kind == AnomalyKind.NODE_EXIT ? partition + " exited" : kind.json() + " on " + partition;
        }
        if (kind.isInvariant()) {
            return kind.json() + " in " + partition + (offsets.isEmpty() ? "" : ": " + describeOffsets("offset"));
        }
        String number = String.format(Locale.ROOT, "%,d", count);
        if (kind.concernsApplication()) {
            if (offsets.isEmpty()) {
                return describeResults(kind, count);
            }
            return describeResults(kind, count) + ", for "
                    + (partition.equals(ApplicationSummary.SENT)
                            ? describeOffsets("input")
                            : describeOffsets("offset") + " of " + partition);
        }
        String records = (count == 1 ? " record of " : " records of ") + partition;
        String summary = number + " " + kind.json() + (count == 1 ? " anomaly in " : " anomalies in ") + partition;
        if (kind.isAcknowledgedLoss()) {
            summary = number + " " + acknowledged() + records + (count == 1 ? " is missing" : " are missing");
        } else if (kind == AnomalyKind.VANISHED_READ) {
            summary =
                    number + records + (count == 1 ? " was read and is now missing" : " were read and are now missing");
        }
        return offsets.isEmpty() ? summary : summary + ": " + describeOffsets("offset");
    }

    private String acknowledged() {
        return onlySent ? "sent" : "acknowledged";
    }

    /** Returns a text such as {@code 1 of the 518 lost records is missing from orders-0: offset 660}. */
    String asPartOfLoss(long lost) {
        return String.format(Locale.ROOT, "%,d of the %,d lost records", count, lost)
                + (count == 1 ? " is" : " are") + " missing from " + partition
                + (offsets.isEmpty() ? "" : ": " + describeOffsets("offset"));
    }

    static String describeResults(AnomalyKind kind, long count) {
        if (kind == AnomalyKind.APPLICATION_STALL) {
            return "the application makes no progress on a healthy cluster";
        }
        return Plurals.counted(count, "result")
                + (count == 1 ? " is " : " are ")
                + switch (kind) {
                    case LOST_RESULT -> "missing";
                    case DUPLICATE_RESULT -> count == 1 ? "a duplicate" : "duplicates";
                    case CONFLICTING_RESULT -> "duplicated with different content";
                    case REORDERED_RESULT -> "out of order";
                    default -> "unexpected";
                };
    }

    private String describeOffsets(String noun) {
        long first = offsets.get(0).first;
        long last = offsets.get(offsets.size() - 1).last;
        if (offsets.size() > MAX_LISTED_RANGES) {
            return noun + "s from " + first + " to " + last + ", with gaps";
        }
        return (first == last ? noun + " " : noun + "s ")
                + offsets.stream().map(OffsetRange::toString).collect(Collectors.joining(", "));
    }

    /**
     * Describes the times, for example {@code acknowledged from 5.2 s to 7.2 s, loss confirmed at 24.7 s}.
     *
     * @param kind the kind of the findings that contain this extent
     */
    public String describeTimes(AnomalyKind kind) {
        if (detectedNanos <= 0) {
            return "the history has no timestamps";
        }
        String span = seconds(fromNanos).equals(seconds(toNanos))
                ? "at " + seconds(fromNanos)
                : "from " + seconds(fromNanos) + " to " + seconds(toNanos);
        if (kind.isAcknowledgedLoss() || kind == AnomalyKind.VANISHED_READ) {
            return (kind.isAcknowledgedLoss() ? acknowledged() : "read") + " " + span + ", loss confirmed at "
                    + seconds(detectedNanos);
        }
        if (kind.concernsApplication()) {
            return (offsets.isEmpty() ? "detected " : "input sent ") + span;
        }
        if (kind.concernsProcess()) {
            return span;
        }
        String happened = seconds(happenedNanos(kind));
        return happened.equals(seconds(detectedNanos))
                ? "detected at " + happened
                : "at " + happened + ", detected at " + seconds(detectedNanos);
    }

    /** Formats nanoseconds as seconds with one decimal, for example {@code 14.3 s}. Zero has no sign. */
    public static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.1f s", Math.round(nanos / 1e8) / 10.0);
    }
}
