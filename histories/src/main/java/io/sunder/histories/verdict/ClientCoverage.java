package io.sunder.histories.verdict;

import static io.sunder.histories.verdict.Plurals.counted;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The writes of the user's own clients that a verdict covers, and those that it does not. Only the protocol trace shows
 * these writes.
 *
 * @param checked the number of acknowledged records that were compared with the final logs, by topic
 * @param lost the number of those that are missing, whether or not the settings allow that
 * @param firstLoss the explanation of the first loss
 * @param unchecked what was not checked, and why
 * @param refused the number of records by topic whose batches got an error, and were never acknowledged
 * @param missedFaults whether the run had faults, but all checked records were written after the last one had ended
 * @param processingChecked whether the workload is an application, whose results are checked as well
 */
public record ClientCoverage(
        SortedMap<String, Long> checked,
        long lost,
        Optional<String> firstLoss,
        List<Unchecked> unchecked,
        SortedMap<String, Long> refused,
        boolean missedFaults,
        boolean processingChecked) {
    /** The limit of every check of acknowledged writes. */
    public static final String PROCESSING_NOT_CHECKED = "whether your application loses or duplicates results while"
            + " it processes records; the workload 'application' checks that";

    private static final int MAX_LISTED_TOPICS = 5;

    /** Why writes were not checked. */
    public enum Reason {
        /** The run has no protocol trace. */
        NO_TRACE,
        /** The trace ends early, or lacks some traffic of clients, such as that with TLS. */
        INCOMPLETE_TRACE,
        /** The producer requested no acknowledgement. */
        ACKS_0,
        /** The final read did not reach the end of the partition. */
        UNREAD,
        /** The marker of a committed transaction was not in the partition yet. */
        NO_MARKER,
        /** A client wrote to a topic of Sunder's workload. */
        WORKLOAD_TOPIC,
        /** The history has sends to the partition, and these are checked instead. */
        IN_HISTORY,
        /** The transaction was aborted, or its commit was not acknowledged. */
        NOT_COMMITTED,
        /** The records are below the log start offset, were compacted, or were deleted with their topic. */
        DELETED,
        /** The acknowledgement followed the start of the final read. */
        AFTER_FINAL_READ;

        /** Returns the name used in {@code verdict.json}, for example {@code no-trace}. */
        public String json() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /**
     * Writes that were not checked.
     *
     * @param records the number of records by topic; empty if it is unknown
     * @param why a clause such as {@code they were sent with acks=0}
     */
    public record Unchecked(Reason reason, SortedMap<String, Long> records, String why) {
        public Unchecked {
            records = Collections.unmodifiableSortedMap(new TreeMap<>(records));
        }

        /** Returns a text such as {@code 40 records in metrics}. */
        public String subject() {
            return records.isEmpty() ? "some writes" : counted(sum(records), "record") + " in " + topics(records);
        }

        /** Returns a text such as {@code 40 records in metrics: they were sent with acks=0}. */
        public String describe() {
            return records.isEmpty() ? why : subject() + ": " + why;
        }
    }

    public ClientCoverage {
        checked = Collections.unmodifiableSortedMap(new TreeMap<>(checked));
        unchecked = List.copyOf(unchecked);
        refused = Collections.unmodifiableSortedMap(new TreeMap<>(refused));
    }

    /** Returns one clause for a headline, such as {@code 300 acknowledged records of your clients were checked}. */
    public String headline() {
        if (checked.isEmpty()) {
            if (unchecked.isEmpty()) {
                return "only Sunder's own clients were checked, since no client of yours had a write acknowledged";
            }
            return unchecked.stream().allMatch(part -> part.reason == Reason.IN_HISTORY)
                    ? "your clients were checked by the events that they appended"
                    : "the writes of your clients were NOT checked on the wire";
        }
        long records = sum(checked);
        return counted(records, "acknowledged record") + " of your clients in " + topics(checked)
                + (records == 1 ? " was" : " were") + " checked"
                + (lost == 0 ? "" : String.format(Locale.ROOT, ", and %,d %s LOST", lost, lost == 1 ? "was" : "were"))
                + (missedFaults ? "; NONE met a fault, since your clients wrote only after the last one" : "")
                + (unchecked.isEmpty() ? "" : "; others were not checked");
    }

    /** Returns whether any write of the clients was checked, on the wire or by the events that they appended. */
    public boolean hasCheckedWrites() {
        return !checked.isEmpty() || unchecked.stream().anyMatch(part -> part.reason == Reason.IN_HISTORY);
    }

    /** Warns of refused writes, unless the results of the application are checked anyway. */
    public Optional<String> warning() {
        return refused.isEmpty() || processingChecked
                ? Optional.empty()
                : Optional.of("at least " + counted(sum(refused), "record") + " of your clients in " + topics(refused)
                        + " got an error and no acknowledgement; Kafka owes them nothing, so they are lost unless your"
                        + " code sent them again");
    }

    /** Returns what was not checked, including {@link #PROCESSING_NOT_CHECKED} if it applies. */
    public List<String> limits() {
        List<String> limits =
                new ArrayList<>(unchecked.stream().map(Unchecked::describe).toList());
        if (!processingChecked) {
            limits.add(PROCESSING_NOT_CHECKED);
        }
        return limits;
    }

    private static long sum(Map<String, Long> records) {
        return records.values().stream().mapToLong(Long::longValue).sum();
    }

    private static String topics(Map<String, Long> records) {
        int more = records.size() - MAX_LISTED_TOPICS;
        return records.keySet().stream().limit(MAX_LISTED_TOPICS).collect(Collectors.joining(", "))
                + (more > 0 ? " and " + counted(more, "more topic") : "");
    }
}
