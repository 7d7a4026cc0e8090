package io.sunder.harness.runtime.simulation;

import io.sunder.harness.io.files.CacheDirectory;
import io.sunder.harness.io.files.ClusterException;
import io.sunder.harness.runtime.simulation.WorkerMessage.Kind;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import org.apache.commons.io.FileUtils;
import tools.jackson.databind.json.JsonMapper;

/**
 * A worker JVM, as the harness sees it. A worker runs one simulation at a time. Idle workers are kept until this JVM
 * exits, because a warm worker is several times as fast as a new one.
 */
public final class SimulationWorker implements AutoCloseable {
    /** The system property that turns off a worker's watchdog, so that a debugger can suspend it. */
    public static final String DEBUGGER_PROPERTY = "sunder.simulation.debugger";

    /** An option that is followed by the worker's working directory. Its private directory is then descriptor 9. */
    static final String IN_DIRECTORY = "-D" + WorkerLoop.DIRECTORY_PROPERTY + "=";

    /** Bounds the memory of workers that no caller may need again. */
    private static final int MAX_IDLE = Math.max(2, Runtime.getRuntime().availableProcessors());

    /** A terminal sends these signals to all its processes, but the harness decides when a worker ends. */
    private static final List<String> IGNORE_TERMINAL_SIGNALS =
            List.of("/bin/sh", "-c", "trap '' INT HUP QUIT; exec \"$@\"", "sunder-worker");

    private static final int MAX_LOG_LINES = 10;
    private static final int EXIT_TIMEOUT_SECONDS = 10;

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

    private final List<String> command;
    private final Path directory;
    private final Process process;
    private final BufferedReader replies;
    private volatile boolean reusable = true;

    private SimulationWorker(List<String> command, Path parent) throws IOException {
        this.command = command;
        this.directory = ScratchDirectory.create(parent, "");
        List<String> all = new ArrayList<>(IGNORE_TERMINAL_SIGNALS);
        command.stream()
                .filter(option -> option.startsWith(IN_DIRECTORY))
                .forEach(option -> all.addAll(List.of(
                        "/bin/sh",
                        "-c",
                        "exec 9<. && cd \"$0\" && exec \"$@\"",
                        option.substring(IN_DIRECTORY.length()))));
        all.addAll(List.of(command.get(0), "-Djava.io.tmpdir=" + directory));
        all.addAll(command.subList(1, command.size()));
        ProcessBuilder builder =
                new ProcessBuilder(all).directory(directory.toFile()).redirectError(log().toFile());
        List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS").forEach(builder.environment()::remove);
        this.process = builder.start();
        this.replies = process.inputReader(StandardCharsets.UTF_8);
        RUNNING.add(this);
    }

    /** Returns an idle worker that was started with this command, or else a new one. Close it after use. */
    public static SimulationWorker acquire(List<String> command) {
        synchronized (IDLE) {
            for (SimulationWorker worker : IDLE) {
                if (worker.command.equals(command) && worker.process.isAlive()) {
                    IDLE.remove(worker);
                    return worker;
                }
            }
        }
        return ClusterException.wrapIo("a simulation worker cannot be started", () -> {
            Path parent = Files.createDirectories(CacheDirectory.find().resolve("workers"));
            return new SimulationWorker(command, parent);
        });
    }

    /**
     * Runs a simulation.
     *
     * @param listener receives the output, the notes and the progress
     * @return the message that ended the simulation; a worker that exits or is killed gives {@link Kind#FAILED}
     */
    public WorkerMessage simulate(WorkerRequest request, Consumer<WorkerMessage> listener) {
        reusable = false;
        boolean exhausted = false;
        try {
            Writer requests = process.outputWriter(StandardCharsets.UTF_8);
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
        process.destroyForcibly();
    }

    /** Keeps the worker for the next simulation if its last one finished, and otherwise stops it. */
    @Override
    public void close() {
        SimulationWorker surplus = this;
        if (reusable) {
            synchronized (IDLE) {
                IDLE.addFirst(this);
                surplus = IDLE.size() > MAX_IDLE ? IDLE.removeLast() : null;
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

    /** Returns the processes of all workers of this JVM, for measurements. */
    public static List<ProcessHandle> processes() {
        return RUNNING.stream().map(worker -> worker.process.toHandle()).toList();
    }

    private static void stopAll() {
        RUNNING.forEach(SimulationWorker::stop);
    }

    private void stop() {
        kill();
        try {
            process.waitFor(EXIT_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        FileUtils.deleteQuietly(directory.toFile());
        RUNNING.remove(this);
    }
}
