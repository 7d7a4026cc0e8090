package io.sunder.simulator.hooks;

import java.net.InetAddress;
import java.nio.channels.Channel;
import java.util.Objects;
import java.util.concurrent.ForkJoinPool;
import org.jspecify.annotations.Nullable;

/**
 * Runs an ordinary {@link Thread}, of any subclass, as a coroutine. The operating system never starts that thread, but
 * {@link Thread#currentThread} returns it while the coroutine runs. The abstract methods replace what the operating
 * system would do for the thread.
 */
public abstract class Fiber {
    /** The timeout of a wait that has none. */
    public static final long NO_TIMEOUT = -1;

    private final Thread thread;
    private final Object scope = JdkInternals.newScope("simulation");
    private @Nullable Object continuation;

    protected Fiber(Thread thread) {
        this.thread = thread;
    }

    /** Returns the fiber of the current thread, or null outside a simulation. */
    public static @Nullable Fiber running() {
        return JdkInternals.fiber(Thread.currentThread());
    }

    /** Returns the fiber of a thread, or null if no simulation has started that thread. */
    public static @Nullable Fiber of(Thread thread) {
        return JdkInternals.fiber(thread);
    }

    public final Thread thread() {
        return thread;
    }

    /** Makes this fiber represent its thread. The first call of {@link #resume} runs {@code body}. */
    protected final void attach(Runnable body) {
        continuation = JdkInternals.newContinuation(scope, body);
        JdkInternals.setFiber(thread, this);
    }

    /** Discards the stack, so that a thread that is still referenced does not keep its process in memory. */
    protected final void discard() {
        continuation = null;
    }

    /** Runs this fiber until it suspends itself or ends. */
    @SwitchesThread
    protected final void resume() {
        Thread carrier = JdkInternals.carrier();
        // The JVM reports a debugger's events for the current thread, and the debugger exits unless that thread is
        // alive.
        JdkInternals.setNativeThread(thread, JdkInternals.nativeThread(carrier));
        JdkInternals.setCurrentThread(carrier, thread);
        try {
            JdkInternals.runContinuation(Objects.requireNonNull(continuation));
        } finally {
            JdkInternals.setCurrentThread(carrier, carrier);
            JdkInternals.setNativeThread(thread, 0);
        }
    }

    /**
     * Returns from {@link #resume}.
     *
     * @throws IllegalStateException if the stack has a native frame, as it does in a class initializer
     */
    protected final void suspend() {
        JdkInternals.yieldContinuation(scope);
    }

    /** Returns the stack of this fiber, which must be the current one or suspended. */
    public final StackTraceElement[] stackTrace() {
        if (Thread.currentThread().equals(thread)) {
            return new Throwable().getStackTrace();
        }
        return continuation == null ? new StackTraceElement[0] : JdkInternals.stackTrace(continuation);
    }

    /** Returns an id that depends only on the simulation. */
    public abstract long id();

    public abstract Thread.State state();

    /** Returns the monotonic clock of {@link System#nanoTime}. */
    public abstract long nanoTime();

    /** Returns the wall clock, in nanoseconds since the epoch. */
    public abstract long epochNanos();

    public abstract long nextRandom();

    /** Starts a thread in the same process. */
    public abstract void spawn(Thread child);

    /** Waits for {@link #unpark}, an interrupt or the timeout, which may be {@link #NO_TIMEOUT}. */
    public abstract void park(long timeoutNanos);

    public abstract void unpark();

    public abstract void sleep(long nanos) throws InterruptedException;

    /** Waits for another fiber to end. The timeout may be {@link #NO_TIMEOUT}. */
    public abstract void join(Fiber other, long timeoutNanos) throws InterruptedException;

    /** Ends the current wait, so that the fiber checks its condition and its interrupt status again. */
    public abstract void wake();

    /** Lets other fibers run. */
    public abstract void yieldToOthers();

    /** Called before a class of the JDK enters a monitor in which it may call other code. */
    public abstract void enterJdkMonitor(Object monitor);

    public abstract void exitJdkMonitor();

    /** Returns the address of a name in the hosts table of the process, or null. */
    public abstract @Nullable InetAddress resolve(String host);

    /** Returns the pool that replaces the JVM's common pool in this process. */
    public abstract ForkJoinPool commonPool();

    /** Closes a channel when the process ends. */
    public abstract void closeOnExit(Channel channel);

    /** Returns the observer of the files of the process, or null. */
    public abstract @Nullable MountedFiles mountedFiles();
}
