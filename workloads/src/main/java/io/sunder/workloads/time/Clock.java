package io.sunder.workloads.time;

import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/** The source of time and randomness for workloads and runs. */
public interface Clock {

    /** Returns monotonic time in nanoseconds from an arbitrary origin. */
    long nanoTime();

    /** Returns the time of day in milliseconds since the epoch, for the timestamps of records. */
    default long epochMillis() {
        return System.currentTimeMillis();
    }

    /** Sleeps for {@code nanos} nanoseconds, or not at all if that is zero or less. */
    void sleep(long nanos) throws InterruptedException;

    /** Returns a generator determined by its arguments. Different arguments give unrelated sequences. */
    RandomGenerator random(long seed, int stream);

    /** Returns a number from 0 to {@code bound - 1} that seems random, but depends only on the value. */
    static int hash(long value, int bound) {
        return new SplittableRandom(value).nextInt(bound);
    }

    /** Returns the system clock. */
    static Clock system() {
        return new Clock() {
            @Override
            public long nanoTime() {
                return System.nanoTime();
            }

            @Override
            public void sleep(long nanos) throws InterruptedException {
                TimeUnit.NANOSECONDS.sleep(nanos);
            }

            @Override
            public RandomGenerator random(long seed, int stream) {
                // nextLong() is a bijective hash of the generator's seed. Hashing before and after adding the stream
                // keeps neighbouring seeds and streams from yielding equal or shifted sequences.
                long hashedSeed = new SplittableRandom(seed).nextLong();
                return new SplittableRandom(new SplittableRandom(hashedSeed + stream).nextLong());
            }
        };
    }
}
