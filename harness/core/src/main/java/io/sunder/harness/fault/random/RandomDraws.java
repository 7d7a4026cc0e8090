package io.sunder.harness.fault.random;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.random.RandomGenerator;

/** Random choices from one generator. Not thread-safe. */
public class RandomDraws {
    private final RandomGenerator random;

    public RandomDraws(RandomGenerator random) {
        this.random = random;
    }

    /** Returns the underlying generator. */
    public RandomGenerator generator() {
        return random;
    }

    /** Returns true with the given probability, from 0 to 1. */
    public boolean happens(double probability) {
        return random.nextDouble() < probability;
    }

    /** Returns a duration in {@code [low, high)}, uniformly distributed in milliseconds. */
    Duration between(Duration low, Duration high) {
        long width = Math.max(0, high.toMillis() - low.toMillis());
        return low.plusMillis((long) (random.nextDouble() * (double) width));
    }

    /** Returns a duration in {@code [low, high)}, log-uniformly distributed: many are short, and some are long. */
    public Duration logUniform(Duration low, Duration high) {
        double ratio = (double) high.toMillis() / (double) low.toMillis();
        return Duration.ofMillis((long) ((double) low.toMillis() * Math.pow(ratio, random.nextDouble())));
    }

    /** Returns one of the options, uniformly. An option that is listed twice is twice as likely. */
    @SafeVarargs
    public final <T> T oneOf(T... options) {
        return options[random.nextInt(options.length)];
    }

    /** Returns an element of a non-empty list, uniformly. */
    public <T> T elementOf(List<T> options) {
        return options.get(random.nextInt(options.size()));
    }

    /** Returns an element of a non-empty list, with a probability proportional to its weight. */
    public <T> T weighted(List<T> options, ToDoubleFunction<T> weight) {
        return options.get(index(options.stream().mapToDouble(weight).toArray()));
    }

    /** Returns an index into {@code weights}, with a probability proportional to the weight at that index. */
    int index(double... weights) {
        double remaining = random.nextDouble() * Arrays.stream(weights).sum();
        int index = 0;
        while (index < weights.length - 1 && remaining >= weights[index]) {
            remaining -= weights[index++];
        }
        return index;
    }
}
