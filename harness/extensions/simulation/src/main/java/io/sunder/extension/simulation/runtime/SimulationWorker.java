package io.sunder.extension.simulation.runtime;

import io.sunder.extension.simulation.runtime.WorkerMessage.Kind;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.io.files.CacheDirectory;
import io.sunder.harness.io.files.ScratchDirectory;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.FileUtils;
import tools.jackson.databind.json.JsonMapper;

/**
 * A worker JVM, as the harness sees it. A worker runs one simulation at a time. Idle workers are kept until this JVM
 * exits, because a warm worker is several times as fast as a new one.
 */
public final class SimulationWorker implements AutoCloseable {
    /** The system property that turns off a worker's watchdog, so that a debugger can suspend it. */
    public static final String DEBUGGER_PROPERTY = "sunder.simulation.debugger";

    private static final int MAX_LOG_LINES = 10;

    /** The most recently used first. */
    private static final Deque<SimulationWorker> IDLE = new ArrayDeque<>();

    private static final Set<SimulationWorker> RUNNING = ConcurrentHashMap.newKeySet();

    static {
        try {
            Runtime.getRuntime().addShutdownHook(new Thread(SimulationWorker::stopAll, "sunder-workers-end"));
        } catch (IllegalStateException shuttingDown) {
            // A signal has preceded the first worker. A later one exits when its standard input is closed.
        }
    }

    /** Bounds the memory of workers that no caller may need again. */
    private final int maxIdle;

    private final List<String> command;
    private final Path directory;
    private final WorkerHost.WorkerProcess process;
    private final BufferedReader replies;
    private volatile boolean reusable = true;

    private SimulationWorker(WorkerHost host, WorkerTask task, Path parent) throws IOException {
        this.maxIdle = Math.max(2, host.parallelism());
        this.command = task.command();
        this.directory = ScratchDirectory.create(parent, "");
        this.process = host.start(task, log());
        this.replies = new BufferedReader(new InputStreamReader(process.replies(), StandardCharsets.UTF_8));
        RUNNING.add(this);
    }

    /** Returns an idle worker that was started with the task's command, or else a new one. Close it after use. */
    public static SimulationWorker acquire(WorkerTask task) {
        synchronized (IDLE) {
            for (SimulationWorker worker : IDLE) {
                if (worker.command.equals(task.command()) && worker.process.isAlive()) {
                    IDLE.remove(worker);
                    return worker;
                }
            }
        }
        return ClusterException.wrapIo("a simulation worker cannot be started", () -> {
            Path parent = Files.createDirectories(CacheDirectory.find().resolve("workers"));
            return new SimulationWorker(WorkerHosts.get(), task, parent);
        });
    }

    /**
     * Runs a simulation.
     *
     * @param listener receives the output, the notes and the progress
     * @return the message that ended the simulation; a worker that exits or is killed gives {@link Kind#FAILED}
     */
    public WorkerMessage simulate(WorkerTask task, WorkerRequest request, Consumer<WorkerMessage> listener) {
        reusable = false;
        try {
            process.sendInputs(task);
            WorkerMessage result = exchange(request, listener);
            process.receiveResults(task);
            return result;
        } catch (ClusterException e) {
            reusable = false;
            return new WorkerMessage(Kind.FAILED, "the simulation worker has failed: " + e.getMessage() + logTail());
        }
    }

    private WorkerMessage exchange(WorkerRequest request, Consumer<WorkerMessage> listener) {
        boolean exhausted = false;
        try {
            Writer requests = new OutputStreamWriter(process.requests(), StandardCharsets.UTF_8);
            requests.write(JsonMapper.shared().writeValueAsString(request) + "\n");
            requests.flush();
            for (String line = replies.readLine(); line != null; line = replies.readLine()) {
                WorkerMessage message = parse(line, request.directory());
                if (message.kind().endsSimulation()) {
                    reusable = message.kind() == Kind.FINISHED && !exhausted;
                    return message;
                } else if (message.kind() == Kind.EXHAUSTED) {
                    exhausted = true;
                } else {
                    listener.accept(message);
                }
            }
        } catch (IOException e) {
            return new WorkerMessage(Kind.FAILED, "the simulation worker has exited: " + e.getMessage() + logTail());
        }
        return new WorkerMessage(Kind.FAILED, "the simulation worker has exited" + logTail());
    }

    /** The JVM itself prints some lines to standard output, such as the port of the debugger. */
    private static WorkerMessage parse(String line, String runDirectory) {
        if (line.startsWith("Terminating due to java.lang.OutOfMemoryError")) {
            return new WorkerMessage(
                    Kind.FAILED, "the simulation worker ran out of memory; raise heap-mb under jvm in the scenario");
        }
        WorkerMessage message = line.startsWith("{")
                ? JsonMapper.shared().readValue(line, WorkerMessage.class)
                : new WorkerMessage(Kind.OUTPUT, "worker    " + line);
        return new WorkerMessage(
                message.kind(),
                message.text().replaceAll("/proc/self/(cwd|fd/9)/simulation", Matcher.quoteReplacement(runDirectory)));
    }

    private Path log() {
        return directory.resolve("worker.log");
    }

    private String logTail() {
        try {
            return Files.readAllLines(log()).stream()
                    .limit(MAX_LOG_LINES)
                    .map(line -> "\n    " + line)
                    .collect(Collectors.joining());
        } catch (IOException e) {
            return "";
        }
    }

    /** Kills the worker, which ends its simulation. Thread-safe. */
    public void kill() {
        reusable = false;
        process.kill();
    }

    /** Keeps the worker for the next simulation if its last one finished, and otherwise stops it. */
    @Override
    public void close() {
        SimulationWorker surplus = this;
        if (reusable) {
            synchronized (IDLE) {
                IDLE.addFirst(this);
                surplus = IDLE.size() > maxIdle ? IDLE.removeLast() : null;
            }
        }
        if (surplus != null) {
            surplus.stop();
        }
    }

    /** Stops the idle workers, so that the next simulation runs in a new JVM. */
    public static void stopIdle() {
        synchronized (IDLE) {
            IDLE.forEach(SimulationWorker::stop);
            IDLE.clear();
        }
    }

    /** Returns the processes of all local workers of this JVM, for measurements. */
    public static List<ProcessHandle> processes() {
        return RUNNING.stream()
                .flatMap(worker -> worker.process instanceof LocalWorkerHost.LocalProcess local
                        ? Stream.of(local.process().toHandle())
                        : Stream.empty())
                .toList();
    }

    private static void stopAll() {
        RUNNING.forEach(SimulationWorker::stop);
    }

    private void stop() {
        reusable = false;
        process.stop();
        FileUtils.deleteQuietly(directory.toFile());
        RUNNING.remove(this);
    }
}
