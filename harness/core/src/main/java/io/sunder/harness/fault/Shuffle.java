package io.sunder.harness.fault;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;

/** Shuffles with the random numbers of a run, which {@link Collections#shuffle} accepts only from Java 21 on. */
public final class Shuffle {
    private Shuffle() {}

    /** Returns a shuffled copy. */
    public static <T> List<T> of(List<T> items, RandomGenerator random) {
        List<T> order = new ArrayList<>(items);
        for (int i = order.size() - 1; i > 0; i--) {
            Collections.swap(order, i, random.nextInt(i + 1));
        }
        return order;
    }
}
