package io.sunder.simulator.kernel;

import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * Derives independent random streams from one seed. A stream depends only on its name, so a change in one part of a
 * simulation does not change the numbers that the other parts draw.
 */
public final class RandomStreams {
    private final long seed;
    private final Map<String, Integer> uses = new HashMap<>();

    RandomStreams(long seed) {
        this.seed = seed;
    }

    /** Returns a new stream. Each call with the same name returns another one. */
    public SplittableRandom next(String name) {
        return new SplittableRandom(nextSeed(name));
    }

    /** Returns a new family of streams, such as those of one process. */
    RandomStreams nextFamily(String name) {
        return new RandomStreams(nextSeed(name));
    }

    private long nextSeed(String name) {
        return mix(mix(mix(seed) + name.hashCode()) + uses.merge(name, 1, Integer::sum));
    }

    /** Returns a number between two positive bounds, with each order of magnitude equally likely. */
    public static long logUniform(RandomGenerator random, long min, long max) {
        return (long) (min * StrictMath.pow((double) max / min, random.nextDouble()));
    }

    /** The finalizer of SplitMix64 (Steele, Lea and Flood, 2014). */
    static long mix(long value) {
        long mixed = value + 0x9E3779B97F4A7C15L;
        mixed = (mixed ^ (mixed >>> 30)) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
        return mixed ^ (mixed >>> 31);
    }
}
