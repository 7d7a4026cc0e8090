package io.sunder.histories.convert.merge;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** What the consumers of an import's logs have read, and what that shows about their groups. */
public final class LoggedReads {
    private final List<Reads> logs = new ArrayList<>();

    /** For each partition, the offsets at which a consumer began, or continued after a skip. */
    private final Map<String, SortedSet<Long>> takeovers = new HashMap<>();

    private Reads last = new Reads();

    void startLog() {
        last = new Reads();
        logs.add(last);
    }

    /** Returns the number of the log that was started last. */
    int lastLog() {
        return logs.size() - 1;
    }

    void assigned() {
        last.assigned = true;
    }

    /** Counts a read in the log that was started last. It is {@code again} if the record was read before. */
    void add(String consumer, String partition, long offset, boolean again) {
        last.all++;
        Long before = last.consumers
                .computeIfAbsent(consumer, name -> new HashMap<>())
                .put(partition, offset);
        if (before == null || offset > before + 1) {
            takeovers.computeIfAbsent(partition, name -> new TreeSet<>()).add(offset);
        }
        last.repeated += again ? 1 : 0;
    }

    /**
     * Returns whether a log's consumers form a separate group. That is assumed if most of their records were read
     * before, because redelivery within one group is rare.
     */
    public boolean hasOwnGroup(int log) {
        Reads reads = logs.get(log);
        return log > 0 && 2 * reads.repeated > reads.all;
    }

    /** Returns whether a log belongs to a group of several consumers, which seldom read the same record. */
    public boolean sharesRecordsInGroup(int log) {
        List<Reads> group = IntStream.range(0, logs.size())
                .filter(other -> !hasOwnGroup(other))
                .mapToObj(logs::get)
                .toList();
        return !hasOwnGroup(log)
                && group.stream().mapToInt(reads -> reads.consumers.size()).sum() > 1
                && group.stream()
                                .mapToLong(reads -> reads.all - 4 * reads.repeated)
                                .sum()
                        > 0;
    }

    /** Returns whether a consumer began to read a partition between two offsets. */
    boolean isTakenOverBetween(String partition, long before, long after) {
        return after > before + 1
                && !takeovers
                        .getOrDefault(partition, Collections.emptySortedSet())
                        .subSet(before + 1, after)
                        .isEmpty();
    }

    /** Returns whether the log that was started last shows a group that assigns partitions. */
    public boolean hasAssignments() {
        return last.assigned;
    }

    /** Returns whether earlier logs had read all records of the log that was started last. */
    public boolean onlyRepeats() {
        return last.repeated == last.all;
    }

    /** Returns whether the logs have several consumers, among which a group could have rebalanced. */
    public boolean hasSeveralConsumers() {
        return logs.stream().mapToInt(reads -> reads.consumers.size()).sum() > 1;
    }

    /** The number of records that a log's consumers read, and how many of them earlier logs had read. */
    private static final class Reads {
        /** For each consumer, its last offset in each partition. */
        private final Map<String, Map<String, Long>> consumers = new HashMap<>();

        private long all;
        private long repeated;
        private boolean assigned;
    }
}
