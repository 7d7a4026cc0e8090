package io.sunder.workloads.adapter;

import io.sunder.workloads.client.PartitionNames;
import io.sunder.workloads.client.ProgramException;
import io.sunder.workloads.time.Clock;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A running client program that communicates in JSON lines ({@code docs/more/client-libraries.md}). If it exits,
 * hangs or violates the protocol, it is killed and reported, and all pending requests fail with
 * {@link ProgramException.Fatal}. Thread-safe.
 */
final class ClientProgram {
    private static final JsonMapper JSON = new JsonMapper();
    private static final int MAX_LINE_BYTES = 128 << 20;
    private static final int MAX_QUOTED_CHARS = 160;
    private static final int LOG_TAIL_BYTES = 2000;
    private static final int LOG_TAIL_LINES = 3;
    private static final Duration EXIT_TIMEOUT = Duration.ofMillis(500);

    /** Receives the responses and failures of a program. */
    interface Listener {
        /** Called for each response, including error responses. */
        void responded(String verb, JsonNode response);

        /** Called when the program has failed and was killed. */
        void failed(Path log, String problem);
    }

    /** A change of the consumer's assignment; {@code kind} is assigned, revoked or lost. */
    record Rebalance(String kind, List<TopicPartition> partitions) {}

    private record PendingRequest<T>(String verb, long at, Function<JsonNode, T> parser, CompletableFuture<T> result) {
        /** Parses a response and returns the action that completes the request. Throws if the response is malformed. */
        Runnable completion(JsonNode response) {
            if (response.hasNonNull("error")) {
                ProgramException error = error(response);
                return () -> result.completeExceptionally(error);
            }
            T read = parser.apply(response);
            return () -> result.complete(read);
        }
    }

    private final Process process;

    private final Duration gracePeriod;
    private final Listener listener;
    private final Clock clock;
    private final AtomicLong nextId = new AtomicLong(1);
    private final Map<Long, PendingRequest<?>> open = new ConcurrentSkipListMap<>();
    private final List<Rebalance> rebalances = new ArrayList<>();
    private final CompletableFuture<String> terminated = new CompletableFuture<>();
    private volatile boolean closing;
    private volatile Path log;

    /**
     * Starts the program.
     *
     * @param log receives the program's standard error
     * @param gracePeriod the grace period for a response after the request's own timeout
     */
    ClientProgram(List<String> command, Path log, Duration gracePeriod, Listener listener, Clock clock) {
        this.log = log;
        this.gracePeriod = gracePeriod;
        this.listener = listener;
        this.clock = clock;
        try {
            Files.createDirectories(log.toAbsolutePath().getParent());
            this.process =
                    new ProcessBuilder(command).redirectError(log.toFile()).start();
        } catch (IOException e) {
            throw new ProgramException.Fatal("the program cannot be started: " + e.getMessage());
        }
        Thread.ofPlatform().daemon().name("client-program-" + process.pid()).start(this::readOutput);
    }

    /**
     * Sends a request.
     *
     * @param parser parses a successful response before the next line is read; throws {@link IllegalArgumentException}
     *     if it is malformed
     */
    <T> CompletableFuture<T> send(String verb, Map<String, ?> fields, Duration timeout, Function<JsonNode, T> parser) {
        long id = nextId.getAndIncrement();
        PendingRequest<T> pending = new PendingRequest<>(verb, clock.nanoTime(), parser, new CompletableFuture<>());
        open.put(id, pending);
        if (isTerminated()) {
            failOpen();
            return pending.result();
        }
        // Start the timer first: if the program does not read its input, the write blocks until the program is killed.
        var _ = pending.result()
                .copy()
                .orTimeout(timeout.plus(gracePeriod).toMillis(), TimeUnit.MILLISECONDS)
                .whenComplete((response, error) -> {
                    if (error instanceof TimeoutException) {
                        fail(timeoutMessage(pending));
                    }
                });
        ObjectNode request =
                JSON.createObjectNode().put("id", id).put("do", verb).put("ms", timeout.toMillis());
        fields.forEach(request::putPOJO);
        try {
            process.getOutputStream().write((JSON.writeValueAsString(request) + "\n").getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().flush();
        } catch (IOException e) {
            streamClosed("input");
        }
        return pending.result();
    }

    /** Sends a request and waits for the response. */
    JsonNode call(String verb, Map<String, ?> fields, Duration timeout) {
        return await(send(verb, fields, timeout, response -> response));
    }

    static <T> T await(CompletableFuture<T> result) {
        try {
            return result.get();
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof KafkaException known ? known : new KafkaException(e.getCause());
        }
    }

    /** Returns and clears the rebalances that preceded a response. Call it only while parsing that response. */
    List<Rebalance> takeRebalances() {
        List<Rebalance> reported = List.copyOf(rebalances);
        rebalances.clear();
        return reported;
    }

    private void readOutput() {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        byte[] chunk = new byte[1 << 16];
        try (InputStream in = process.getInputStream()) {
            for (int count = in.read(chunk); count >= 0 && !isTerminated(); count = in.read(chunk)) {
                int from = 0;
                for (int i = 0; i < count; i++) {
                    if (chunk[i] == '\n') {
                        line.write(chunk, from, i - from);
                        handleLine(line.toString(StandardCharsets.UTF_8));
                        line.reset();
                        from = i + 1;
                    }
                }
                line.write(chunk, from, count - from);
                if (line.size() > MAX_LINE_BYTES) {
                    fail("wrote a line of more than " + (MAX_LINE_BYTES >> 20) + " MB");
                }
            }
            streamClosed("output");
        } catch (IOException e) {
            streamClosed("output");
        }
    }

    private void handleLine(String line) {
        if (line.isBlank() || isTerminated()) {
            return;
        }
        try {
            JsonNode message = JSON.readTree(line);
            if (message.has("id")) {
                handleResponse(message);
            } else {
                rebalances.add(rebalance(message));
            }
        } catch (JacksonException e) {
            fail("wrote '" + shortened(line) + "': expected one JSON object per line; write logs to standard error");
        } catch (IllegalArgumentException e) {
            fail("wrote '" + shortened(line) + "': " + e.getMessage());
        }
    }

    private void handleResponse(JsonNode message) {
        long id = number(message.path("id"), "id");
        PendingRequest<?> pending = open.get(id);
        if (pending == null) {
            throw new IllegalArgumentException(
                    "no request with this id is pending; send exactly one response per request");
        }
        Runnable completion = pending.completion(message);
        listener.responded(pending.verb(), message);
        completion.run();
        open.remove(id);
    }

    private static ProgramException error(JsonNode message) {
        require(message.path("error").isString(), "a string as error");
        String text = message.path("error").asString();
        if (message.path("fatal").booleanValue(false)) {
            return new ProgramException.Fatal(text);
        }
        return message.path("definite").booleanValue(false)
                ? new ProgramException.Refused(text)
                : new ProgramException(text);
    }

    private static Rebalance rebalance(JsonNode message) {
        List<String> kinds = Stream.of("assigned", "revoked", "lost")
                .filter(kind -> message.path(kind).isArray())
                .toList();
        require(kinds.size() == 1, "a request id, or one list of assigned, revoked or lost partitions");
        return new Rebalance(
                kinds.get(0),
                message.path(kinds.get(0))
                        .valueStream()
                        .map(name -> partition(name.asString("")))
                        .toList());
    }

    static TopicPartition partition(String name) {
        require(name.matches(".+-[0-9]{1,9}"), "a partition such as orders-0");
        return PartitionNames.parse(name);
    }

    static long number(JsonNode value, String name) {
        require(
                value.isIntegralNumber() && value.canConvertToLong() && value.asLong() >= 0,
                "a non-negative integer as " + name);
        return value.asLong();
    }

    static void require(boolean holds, String expected) {
        if (!holds) {
            throw new IllegalArgumentException("expected " + expected);
        }
    }

    private void streamClosed(String stream) {
        boolean exited = exits(EXIT_TIMEOUT);
        if (closing && (!exited || process.exitValue() == 0)) {
            kill();
        } else {
            fail(exited ? "exited with code " + process.exitValue() : "closed its standard " + stream);
        }
    }

    private boolean exits(Duration timeout) {
        try {
            return process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Closes the program's input, and returns whether it exits. Programs must do so in case the harness is killed. */
    boolean exitsAtEndOfInput() throws IOException {
        closing = true;
        process.getOutputStream().close();
        return exits(gracePeriod);
    }

    /** Renames the log file once the program's role is known. */
    void moveLog(Path to) {
        if (log.toFile().renameTo(to.toFile())) {
            log = to;
        }
    }

    boolean isTerminated() {
        return terminated.isDone();
    }

    /** Requests a close that flushes sends and leaves the group, and then kills the program. Idempotent. */
    void close(Duration timeout) {
        closing = true;
        try {
            await(send("close", Map.of(), timeout, response -> true)
                    .exceptionally(error -> false)
                    .completeOnTimeout(false, timeout.plus(EXIT_TIMEOUT).toMillis(), TimeUnit.MILLISECONDS));
        } finally {
            kill();
        }
    }

    /** Kills the program. Reports any overdue request, so that a hanging program does not pass a short run. */
    void kill() {
        open.values().stream()
                .filter(pending ->
                        !pending.result().isDone() && clock.nanoTime() - pending.at() > gracePeriod.toNanos())
                .findFirst()
                .ifPresent(pending -> fail(timeoutMessage(pending)));
        terminate("the program was closed before it responded", reason -> {});
    }

    private String timeoutMessage(PendingRequest<?> pending) {
        return "did not respond to '" + pending.verb() + "' for "
                + Duration.ofNanos(clock.nanoTime() - pending.at()).toSeconds()
                + " s (it hangs, or does not flush its output)";
    }

    private void fail(String what) {
        terminate("the program " + what + logTail(), reason -> listener.failed(log, reason));
    }

    private synchronized void terminate(String reason, Consumer<String> reporter) {
        if (terminated.complete(reason)) {
            List<ProcessHandle> children = process.descendants().toList();
            process.toHandle().destroyForcibly();
            children.forEach(ProcessHandle::destroyForcibly);
            reporter.accept(reason);
            failOpen();
        }
    }

    private synchronized void failOpen() {
        open.forEach((id, pending) -> {
            open.remove(id);
            pending.result().completeExceptionally(new ProgramException.Fatal(terminated.join()));
        });
    }

    private String logTail() {
        try (InputStream in = Files.newInputStream(log)) {
            in.skipNBytes(Math.max(0, Files.size(log) - LOG_TAIL_BYTES));
            List<String> lines = new String(in.readNBytes(LOG_TAIL_BYTES), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank())
                    .map(line -> shortened(line.strip()))
                    .toList();
            return lines.isEmpty()
                    ? ""
                    : "; its log ends: "
                            + String.join(
                                    " | ", lines.subList(Math.max(0, lines.size() - LOG_TAIL_LINES), lines.size()));
        } catch (IOException e) {
            return "; its log cannot be read";
        }
    }

    private static String shortened(String text) {
        return text.length() <= MAX_QUOTED_CHARS ? text : text.substring(0, MAX_QUOTED_CHARS) + "...";
    }
}
