package io.sunder.simulator.kernel;

import io.sunder.simulator.hooks.Fiber;
import io.sunder.simulator.hooks.Hook;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Replaces {@code synchronized}, {@code wait} and {@code notify} in rewritten classes. Only one thread runs, so a
 * monitor can be held only by a thread that was suspended inside it. Those are few, so monitors need no table.
 *
 * <p>Outside a simulation, the monitors of rewritten classes have no effect.
 */
@SuppressWarnings("ReferenceEquality") // a monitor is an identity
public final class Monitors {
    /** The suspended threads that hold a monitor. */
    private final List<SimulatedThread> holders = new ArrayList<>();

    /** The threads in {@code wait}, in the order of their arrival. */
    private final List<SimulatedThread> waiters = new ArrayList<>();

    /** The monitors of one thread. */
    static final class Held {
        private final List<SimulatedThread> contenders = new ArrayList<>();
        /** The entered monitors, innermost last. */
        private @Nullable Object[] stack = new Object[8];

        private int depth;
        /** The monitor that is on the stack, but released by {@code wait}. */
        private @Nullable Object released;

        private @Nullable Object wanted;
        private boolean notified;
        private boolean listed;

        private void push(Object monitor) {
            if (depth == stack.length) {
                stack = Arrays.copyOf(stack, 2 * depth);
            }
            stack[depth++] = monitor;
        }

        void pop() {
            stack[--depth] = null;
        }

        private boolean holds(@Nullable Object monitor) {
            for (int i = 0; i < depth; i++) {
                if (stack[i] == monitor) {
                    return monitor != released;
                }
            }
            return false;
        }

        private boolean holdsAny() {
            for (int i = 0; i < depth; i++) {
                if (stack[i] != released) {
                    return true;
                }
            }
            return false;
        }
    }

    Monitors() {}

    void resuming(SimulatedThread thread) {
        if (thread.monitors().listed) {
            holders.remove(thread);
            thread.monitors().listed = false;
        }
    }

    void suspended(SimulatedThread thread) {
        Held held = thread.monitors();
        held.listed = held.holdsAny();
        if (held.listed) {
            holders.add(thread);
        }
        wakeContenders(held);
    }

    /** Releases the monitors of a thread whose process has exited. Another process may want a static one. */
    void forget(SimulatedThread thread) {
        resuming(thread);
        waiters.remove(thread);
        wakeContenders(thread.monitors());
    }

    private static void wakeContenders(Held held) {
        if (held.contenders.isEmpty()) {
            return;
        }
        for (Iterator<SimulatedThread> each = held.contenders.iterator(); each.hasNext(); ) {
            SimulatedThread contender = each.next();
            if (!held.listed || !held.holds(contender.monitors().wanted)) {
                each.remove();
                contender.wake();
            }
        }
    }

    private @Nullable SimulatedThread holder(@Nullable Object monitor) {
        for (int i = 0; i < holders.size(); i++) {
            if (holders.get(i).monitors().holds(monitor)) {
                return holders.get(i);
            }
        }
        return null;
    }

    /** Returns the thread that holds the monitor which another thread waits to enter. */
    Optional<SimulatedThread> blockerOf(SimulatedThread thread) {
        Object wanted = thread.monitors().wanted;
        return wanted == null ? Optional.empty() : Optional.ofNullable(holder(wanted));
    }

    private void awaitFree(SimulatedThread self, Object monitor) {
        for (SimulatedThread holder = holder(monitor); holder != null; holder = holder(monitor)) {
            self.monitors().wanted = monitor;
            holder.monitors().contenders.add(self);
            self.block(Fiber.NO_TIMEOUT);
            holder.monitors().contenders.remove(self);
            self.monitors().wanted = null;
        }
    }

    void acquire(SimulatedThread self, Object monitor) {
        if (!holders.isEmpty() && !self.isolation().isActive()) {
            awaitFree(self, monitor);
        }
        self.monitors().push(monitor);
    }

    private static Monitors of(SimulatedThread thread) {
        return thread.process().simulation().monitors();
    }

    /** Replaces the instruction {@code monitorenter}. */
    public static void enter(Object monitor) {
        if (Fiber.running() instanceof SimulatedThread self) {
            of(self).acquire(self, Objects.requireNonNull(monitor));
        }
    }

    /** Replaces the instruction {@code monitorexit}. Compilers exit monitors in the reverse order of entry. */
    public static void exit() {
        if (Fiber.running() instanceof SimulatedThread self) {
            self.monitors().pop();
        }
    }

    @Hook("java/lang/Thread.holdsLock(Ljava/lang/Object;)Z")
    public static boolean holdsLock(Object monitor) {
        return Fiber.running() instanceof SimulatedThread self
                && self.monitors().holds(monitor);
    }

    @Hook("java/lang/Object.wait()V")
    public static void await(Object monitor) throws InterruptedException {
        awaitNanos(monitor, Fiber.NO_TIMEOUT);
    }

    @Hook("java/lang/Object.wait(J)V")
    public static void await(Object monitor, long millis) throws InterruptedException {
        await(monitor, millis, 0);
    }

    @Hook("java/lang/Object.wait(JI)V")
    public static void await(Object monitor, long millis, int nanos) throws InterruptedException {
        if (millis < 0 || nanos < 0) {
            throw new IllegalArgumentException("timeout value is negative");
        }
        long roundedMillis = nanos > 0 && millis < Long.MAX_VALUE ? millis + 1 : millis;
        awaitNanos(monitor, roundedMillis == 0 ? Fiber.NO_TIMEOUT : TimeUnit.MILLISECONDS.toNanos(roundedMillis));
    }

    @Hook("java/util/concurrent/TimeUnit.timedWait(Ljava/lang/Object;J)V")
    public static void timedWait(TimeUnit unit, Object monitor, long timeout) throws InterruptedException {
        if (timeout > 0) {
            awaitNanos(monitor, unit.toNanos(timeout));
        }
    }

    private static void awaitNanos(Object monitor, long timeoutNanos) throws InterruptedException {
        SimulatedThread self = requireHeld(monitor);
        Monitors all = of(self);
        Held held = self.monitors();
        held.released = monitor;
        held.notified = false;
        all.waiters.add(self);
        self.await(() -> held.notified, timeoutNanos);
        all.waiters.remove(self);
        all.awaitFree(self, monitor);
        held.released = null;
        if (!held.notified && Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    @Hook("java/lang/Object.notify()V")
    public static void signal(Object monitor) {
        signal(monitor, 1);
    }

    @Hook("java/lang/Object.notifyAll()V")
    public static void signalAll(Object monitor) {
        signal(monitor, Integer.MAX_VALUE);
    }

    private static void signal(Object monitor, int maxThreads) {
        int signalled = 0;
        for (SimulatedThread waiter : of(requireHeld(monitor)).waiters) {
            Held held = waiter.monitors();
            if (held.released == monitor && !held.notified && signalled++ < maxThreads) {
                held.notified = true;
                waiter.wake();
            }
        }
    }

    private static SimulatedThread requireHeld(Object monitor) {
        if (!holdsLock(monitor)) {
            throw new IllegalMonitorStateException("current thread is not owner");
        }
        return SimulatedThread.current();
    }
}
