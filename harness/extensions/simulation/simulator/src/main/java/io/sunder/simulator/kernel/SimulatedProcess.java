package io.sunder.simulator.kernel;

import io.sunder.simulator.hooks.Fiber;
import io.sunder.simulator.hooks.MountedFiles;
import java.io.IOException;
import java.nio.channels.Channel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What an operating system's process owns: threads, a clock, open files and sockets. Classes are shared with other
 * processes and simulations; see {@link StaticFields} and {@link #local}.
 */
public final class SimulatedProcess {
    /** Bounds the search in a chain of causes, which may be circular. */
    private static final int MAX_CAUSES = 32;

    private static final int KILLED = 137;
    private static final int TERMINATED = 143;
    private static final int MIN_CHANNELS_TO_SWEEP = 256;

    private final Simulation simulation;
    private final ProcessSpec spec;
    private final RandomStreams streams;
    private final Preemption preemption;
    private final Set<SimulatedThread> threads = new LinkedHashSet<>();
    private final List<Thread> shutdownHooks = new ArrayList<>();
    private final List<Channel> channels = new ArrayList<>();
    private final Map<Object, Object> locals = new HashMap<>();
    private int channelsToSweep = MIN_CHANNELS_TO_SWEEP;
    private @Nullable MountedFiles mountedFiles;
    private SocketObserver socketObserver = SocketObserver.NONE;
    private Thread.@Nullable UncaughtExceptionHandler defaultHandler;
    private long clockOffsetNanos;
    private boolean paused;
    private boolean shuttingDown;
    private int statusAfterLastThread;
    private OptionalInt exitStatus = OptionalInt.empty();

    SimulatedProcess(Simulation simulation, ProcessSpec spec, RandomStreams streams) {
        this.simulation = simulation;
        this.spec = spec;
        this.streams = streams;
        this.preemption = new Preemption(streams.next("preemption"));
    }

    /** Returns the process of the calling thread, or throws {@link IllegalStateException} outside a simulation. */
    public static SimulatedProcess current() {
        return SimulatedThread.current().process();
    }

    public Simulation simulation() {
        return simulation;
    }

    public ProcessSpec spec() {
        return spec;
    }

    /** Returns the random streams of this process. They depend on its name and on how often that name has started. */
    public RandomStreams streams() {
        return streams;
    }

    public Preemption preemption() {
        return preemption;
    }

    /** Returns the live threads, in the order of their start. */
    public List<SimulatedThread> threads() {
        return List.copyOf(threads);
    }

    /** Returns the open files and sockets. */
    public List<Channel> channels() {
        return channels.stream().filter(Channel::isOpen).toList();
    }

    public boolean isAlive() {
        return exitStatus.isEmpty();
    }

    public boolean isPaused() {
        return paused;
    }

    /**
     * Returns the exit status, which is 128 plus the signal number after a signal; empty while the process is alive.
     */
    public OptionalInt exitStatus() {
        return exitStatus;
    }

    /** Sets how far the wall clock of this process is ahead. The monotonic clock is not affected. */
    public void setClockOffset(Duration offset) {
        clockOffsetNanos = offset.toNanos();
    }

    /** Returns the wall clock of this process. Unlike {@link System#currentTimeMillis}, it never delays the caller. */
    public long epochMillis() {
        return Simulation.START.toEpochMilli() + Math.floorDiv(simulation.nowNanos() + clockOffsetNanos, 1_000_000L);
    }

    public void observeSockets(SocketObserver observer) {
        socketObserver = observer;
    }

    public SocketObserver socketObserver() {
        return socketObserver;
    }

    /** Reports the files that this process opens from now on to a disk. */
    public void mount(MountedFiles files) {
        mountedFiles = files;
    }

    @Nullable
    MountedFiles mountedFiles() {
        return mountedFiles;
    }

    long clockOffsetNanos() {
        return clockOffsetNanos;
    }

    /** Returns this process's value for a key, in place of a static field, and creates it on first use. */
    public <T> T local(Object key, Class<T> type, Supplier<? extends T> factory) {
        Object value = locals.get(key);
        if (value == null) {
            value = factory.get();
            locals.put(key, value);
        }
        return type.cast(value);
    }

    /** Closes a channel when this process exits. */
    public void closeOnExit(Channel channel) {
        if (channels.size() >= channelsToSweep) {
            channels.removeIf(owned -> !owned.isOpen());
            channelsToSweep = MIN_CHANNELS_TO_SWEEP + 2 * channels.size();
        }
        channels.add(channel);
    }

    /** Stops all threads, like SIGSTOP. */
    public void pause() {
        paused = true;
    }

    /** Continues all threads, like SIGCONT. */
    public void resume() {
        paused = false;
        threads.forEach(SimulatedThread::runIfDeferred);
    }

    /** Runs the shutdown hooks and exits, like SIGTERM. Returns at once. */
    public void terminate() {
        spawn("SIGTERM handler", () -> exit(TERMINATED));
    }

    /** Ends the process like SIGKILL: no thread runs again, not even its finally blocks. */
    public void kill() {
        halt(KILLED);
    }

    /** Implements {@link Runtime#exit} for a thread of this process. Does not return. */
    public void exit(int status) {
        SimulatedThread self = SimulatedThread.current();
        if (shuttingDown) {
            self.blockForever();
        }
        shuttingDown = true;
        List<Thread> hooks = List.copyOf(shutdownHooks);
        hooks.forEach(Thread::start);
        for (Thread hook : hooks) {
            self.joinUninterruptibly(hook);
        }
        halt(status);
    }

    /** Implements {@link Runtime#halt}. Does not return if the caller is a thread of this process. */
    public void halt(int status) {
        if (!isAlive()) {
            return;
        }
        exitStatus = OptionalInt.of(status);
        threads.forEach(SimulatedThread::abandon);
        threads.clear();
        closeChannels();
        locals.clear();
        shutdownHooks.clear();
        spec.output().close();
        simulation.exited(this);
        if (Fiber.running() instanceof SimulatedThread self && self.process().equals(this)) {
            self.blockForever();
        }
    }

    private void closeChannels() {
        for (Channel channel : List.copyOf(channels)) {
            try {
                channel.close();
            } catch (IOException e) {
                simulation.fail("a file of " + spec.name() + " cannot be closed: " + e.getMessage(), e);
            }
        }
        channels.clear();
    }

    /** Returns the hooks of {@link Runtime#addShutdownHook}, or throws as that method does during a shutdown. */
    public List<Thread> shutdownHooks() {
        if (shuttingDown) {
            throw new IllegalStateException("Shutdown in progress");
        }
        return shutdownHooks;
    }

    void startMain(Simulation.Program main) {
        spawn("main", () -> {
            try {
                main.run();
            } catch (Throwable e) {
                statusAfterLastThread = 1;
                uncaught(Thread.currentThread(), e);
            }
        });
    }

    private void spawn(String name, Runnable body) {
        Thread thread = new Thread(null, body, name, 0, false);
        thread.setDaemon(false);
        thread.setContextClassLoader(spec.classLoader());
        spawn(thread);
    }

    void spawn(Thread thread) {
        if (isAlive()) {
            SimulatedThread started = new SimulatedThread(this, thread);
            threads.add(started);
            started.start();
        }
    }

    /** Implements {@link Thread#setDefaultUncaughtExceptionHandler}. */
    public void setDefaultHandler(Thread.@Nullable UncaughtExceptionHandler handler) {
        defaultHandler = handler;
    }

    /** Handles an exception that has ended a thread. */
    void uncaught(Thread thread, Throwable exception) {
        if (failIfCausedBySimulator(exception)) {
            return;
        }
        Thread.UncaughtExceptionHandler own = thread.getUncaughtExceptionHandler();
        (own instanceof ThreadGroup && defaultHandler != null ? defaultHandler : own)
                .uncaughtException(thread, exception);
        if (spec.haltsOnUncaughtException() && !shuttingDown) {
            halt(1);
        }
    }

    /**
     * Fails the simulation if an exception has a cause that comes from the rewritten classes or the shared JVM. It
     * would otherwise be taken for a failure of the program.
     *
     * @return whether it has such a cause
     */
    public boolean failIfCausedBySimulator(Throwable exception) {
        Optional<Throwable> error = Stream.iterate(exception, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .filter(cause -> cause instanceof LinkageError || cause instanceof VirtualMachineError)
                .findFirst();
        error.ifPresent(cause -> simulation.fail(spec.name() + " cannot run in the simulator: " + cause, exception));
        return error.isPresent();
    }

    void ended(SimulatedThread thread) {
        threads.remove(thread);
        if (!thread.thread().isDaemon()
                && !shuttingDown
                && threads.stream().allMatch(other -> other.thread().isDaemon())) {
            spawn("DestroyJavaVM", () -> exit(statusAfterLastThread));
        }
    }
}
