package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.check.timeline.BinarySearch;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import it.unimi.dsi.fastutil.ints.IntList;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;

/**
 * The records that readers must not skip, for queries of many overlapping ranges. Once a record of a range is
 * forbidden, most others are counted without a visit, so a wide range takes no longer than a narrow one. Ranges include
 * their start and exclude their end.
 */
final class SkippedRecords {
    private final PartitionCheck partition;
    private final Records records;
    private final IntPredicate unconditional;
    private final Consumer<IntConsumer> source;
    private final IntList rows = new IntArrayList(0);

    /** The positions of the rows that count only in some queries. */
    private final IntList conditional = new IntArrayList(0);

    private boolean loaded;

    /**
     * Creates the index. It stays empty while the queried ranges have no records, as is usual.
     *
     * @param source supplies the rows that some query's filter may accept, in offset order
     * @param unconditional selects those that the filter of each call of {@link #strictest} accepts
     */
    SkippedRecords(PartitionCheck partition, Consumer<IntConsumer> source, IntPredicate unconditional) {
        this.partition = partition;
        this.records = partition.records();
        this.source = source;
        this.unconditional = unconditional;
    }

    /** Returns the first matching row in a range, or {@link Records#NONE}. */
    int first(long fromOffset, long toOffset, IntPredicate filter) {
        loadFor(fromOffset, toOffset);
        int end = positionOf(toOffset);
        for (int position = positionOf(fromOffset); position < end; position++) {
            if (filter.test(rows.getInt(position))) {
                return rows.getInt(position);
            }
        }
        return Records.NONE;
    }

    /** Returns the {@link StrictestRuling} on the matching records in a range. */
    Optional<RuledRecord> strictest(long fromOffset, long toOffset, IntPredicate filter, IntFunction<Ruling> rule) {
        loadFor(fromOffset, toOffset);
        StrictestRuling strictest = new StrictestRuling(partition.records(), partition.reportedRecords(), rule);
        int end = positionOf(toOffset);
        int position = positionOf(fromOffset);
        while (position < end) {
            int next = strictest.isFinal() ? Math.min(end, nextConditional(position)) : position;
            if (next > position) {
                strictest.addCounted(next - position, rows.getInt(next - 1));
            } else if (filter.test(rows.getInt(next++))) {
                strictest.add(rows.getInt(position));
            }
            position = next;
        }
        return strictest.result();
    }

    private void loadFor(long fromOffset, long toOffset) {
        if (!loaded && records.hasAnyBetween(fromOffset, toOffset)) {
            loaded = true;
            source.accept(row -> {
                if (!unconditional.test(row) || partition.reportedRecords().missing(row)) {
                    conditional.add(rows.size());
                }
                rows.add(row);
            });
        }
    }

    private int positionOf(long offset) {
        return BinarySearch.countWhile(rows.size(), position -> records.offset(rows.getInt(position)) < offset);
    }

    private int nextConditional(int position) {
        int before = BinarySearch.countWhile(conditional.size(), i -> conditional.getInt(i) < position);
        return before < conditional.size() ? conditional.getInt(before) : rows.size();
    }
}
