package io.sunder.simulator.kernel;

import io.sunder.simulator.hooks.Fiber;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A set of processes that run on the thread that calls {@link #run}, in virtual time. Computation takes no virtual
 * time, and waiting takes no real time. The same seed and the same programs give the same {@link StepTrace}.
 *
 * <p>A JVM runs one simulation at a time, and must have been started with the options of {@code SimulatorJvm}.
 */
public final class Simulation {
    /** The wall-clock time at which every simulation starts. */
    public static final Instant START = Instant.parse("2027-01-01T00:00:00Z");

    private final EventQueue events = new EventQueue();
    private final Monitors monitors = new Monitors();
    private final RandomStreams streams;
    private final StepTrace trace;
    private final List<SimulatedProcess> processes = new ArrayList<>();
    private final Map<Class<?>, Object> services = new HashMap<>();
    private final long siteSalt;
    private Optional<SimulationProbe> probe = Optional.empty();
    private int threadCount;
    private boolean finished;
    private volatile @Nullable SimulationFailure failure;
    private Thread carrier = Thread.currentThread();

    /** The main method of a process. */
    @FunctionalInterface
    public interface Program {
        void run() throws Exception;
    }

    public Simulation(long seed, StepTrace trace) {
        this.streams = new RandomStreams(seed);
        this.trace = trace;
        this.siteSalt = streams.next("preemption sites").nextLong();
    }

    /** Returns the simulation of the calling thread, or throws {@link IllegalStateException} outside one. */
    public static Simulation current() {
        return SimulatedProcess.current().simulation();
    }

    /**
     * Runs a process until its main method returns, and then kills all processes.
     *
     * @param timeLimit the maximum virtual time
     * @throws SimulationFailure if the main method throws, threads deadlock, the time limit is reached, or a program
     *     uses something that is not simulated
     */
    public void run(ProcessSpec driver, Duration timeLimit, Program main) {
        carrier = Thread.currentThread();
        StaticFields.restore();
        start(driver, () -> drive(main));
        long limitNanos = timeLimit.toNanos();
        try {
            while (!finished && failure == null) {
                if (!events.runNext()) {
                    fail("all threads wait, and nothing can wake them", null);
                } else if (nowNanos() > limitNanos) {
                    fail("the simulation did not finish in " + timeLimit.toSeconds() + " s of virtual time", null);
                }
                if (probe.isPresent()) {
                    probe.get().stepEnded(nowNanos());
                }
            }
        } finally {
            List.copyOf(processes).forEach(SimulatedProcess::kill);
            events.clear();
            services.clear();
        }
        if (failure != null) {
            throw failure;
        }
    }

    private void drive(Program main) {
        try {
            main.run();
            finished = true;
        } catch (Exception | Error e) {
            fail("the driver of the simulation failed: " + e, e);
        }
    }

    /** Starts a process. It exits when its last non-daemon thread ends, like a JVM. */
    public SimulatedProcess start(ProcessSpec spec, Program main) {
        SimulatedProcess process = new SimulatedProcess(this, spec, streams.nextFamily(spec.name()));
        processes.add(process);
        process.startMain(main);
        return process;
    }

    /** Returns the virtual time since the start. */
    public long nowNanos() {
        return events.nowNanos();
    }

    /** Runs an action after a delay, outside any thread. The action must not block. */
    public void schedule(long delayNanos, Runnable action) {
        events.schedule(new EventQueue.Entry(action), delayNanos);
    }

    /** Sets the probe, before {@link #run}. The caller closes it. */
    public void attach(SimulationProbe attached) {
        probe = Optional.of(attached);
    }

    public Optional<SimulationProbe> probe() {
        return probe;
    }

    public RandomStreams streams() {
        return streams;
    }

    public StepTrace trace() {
        return trace;
    }

    /** Returns this simulation's only instance of a type, such as its network, and creates it on first use. */
    public <T> T service(Class<T> type, Function<Simulation, T> factory) {
        Object service = services.get(type);
        if (service == null) {
            service = factory.apply(this);
            services.put(type, service);
        }
        return type.cast(service);
    }

    /**
     * Fails the simulation because a program uses something that is not simulated. The program may catch the returned
     * exception, but the simulation ends when the current thread next waits.
     */
    public UnsupportedOperationException unsupported(String feature) {
        var exception = new UnsupportedOperationException("the simulator does not support " + feature);
        fail(String.valueOf(exception.getMessage()), exception);
        return exception;
    }

    /** Ends the simulation after the current step. Only the first failure is kept. */
    void fail(String reason, @Nullable Throwable cause) {
        if (failure == null) {
            String process = Fiber.running() instanceof SimulatedThread thread
                    ? thread.process().spec().name()
                    : "";
            failure = new SimulationFailure(reason, process, ThreadDump.of(threads()), cause);
        }
    }

    /** Fails the simulation unless the caller is part of it. Any other thread acts at a time that no replay repeats. */
    boolean allowsWaking(SimulatedThread woken) {
        Thread caller = Thread.currentThread();
        if (Fiber.running() != null || caller.equals(carrier)) {
            return true;
        }
        failure = new SimulationFailure(
                "the JVM's thread " + caller.getName() + ", which is not simulated, has woken " + woken,
                woken.process().spec().name(),
                ThreadDump.of(caller.getName(), caller.getStackTrace()),
                null);
        return false;
    }

    List<SimulatedThread> threads() {
        return processes.stream().flatMap(process -> process.threads().stream()).toList();
    }

    void exited(SimulatedProcess process) {
        processes.remove(process);
    }

    int nextThreadNumber() {
        return threadCount++;
    }

    long siteSalt() {
        return siteSalt;
    }

    EventQueue events() {
        return events;
    }

    Monitors monitors() {
        return monitors;
    }
}
