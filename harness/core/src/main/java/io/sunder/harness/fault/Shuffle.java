package io.sunder.harness.fault;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;

/** Shuffles with the random numbers of a run. */
public final class Shuffle {
    private Shuffle() {}

    /** Returns a shuffled copy. */
    public static <T> List<T> of(List<T> items, RandomGenerator random) {
        List<T> order = new ArrayList<>(items);
        Collections.shuffle(order, random);
        return order;
    }
}
