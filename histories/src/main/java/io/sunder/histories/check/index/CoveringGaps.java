package io.sunder.histories.check.index;

import io.sunder.histories.check.timeline.BinarySearch;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;

/**
 * The gaps that contain the current record of a sweep over the offsets. The sweep visits a record once, however many
 * gaps contain it. The methods return gaps in event order, or {@link Records#NONE}.
 */
public final class CoveringGaps {
    private final Gaps gaps;
    private final NavigableSet<Integer> covering = new TreeSet<>();

    /** The covering gaps whose predecessor has another reader, or precedes a seek to the beginning. */
    private final NavigableSet<Integer> newReaders = new TreeSet<>();

    private final Queue<Integer> upcoming;
    private final Queue<Integer> byEnd;

    private CoveringGaps(Gaps gaps, List<Integer> byStart) {
        this.gaps = gaps;
        this.upcoming = new ArrayDeque<>(byStart);
        this.byEnd = new PriorityQueue<>(Comparator.comparingLong(gaps::to));
    }

    /** Passes each row that lies in one of the selected gaps to an action, in offset order. */
    public static void forEachRow(PartitionIndex index, IntPredicate selected, ObjIntConsumer<CoveringGaps> action) {
        Gaps gaps = index.gaps();
        Records records = index.records();
        List<Integer> byStart = IntStream.range(0, gaps.size())
                .filter(gap -> records.hasAnyBetween(gaps.from(gap) + 1, gaps.to(gap)))
                .filter(selected)
                .boxed()
                .sorted(Comparator.comparingLong(gaps::from))
                .toList();
        CoveringGaps current = new CoveringGaps(gaps, byStart);
        long reached = 0;
        for (int gap : byStart) {
            records.forEachBetween(Math.max(reached, gaps.from(gap) + 1), gaps.to(gap), row -> {
                current.moveTo(records.offset(row));
                action.accept(current, row);
            });
            reached = Math.max(reached, gaps.to(gap));
        }
    }

    private void moveTo(long offset) {
        while (!upcoming.isEmpty() && gaps.from(upcoming.element()) < offset) {
            int gap = upcoming.remove();
            covering.add(gap);
            byEnd.add(gap);
            compareWithPredecessor(gap);
            compareWithPredecessor(after(gap));
        }
        while (gaps.to(byEnd.element()) <= offset) {
            int gap = byEnd.remove();
            covering.remove(gap);
            newReaders.remove(gap);
            compareWithPredecessor(after(gap));
        }
    }

    private void compareWithPredecessor(int gap) {
        Integer before = covering.lower(gap);
        if (before != null
                && (gaps.process(before) != gaps.process(gap) || gaps.seekEvent(before) != gaps.seekEvent(gap))) {
            newReaders.add(gap);
        } else {
            newReaders.remove(gap);
        }
    }

    /** Returns the first gap that was completed after an event. */
    public int firstAfterEvent(long event) {
        return after(BinarySearch.countWhile(gaps.size(), gap -> gaps.completed(gap) <= event) - 1);
    }

    /** Returns the gap that follows another. */
    public int after(int gap) {
        return Objects.requireNonNullElse(covering.higher(gap), Records.NONE);
    }

    /** Returns the first gap after another that has a different process or {@link Gaps#seekEvent}. */
    public int nextOfAnotherReader(int gap) {
        return Objects.requireNonNullElse(newReaders.higher(gap), Records.NONE);
    }
}
