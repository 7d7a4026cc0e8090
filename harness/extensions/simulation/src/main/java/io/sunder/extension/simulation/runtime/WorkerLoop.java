package io.sunder.extension.simulation.runtime;

import io.sunder.extension.simulation.runtime.WorkerMessage.Kind;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.runner.replay.SimulationRecord;
import io.sunder.harness.runner.replay.SimulationTotals;
import io.sunder.histories.history.InstanceNames;
import io.sunder.histories.history.SunderException;
import io.sunder.simulator.SimulatorJvm;
import io.sunder.simulator.application.ApplicationClasses;
import io.sunder.simulator.kernel.ProcessSpec;
import io.sunder.simulator.kernel.Simulation;
import io.sunder.simulator.kernel.SimulationFailure;
import io.sunder.simulator.kernel.StepTrace;
import io.sunder.simulator.kernel.Watchdog;
import io.sunder.simulator.net.SimulatedNetwork;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import tools.jackson.databind.json.JsonMapper;

/**
 * The inside of a worker JVM: reads requests from standard input, and runs one simulation for each. The JVM exits when
 * its standard input is closed, and after a failure, which may have left shared state damaged.
 */
public final class WorkerLoop {
    /** See {@link WorkerTask#IN_DIRECTORY}. */
    static final String DIRECTORY_PROPERTY = "sunder.simulation.directory";

    /**
     * The run directory, as the simulation sees it. Kafka hashes its paths and sends them to clients, so they must be
     * the same in every run. This is a symbolic link in the worker's private directory.
     */
    public static final Path RUN_DIRECTORY = Path.of(
            System.getProperty(DIRECTORY_PROPERTY) == null ? "/proc/self/cwd" : "/proc/self/fd/9", "simulation");

    /** Each start of a framework such as Spring Boot leaves its classes and tens of megabytes behind. */
    private static final long MAX_RETAINED_BYTES = 600_000_000;

    /** The real time that one step may take. The first steps load thousands of classes, possibly on a busy machine. */
    private static final Duration STEP_TIMEOUT = Duration.ofMinutes(2);

    private static final int FAILED = 70;

    private final Driver driver;
    private final PrintStream replies =
            new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
    private final Map<List<String>, ClassLoader> loaders = new HashMap<>();
    private final WorkerProbe probes = new WorkerProbe();

    /** The main program of a simulation. */
    @FunctionalInterface
    public interface Driver {
        /** Executes a run in {@link #RUN_DIRECTORY}. What it prints to {@code console} is shown to the user. */
        void run(WorkerRequest request, PrintStream console, Consumer<WorkerMessage> messages)
                throws InterruptedException;
    }

    private WorkerLoop(Driver driver) throws IOException {
        this.driver = driver;
    }

    /** Serves requests, and does not return. */
    public static void serve(Driver driver) throws IOException, InterruptedException {
        System.setOut(System.err);
        SimulatorJvm.initialize(LibraryHooks.RESTORED_FIELDS);
        ApplicationClasses.install(LibraryHooks.class);
        BlockingQueue<String> requests = new LinkedBlockingQueue<>();
        Thread.ofPlatform().daemon().name("requests").start(() -> readRequests(requests));
        WorkerLoop loop = new WorkerLoop(driver);
        Kind result = Kind.FINISHED;
        while (result != Kind.FAILED) {
            result = loop.serve(JsonMapper.shared().readValue(requests.take(), WorkerRequest.class));
        }
        Runtime.getRuntime().halt(FAILED);
    }

    private static void readRequests(BlockingQueue<String> requests) {
        try {
            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                    .lines()
                    .forEach(requests::add);
        } finally {
            Runtime.getRuntime().halt(0);
        }
    }

    private Kind serve(WorkerRequest request) throws IOException {
        Path directory = Path.of(request.directory());
        Files.deleteIfExists(RUN_DIRECTORY);
        Files.createSymbolicLink(RUN_DIRECTORY, directory);
        WorkerMessage result;
        try {
            result = simulate(request, directory);
        } catch (SimulationFailure e) {
            result = failure(e, directory);
        }
        if (retainedBytes() > MAX_RETAINED_BYTES) {
            send(new WorkerMessage(Kind.EXHAUSTED, ""));
        }
        send(result);
        return result.kind();
    }

    private static long retainedBytes() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getName().matches("Tenured Gen|Metaspace"))
                .mapToLong(pool -> Objects.requireNonNullElse(pool.getCollectionUsage(), pool.getUsage())
                        .getUsed())
                .sum();
    }

    private WorkerMessage simulate(WorkerRequest request, Path directory) throws IOException {
        try (StepTrace trace = new StepTrace(Files.newOutputStream(directory.resolve(SimulationRecord.STEPS)));
                WorkerContext context = new WorkerContext(loaders, request)) {
            CoverageProbes.reset();
            Simulation simulation = new Simulation(request.seed(), trace);
            simulation.service(WorkerContext.class, _ -> context);
            probes.create(directory).ifPresent(simulation::attach);
            Duration latency = SimulatedNetwork.of(simulation).latency();
            PrintStream console = new PrintStream(new LineSender(), true, StandardCharsets.UTF_8);
            Watchdog watchdog = new Watchdog(simulation, hasDebugger() ? Duration.ofDays(365) : STEP_TIMEOUT, stuck -> {
                send(failure(stuck, directory));
                Runtime.getRuntime().halt(FAILED);
            });
            try (watchdog) {
                simulation.run(
                        ProcessSpec.local("harness", console),
                        Duration.ofMillis(request.timeLimitMillis()),
                        () -> driver.run(request, console, this::send));
            } finally {
                if (simulation.probe().isPresent()) {
                    simulation.probe().get().close();
                }
            }
            if (request.coverage()) {
                CoverageProbes.write(directory);
            }
            SimulationTotals totals = new SimulationTotals(
                    trace.hash(),
                    trace.steps(),
                    TimeUnit.NANOSECONDS.toMillis(simulation.nowNanos()),
                    latency.toNanos() / 1_000);
            return new WorkerMessage(Kind.FINISHED, JsonMapper.shared().writeValueAsString(totals));
        }
    }

    private static boolean hasDebugger() {
        return Boolean.getBoolean(SimulationWorker.DEBUGGER_PROPERTY);
    }

    private static WorkerMessage failure(SimulationFailure failure, Path directory) {
        if (failure.getCause() instanceof ScenarioException refusal) {
            return new WorkerMessage(Kind.REFUSED, String.valueOf(refusal.getMessage()));
        }
        if (failure.getCause() instanceof SunderException known) {
            return new WorkerMessage(Kind.FAILED, String.valueOf(known.getMessage()));
        }
        if (InstanceNames.number(failure.process()).isPresent()) {
            return new WorkerMessage(
                    Kind.REFUSED,
                    failure.process() + " cannot be simulated: " + failure.getMessage()
                            + "; use --runtime process or docker");
        }
        Path file = directory.resolve(SimulationRecord.STACKS);
        try (PrintWriter out = new PrintWriter(Files.newBufferedWriter(file))) {
            failure.printStackTrace(out);
            out.println();
            out.print(failure.stacks());
        } catch (IOException e) {
            return new WorkerMessage(
                    Kind.FAILED, "the simulation failed: " + failure.getMessage() + "\n" + failure.stacks());
        }
        return new WorkerMessage(
                Kind.FAILED, "the simulation failed: " + failure.getMessage() + "; the threads' stacks are in " + file);
    }

    private void send(WorkerMessage message) {
        replies.println(JsonMapper.shared().writeValueAsString(message));
    }

    /** Sends each complete line as output. */
    private final class LineSender extends OutputStream {
        private final ByteArrayOutputStream line = new ByteArrayOutputStream();

        @Override
        public void write(int value) {
            if (value == '\n') {
                send(new WorkerMessage(Kind.OUTPUT, line.toString(StandardCharsets.UTF_8)));
                line.reset();
            } else {
                line.write(value);
            }
        }
    }
}
