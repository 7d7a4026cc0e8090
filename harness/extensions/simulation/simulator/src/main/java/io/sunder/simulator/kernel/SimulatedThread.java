package io.sunder.simulator.kernel;

import io.sunder.simulator.hooks.Fiber;
import io.sunder.simulator.hooks.MountedFiles;
import java.net.InetAddress;
import java.nio.channels.Channel;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A thread of a simulated process. It runs until it waits or is preempted. Every way of waiting comes down to {@link
 * #block} and {@link #wake}.
 */
public final class SimulatedThread extends Fiber {
    private static final long FIRST_ID = 1_000_000;
    private static final long START_EPOCH_NANOS = TimeUnit.SECONDS.toNanos(Simulation.START.getEpochSecond());
    private static final long UPTIME_AT_START_NANOS = TimeUnit.SECONDS.toNanos(1_000);
    /** A longer timeout counts as none, so that deadlines cannot overflow. */
    private static final long MAX_TIMEOUT_NANOS = TimeUnit.DAYS.toNanos(10_000);
    /** The spread of the delay of a wake-up decides the order of threads that are woken together. */
    private static final int MAX_WAKE_UP_MICROS = 50;

    private static final Pattern DIGITS = Pattern.compile("\\d+");

    private final SimulatedProcess process;
    private final Simulation simulation;
    private final int number;
    private final EventQueue.Entry nextStep = new EventQueue.Entry(this::step);
    private final Monitors.Held monitors = new Monitors.Held();
    private final Isolation isolation = new Isolation();
    private final BusyLoop busyLoop = new BusyLoop();
    private final List<SimulatedThread> joiners = new ArrayList<>();
    private final SplittableRandom scheduling;
    private final SplittableRandom random;
    private Thread.State state = Thread.State.RUNNABLE;
    private boolean wakeable;
    private boolean permit;
    private boolean parked;
    private boolean stalled;
    /** Whether a step was due while the process was paused or the thread was stalled. */
    private boolean deferred;

    SimulatedThread(SimulatedProcess process, Thread thread) {
        super(thread);
        this.process = process;
        this.simulation = process.simulation();
        this.number = simulation.nextThreadNumber();
        // The numbers in a thread's name may come from a counter that all simulations of the JVM share.
        this.scheduling =
                process.streams().next(DIGITS.matcher(thread.getName()).replaceAll(""));
        this.random = scheduling.split();
    }

    /** Returns the calling thread, or throws {@link IllegalStateException} outside a simulation. */
    public static SimulatedThread current() {
        if (Fiber.running() instanceof SimulatedThread thread) {
            return thread;
        }
        throw new IllegalStateException(Thread.currentThread().getName() + " is not a thread of a simulation");
    }

    public SimulatedProcess process() {
        return process;
    }

    public Isolation isolation() {
        return isolation;
    }

    Monitors.Held monitors() {
        return monitors;
    }

    void start() {
        attach(this::body);
        simulation.trace().started(number, toString());
        simulation.events().schedule(nextStep, wakeUpDelayNanos());
    }

    @SuppressWarnings("DoNotCall") // this is the thread, on which the JVM would make the same call
    private void body() {
        try {
            thread().run();
        } catch (Throwable e) { // Scala throws checked exceptions without declaring them
            process.uncaught(thread(), e);
        } finally {
            state = Thread.State.TERMINATED;
        }
    }

    private void step() {
        if (process.isPaused() || stalled) {
            deferred = true;
            return;
        }
        simulation.trace().ran(simulation.nowNanos(), number);
        simulation.monitors().resuming(this);
        state = Thread.State.RUNNABLE;
        wakeable = false;
        try {
            resume();
        } catch (Exception | Error e) {
            simulation.fail(this + " could not be run: " + e, e);
        }
        if (!process.isAlive()) {
            return;
        }
        simulation.monitors().suspended(this);
        if (state == Thread.State.TERMINATED) {
            discard();
            joiners.forEach(SimulatedThread::wake);
            process.ended(this);
        } else if (state == Thread.State.WAITING) {
            Deadlock.of(this).ifPresent(cycle -> simulation.fail(cycle, null));
        }
    }

    /** Ends this thread without running it again. */
    void abandon() {
        state = Thread.State.TERMINATED;
        wakeable = false;
        simulation.events().cancel(nextStep);
        simulation.monitors().forget(this);
        discard();
    }

    /** Keeps this thread from running again until {@link #unstall}. It keeps its locks. */
    public void stall() {
        stalled = true;
    }

    public void unstall() {
        stalled = false;
        runIfDeferred();
    }

    /** Returns whether this thread has work to do, but is stalled or belongs to a paused process. */
    public boolean isDeferred() {
        return deferred;
    }

    /** Returns whether this thread waits without a timeout, and has not been woken. */
    boolean isWaitingIndefinitely() {
        return state == Thread.State.WAITING && wakeable;
    }

    void runIfDeferred() {
        if (deferred) {
            deferred = false;
            simulation.events().schedule(nextStep, wakeUpDelayNanos());
        }
    }

    private long wakeUpDelayNanos() {
        return TimeUnit.MICROSECONDS.toNanos(1 + scheduling.nextInt(MAX_WAKE_UP_MICROS));
    }

    /** Suspends this thread, which must be the current one, until {@link #wake} or the timeout. */
    void block(long timeoutNanos) {
        busyLoop.reset();
        wakeable = true;
        suspendFor(timeoutNanos);
    }

    /** Suspends this thread, which must be the current one. Neither {@link #wake} nor an interrupt ends the delay. */
    public void delay(long nanos) {
        suspendFor(Math.max(0, nanos));
    }

    /** Like {@link #delay}, but has no effect below native code, where a thread cannot be suspended. */
    void delayIfPossible(long nanos) {
        try {
            suspendUnlessPinned(nanos);
        } catch (IllegalStateException pinned) {
            simulation.events().cancel(nextStep);
            state = Thread.State.RUNNABLE;
        }
    }

    private void suspendUnlessPinned(long timeoutNanos) {
        boolean timed = timeoutNanos >= 0 && timeoutNanos < MAX_TIMEOUT_NANOS;
        state = timed ? Thread.State.TIMED_WAITING : Thread.State.WAITING;
        if (timed) {
            simulation.events().schedule(nextStep, timeoutNanos + wakeUpDelayNanos());
        }
        suspend();
    }

    private void suspendFor(long timeoutNanos) {
        try {
            suspendUnlessPinned(timeoutNanos);
        } catch (IllegalStateException e) {
            simulation.fail(this + " waits " + whereIsPinned(e.getStackTrace()), e);
            throw e;
        }
    }

    private static String whereIsPinned(StackTraceElement[] stack) {
        return Stream.of(stack)
                .filter(frame -> frame.getMethodName().equals("<clinit>"))
                .map(frame -> "in the class initializer of " + frame.getClassName())
                .findFirst()
                .orElseGet(() -> "below native code"
                        + Stream.of(stack)
                                .filter(frame -> frame.getModuleName() == null
                                        && !frame.getClassName().startsWith("io.sunder.simulator."))
                                .findFirst()
                                .map(frame -> ", at " + frame)
                                .orElse(""));
    }

    void blockForever() {
        suspend();
    }

    @Override
    public void wake() {
        if (wakeable && !deferred && simulation.allowsWaking(this)) {
            wakeable = false;
            simulation.events().schedule(nextStep, wakeUpDelayNanos());
        }
    }

    /**
     * Blocks this thread, which must be the current one, until a condition holds, the timeout expires or the thread is
     * interrupted. The code that changes the condition must call {@link #wake}.
     */
    public void await(BooleanSupplier condition, long timeoutNanos) {
        boolean timed = timeoutNanos >= 0 && timeoutNanos < MAX_TIMEOUT_NANOS;
        long deadlineNanos = simulation.nowNanos() + (timed ? timeoutNanos : 0);
        while (!condition.getAsBoolean()
                && !thread().isInterrupted()
                && (!timed || simulation.nowNanos() < deadlineNanos)) {
            block(timed ? deadlineNanos - simulation.nowNanos() : NO_TIMEOUT);
        }
    }

    /** Reports work that did not wait, and delays this thread if it seems to be in a busy loop. */
    public void spin(BusyLoop.Work work) {
        if (!isolation.isActive() && busyLoop.add(work)) {
            delay(busyLoop.nextDelayNanos());
        }
    }

    @Override
    public long id() {
        return FIRST_ID + number;
    }

    @Override
    public Thread.State state() {
        return state;
    }

    @Override
    public long nanoTime() {
        return UPTIME_AT_START_NANOS + elapsedNanos();
    }

    @Override
    public long epochNanos() {
        return START_EPOCH_NANOS + elapsedNanos() + (isolation.isInitializing() ? 0 : process.clockOffsetNanos());
    }

    private long elapsedNanos() {
        spin(BusyLoop.Work.CLOCK_READ);
        return isolation.isInitializing() ? 0 : simulation.nowNanos();
    }

    @Override
    public long nextRandom() {
        return isolation.hasOwnRandomNumbers() ? isolation.nextRandom() : random.nextLong();
    }

    /** A thread that a class initializer starts would exist only in the JVM's first simulation, so it never runs. */
    @Override
    public void spawn(Thread child) {
        if (!isolation.isInitializing()) {
            process.spawn(child);
        }
    }

    @Override
    public void park(long timeoutNanos) {
        if (permit || thread().isInterrupted()) {
            spin(BusyLoop.Work.POLL);
        } else {
            parked = true;
            block(timeoutNanos);
            parked = false;
        }
        permit = false;
    }

    @Override
    public void unpark() {
        permit = true;
        if (parked) {
            wake();
        }
    }

    @Override
    public void sleep(long nanos) throws InterruptedException {
        await(() -> false, Math.max(1, nanos));
        if (Thread.interrupted()) {
            throw new InterruptedException("sleep interrupted");
        }
    }

    @Override
    public void join(Fiber other, long timeoutNanos) throws InterruptedException {
        List<SimulatedThread> waiting = ((SimulatedThread) other).joiners;
        waiting.add(this);
        await(() -> other.state() == Thread.State.TERMINATED, timeoutNanos);
        waiting.remove(this);
        if (other.state() != Thread.State.TERMINATED && Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    void joinUninterruptibly(Thread other) {
        while (other.isAlive()) {
            ((SimulatedThread) Objects.requireNonNull(Fiber.of(other))).joiners.add(this);
            block(NO_TIMEOUT);
        }
    }

    @Override
    public void yieldToOthers() {
        if (!isolation.isActive()) {
            delay(0);
            spin(BusyLoop.Work.POLL);
        }
    }

    /** The real monitor follows, and no other thread could wait for it. So preemption is off until it is released. */
    @Override
    public void enterJdkMonitor(Object monitor) {
        simulation.monitors().acquire(this, monitor);
        isolation.disablePreemption();
    }

    @Override
    public void exitJdkMonitor() {
        isolation.enablePreemption();
        monitors.pop();
    }

    @Override
    public @Nullable InetAddress resolve(String host) {
        return process.spec().hosts().get(host);
    }

    @Override
    public ForkJoinPool commonPool() {
        return process.local(ForkJoinPool.class, ForkJoinPool.class, ForkJoinPool::new);
    }

    @Override
    public @Nullable MountedFiles mountedFiles() {
        return process.mountedFiles();
    }

    @Override
    public void closeOnExit(Channel channel) {
        if (!isolation.isInitializing()) {
            process.closeOnExit(channel);
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other;
    }

    /** Identity hash codes are all equal in the simulator's JVM. */
    @Override
    public int hashCode() {
        return number;
    }

    /** Returns the names of the process and the thread, such as {@code broker-1/main}. */
    @Override
    public String toString() {
        return process.spec().name() + "/" + thread().getName();
    }
}
