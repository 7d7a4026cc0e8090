package io.sunder.extension.simulation.runtime;

import io.sunder.extension.simulation.runtime.SimulatedScheduler.Interference;
import io.sunder.simulator.disk.DiskFault.Operation;
import io.sunder.simulator.kernel.Preemption;
import io.sunder.simulator.kernel.Preemption.Intensity;
import io.sunder.simulator.kernel.PreemptionFocus;
import io.sunder.simulator.kernel.SimulatedProcess;
import io.sunder.simulator.kernel.SimulatedThread;
import io.sunder.simulator.shim.ProcessLog;
import io.sunder.simulator.shim.ProcessLog.LogLevel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Holds and stalls the threads of the successive processes of one program. Faults may overlap, so each ends only its
 * own part.
 */
final class ThreadScheduler implements SimulatedScheduler {
    /** Every simulation preempts a little, as every machine does. The holds are far shorter than Kafka's timeouts. */
    private static final Intensity BACKGROUND_PREEMPTION = new Intensity(0.01, Duration.ofMillis(20));

    private static final int LOGGED_FRAMES = 8;

    /** The JDK numbers these threads with counters that all simulations of a JVM share. */
    private static final Pattern JDK_COUNTER = Pattern.compile("^(pool|Thread|ForkJoinPool|Timer)-\\d+");

    private final List<RaisedPreemption> preemptions = new ArrayList<>();

    private final List<ThreadStall> stalls = new ArrayList<>();
    private final List<SlowFiles> slowFiles = new ArrayList<>();
    private Optional<SimulatedProcess> process = Optional.empty();

    /** Takes over a new process. */
    void host(SimulatedProcess started) {
        process = Optional.of(started);
        started.preemption().setListener((site, hold) -> holding(hold));
        updateIntensity();
    }

    @Override
    public Interference preempt(Intensity intensity) {
        return add(new RaisedPreemption(intensity));
    }

    @Override
    public Interference preempt(Intensity intensity, Predicate<String> threads, Predicate<String> classes) {
        RaisedPreemption raised = new RaisedPreemption(Intensity.NONE);
        raised.focus = Optional.of(
                new PreemptionFocus(intensity, thread -> threads.test(name(thread)), classes, (site, hold) -> {
                    raised.countHold();
                    log(hold);
                }));
        return add(raised);
    }

    private Interference add(RaisedPreemption raised) {
        preemptions.add(raised);
        updateIntensity();
        return raised;
    }

    private void updateIntensity() {
        Intensity highest = preemptions.stream()
                .map(raised -> raised.intensity)
                .reduce(
                        BACKGROUND_PREEMPTION,
                        (first, second) -> new Intensity(
                                Math.max(first.siteShare(), second.siteShare()),
                                Collections.max(List.of(first.maxHold(), second.maxHold()))));
        List<PreemptionFocus> focuses =
                preemptions.stream().flatMap(raised -> raised.focus.stream()).toList();
        process.map(SimulatedProcess::preemption).ifPresent(current -> {
            current.setIntensity(highest);
            current.setFocuses(focuses);
        });
    }

    private void holding(Duration hold) {
        preemptions.stream().filter(raised -> raised.focus.isEmpty()).forEach(RaisedPreemption::countHold);
        log(hold);
    }

    private static void log(Duration hold) {
        if (ProcessLog.isEnabled(LogLevel.DEBUG)) {
            ProcessLog.write(LogLevel.DEBUG, Preemption.class.getName(), () -> describe(hold), Optional::empty);
        }
    }

    /** Describes a hold of the current thread, with the frames of the program that has reached the site. */
    private static String describe(Duration hold) {
        return Stream.of(new Throwable().getStackTrace())
                .dropWhile(frame -> !frame.getClassName().equals(Preemption.class.getName()))
                .dropWhile(frame -> frame.getClassName().equals(Preemption.class.getName()))
                .limit(LOGGED_FRAMES)
                .map(frame -> "\n\tat " + frame)
                .collect(Collectors.joining(
                        "", String.format(Locale.ROOT, "Preempted for %.3f ms", hold.toNanos() / 1e6), ""));
    }

    private static String name(Thread thread) {
        return JDK_COUNTER.matcher(thread.getName()).replaceFirst("$1");
    }

    @Override
    public Interference stall(Predicate<String> names, int limit, RandomGenerator random) {
        List<SimulatedThread> chosen =
                new ArrayList<>(process.map(SimulatedProcess::threads).orElse(List.of()));
        chosen.removeIf(thread -> !names.test(name(thread.thread())));
        while (chosen.size() > limit) {
            chosen.remove(random.nextInt(chosen.size()));
        }
        ThreadStall stall = new ThreadStall(chosen);
        stalls.add(stall);
        chosen.forEach(SimulatedThread::stall);
        return stall;
    }

    @Override
    public Interference slowFiles(Duration write, Duration fsync) {
        SlowFiles slow = new SlowFiles(Map.of(Operation.WRITE, write, Operation.FSYNC, fsync));
        slowFiles.add(slow);
        return slow;
    }

    /** Delays the current thread, which is about to access a file of an instance. */
    void beforeFileAccess(Operation operation) {
        List.copyOf(slowFiles).forEach(slow -> slow.delay(operation));
    }

    private final class SlowFiles implements Interference {
        private final Map<Operation, Duration> latencies;
        private final SortedSet<String> delayed = new TreeSet<>();
        private long delays;

        SlowFiles(Map<Operation, Duration> latencies) {
            this.latencies = latencies;
        }

        void delay(Operation operation) {
            Duration latency = latencies.getOrDefault(operation, Duration.ZERO);
            SimulatedThread thread = SimulatedThread.current();
            if (!latency.isZero() && !thread.isolation().isActive()) {
                delays++;
                delayed.add(name(thread.thread()));
                thread.delay(latency.toNanos());
            }
        }

        @Override
        public long count() {
            return delays;
        }

        @Override
        public List<String> threads() {
            return List.copyOf(delayed);
        }

        @Override
        public void end() {
            slowFiles.remove(this);
        }
    }

    private final class RaisedPreemption implements Interference {
        private final Intensity intensity;
        private final SortedSet<String> held = new TreeSet<>();
        private Optional<PreemptionFocus> focus = Optional.empty();
        private long holds;

        RaisedPreemption(Intensity intensity) {
            this.intensity = intensity;
        }

        void countHold() {
            holds++;
            held.add(name(SimulatedThread.current().thread()));
        }

        @Override
        public long count() {
            return holds;
        }

        @Override
        public List<String> threads() {
            return List.copyOf(held);
        }

        @Override
        public void end() {
            preemptions.remove(this);
            updateIntensity();
        }
    }

    private final class ThreadStall implements Interference {
        private final List<SimulatedThread> stalled;

        /** The stalled threads that have had work to do. */
        private final Set<SimulatedThread> delayed = new LinkedHashSet<>();

        ThreadStall(List<SimulatedThread> stalled) {
            this.stalled = stalled;
        }

        private Set<SimulatedThread> delayed() {
            stalled.stream().filter(SimulatedThread::isDeferred).forEach(delayed::add);
            return delayed;
        }

        @Override
        public long count() {
            return delayed().size();
        }

        @Override
        public List<String> threads() {
            return delayed().stream()
                    .map(thread -> name(thread.thread()))
                    .distinct()
                    .sorted()
                    .toList();
        }

        @Override
        public void end() {
            delayed();
            stalls.remove(this);
            for (SimulatedThread thread : stalled) {
                if (thread.process().isAlive() && stalls.stream().noneMatch(other -> other.stalled.contains(thread))) {
                    thread.unstall();
                }
            }
            stalled.clear();
        }
    }
}
