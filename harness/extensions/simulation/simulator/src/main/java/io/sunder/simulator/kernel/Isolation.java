package io.sunder.simulator.kernel;

import io.sunder.simulator.hooks.Fiber;
import io.sunder.simulator.hooks.Hook;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;

/**
 * Keeps code that does not run in every replay from affecting the simulation. A class initializer runs only once in a
 * JVM, and debug logging only if the user asks for it. Such code is not preempted, does not wait for locks, and has
 * random numbers of its own.
 *
 * <p>Rewritten classes call the static methods.
 */
public final class Isolation {
    private static final int NO_REGION = 0;

    /** One generator for logging, and one for each initializer, whose numbers must not depend on what ran before it. */
    private final Deque<SplittableRandom> generators = new ArrayDeque<>(List.of(new SplittableRandom(0)));

    private final List<Lock> skippedLocks = new ArrayList<>();
    private int initializers;
    private int processInitializers;
    private int loggingRegion = NO_REGION;
    private int unpreemptible;

    Isolation() {}

    private static @Nullable Isolation current() {
        return Fiber.running() instanceof SimulatedThread thread ? thread.isolation() : null;
    }

    /** Begins a class initializer, or other work that is done once for all simulations. */
    public static void enterInitializer() {
        Isolation isolation = current();
        if (isolation != null) {
            isolation.initializers++;
            isolation.generators.push(new SplittableRandom(0));
        }
    }

    public static void exitInitializer() {
        Isolation isolation = current();
        if (isolation != null) {
            isolation.initializers--;
            isolation.generators.pop();
        }
    }

    /** Begins the initializer of a class of one process. It cannot wait, but has that process's clock and threads. */
    public static void enterProcessInitializer() {
        Isolation isolation = current();
        if (isolation != null) {
            isolation.processInitializers++;
        }
    }

    public static void exitProcessInitializer() {
        Isolation isolation = current();
        if (isolation != null) {
            isolation.processInitializers--;
        }
    }

    /** Begins code that runs only if logging is enabled. {@code region} is any number except zero. */
    public static void enterLogging(int region) {
        Isolation isolation = current();
        if (isolation != null && isolation.loggingRegion == NO_REGION) {
            isolation.loggingRegion = region;
        }
    }

    /** Ends a region of {@link #enterLogging}. Has no effect unless that is the outermost active region. */
    public static void exitLogging(int region) {
        Isolation isolation = current();
        if (isolation != null && isolation.loggingRegion == region) {
            isolation.loggingRegion = NO_REGION;
        }
    }

    /**
     * Begins the computation of a lazy value, which may be static. It is an ordinary computation, but not preempted.
     */
    public static void enterLazyValue() {
        Isolation isolation = current();
        if (isolation != null) {
            isolation.disablePreemption();
        }
    }

    public static void exitLazyValue() {
        Isolation isolation = current();
        if (isolation != null) {
            isolation.enablePreemption();
        }
    }

    /**
     * Isolated code skips a lock that a suspended thread holds. It reads consistent memory, since nothing else runs.
     */
    @Hook({
        "java/util/concurrent/locks/Lock.lock()V",
        "java/util/concurrent/locks/ReentrantLock.lock()V",
        "java/util/concurrent/locks/ReentrantReadWriteLock$ReadLock.lock()V"
    })
    public static void lock(Lock lock) {
        Isolation isolation = current();
        if (isolation == null || !isolation.isActive()) {
            lock.lock();
        } else if (!lock.tryLock()) {
            isolation.skippedLocks.add(lock);
        }
    }

    @Hook({
        "java/util/concurrent/locks/Lock.unlock()V",
        "java/util/concurrent/locks/ReentrantLock.unlock()V",
        "java/util/concurrent/locks/ReentrantReadWriteLock$ReadLock.unlock()V"
    })
    public static void unlock(Lock lock) {
        Isolation isolation = current();
        if (isolation == null || isolation.skippedLocks.isEmpty() || !isolation.skippedLocks.remove(lock)) {
            lock.unlock();
        }
    }

    /** Returns whether the thread runs a class initializer or logging code. */
    public boolean isActive() {
        return processInitializers > 0 || hasOwnRandomNumbers();
    }

    boolean hasOwnRandomNumbers() {
        return initializers > 0 || loggingRegion != NO_REGION;
    }

    public boolean isInitializing() {
        return initializers > 0;
    }

    boolean isPreemptible() {
        return unpreemptible == 0 && !isActive();
    }

    void disablePreemption() {
        unpreemptible++;
    }

    void enablePreemption() {
        unpreemptible--;
    }

    long nextRandom() {
        return generators.element().nextLong();
    }
}
