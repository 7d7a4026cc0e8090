package io.sunder.harness.report;

import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Keeps the rows of a stream that have the smallest distances, within a budget. Every kept row is at least as near as
 * every omitted one, so the rows around a point of interest have no holes.
 */
final class NearestRows<T> {
    /** The distance of a row that is kept regardless of the budget. The caller bounds the number of such rows. */
    static final long ALWAYS = -1;

    /** A kept row. {@code position} counts all rows that were offered before it. */
    record Kept<T>(T row, long position, long distance, int cost) {}

    private final PriorityQueue<Kept<T>> farthestFirst =
            new PriorityQueue<>(Comparator.<Kept<T>>comparingLong(Kept::distance)
                    .thenComparingLong(Kept::position)
                    .reversed());
    private long budget;
    private long limit = Long.MAX_VALUE;
    private long offered;

    NearestRows(long budget) {
        this.budget = budget;
    }

    void offer(T row, long distance, int cost) {
        long position = offered++;
        if (distance >= limit) {
            return;
        }
        farthestFirst.add(new Kept<>(row, position, distance, cost));
        budget -= cost;
        while (budget < 0 && !farthestFirst.isEmpty() && farthestFirst.element().distance() != ALWAYS) {
            Kept<T> evicted = farthestFirst.remove();
            budget += evicted.cost();
            limit = evicted.distance();
        }
    }

    long offered() {
        return offered;
    }

    /** Returns the kept rows in the order in which they were offered. */
    List<Kept<T>> kept() {
        return farthestFirst.stream()
                .sorted(Comparator.comparingLong(Kept::position))
                .toList();
    }
}
