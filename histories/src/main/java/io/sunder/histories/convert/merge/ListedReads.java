package io.sunder.histories.convert.merge;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Matches values that were read without a partition and an offset to their sends. Several lists are united: a value
 * that is in two of them was not necessarily delivered twice.
 */
final class ListedReads {
    private final ImportIndex index;
    private final ValueCounts matched = new ValueCounts();
    private final Map<String, ValueCounts> inList = new HashMap<>();

    /** A record in the history, identified by its partition and its unique value. */
    record Match(String partition, String value) {}

    ListedReads(ImportIndex index) {
        this.index = index;
    }

    void startList() {
        inList.clear();
    }

    /**
     * Returns the record that a consumer's next occurrence of a value stands for, or empty if an earlier list or
     * another consumer had it.
     */
    Optional<Match> next(String consumer, String value) {
        List<String> sentTo = index.partitionsOfSends(value);
        int sends = sentTo.isEmpty() ? timesListed(value) : sentTo.size();
        int before = matched.count(value);
        if (inList.computeIfAbsent(consumer, name -> new ValueCounts()).add(value) <= before && before >= sends) {
            return Optional.empty();
        }
        matched.add(value);
        int send = sends == 0 ? before : before % sends; // any surplus is a duplicate
        if (!sentTo.isEmpty()) {
            return Optional.of(new Match(sentTo.get(send), value));
        }
        if (sends == 0 && before > 0) {
            index.warnNotUnique(value);
        }
        return Optional.of(new Match(index.partitionOf(value), ValueCounts.name(value, send + 1)));
    }

    private int timesListed(String value) {
        int acknowledged = index.sends().timesListed(value);
        return (acknowledged == 0 && index.sends().unacknowledged().contains(value)) ? 1 : acknowledged;
    }
}
