package io.sunder.histories.check.index;

import io.sunder.histories.history.read.ValueIds;
import io.sunder.histories.verdict.Findings.RecordValue;
import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Finds out whether the reads of a history have any value in common with its sends. If they have none, the two sides
 * most likely write the same records differently, as in {@code 1} and {@code "1"}, and every record would seem lost.
 */
public final class ValueOverlap {
    private static final int MAX_QUOTED_LENGTH = 80;

    private final ValueIds values;
    private final List<Records> byName;

    ValueOverlap(List<PartitionIndex> partitions, ValueIds values) {
        this.values = values;
        this.byName = partitions.stream()
                .sorted(Comparator.comparing(PartitionIndex::name))
                .map(PartitionIndex::records)
                .toList();
    }

    /** Describes one value of each side, if there are sends and reads but no common value. */
    Optional<String> mismatch() {
        if (first(ValueOverlap::isSentAndRead).isPresent()) {
            return Optional.empty();
        }
        Optional<Long> read = first(Records::wasRead);
        if (read.isEmpty() || isAnyReadElsewhere()) {
            return Optional.empty();
        }
        return first(Records::sent)
                .map(sent -> "the reads have no value in common with the sends: " + quoted(sent) + " was sent, and "
                        + quoted(read.get()) + " was read; both sides must show a value in the same form");
    }

    /** Returns the value that the other passes of a multi-pass check must load to reach the same answer. */
    public Optional<String> witness() {
        return first(ValueOverlap::isSentAndRead).or(() -> first(Records::sent)).map(values::text);
    }

    private static boolean isSentAndRead(Records records, int row) {
        return records.sent(row) && records.wasRead(row);
    }

    private boolean isAnyReadElsewhere() {
        LongOpenHashSet sent = new LongOpenHashSet();
        byName.forEach(records -> values(records, Records::sent).forEach(sent::add));
        return byName.stream()
                .anyMatch(records -> values(records, Records::wasRead).anyMatch(sent::contains));
    }

    private Optional<Long> first(BiPredicate<Records, Integer> filter) {
        return byName.stream()
                .flatMap(records -> values(records, filter).findFirst().stream().boxed())
                .findFirst();
    }

    private static LongStream values(Records records, BiPredicate<Records, Integer> filter) {
        return IntStream.range(0, records.size())
                .filter(row -> filter.test(records, row))
                .mapToLong(records::value);
    }

    private String quoted(long value) {
        String text = new RecordValue(values.text(value), values.isInteger(value)).toString();
        return text.length() > MAX_QUOTED_LENGTH ? text.substring(0, MAX_QUOTED_LENGTH) + "..." : text;
    }
}
