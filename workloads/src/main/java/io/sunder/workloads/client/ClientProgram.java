package io.sunder.workloads.client;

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
 * One running client program, spoken to in JSON lines ({@code docs/reference/client-protocol.md}). If it dies, hangs or talks nonsense,
 * it is killed and told of, and all that it has not answered ends with {@link ProgramException.Fatal}. Thread-safe.
 */
final class ClientProgram {
    private static final JsonMapper JSON = new JsonMapper();
    private static final int LONGEST_LINE = 128 << 20;
    private static final int SHOWN = 160;
    private static final int LOG_TAIL_BYTES = 2000;
    private static final int LOG_TAIL_LINES = 3;
    private static final Duration EXIT = Duration.ofMillis(500);

    /** Hears how a program does. */
    interface Conduct {
        /** A request was answered, with an {@code error} or without. */
        void answered(String verb, JsonNode answer);

        /** The program was given up. */
        void broke(Path log, String problem);
    }

    /** A group gave keys to the program's consumer or took them; {@code kind} is assigned, revoked or lost. */
    record Rebalance(String kind, List<TopicPartition> partitions) {}

    private record Asked<T>(String verb, long at, Function<JsonNode, T> reading, CompletableFuture<T> result) {
        /** Throws at nonsense, before anybody has been given a result. */
        Runnable completion(JsonNode answer) {
            if (answer.hasNonNull("error")) {
                ProgramException error = error(answer);
                return () -> result.completeExceptionally(error);
            }
            T read = reading.apply(answer);
            return () -> result.complete(read);
        }
    }

    private final Process process;

    private final Duration patience;
    private final Conduct conduct;
    private final Clock clock;
    private final AtomicLong nextId = new AtomicLong(1);
    private final Map<Long, Asked<?>> open = new ConcurrentSkipListMap<>();
    private final List<Rebalance> rebalances = new ArrayList<>();
    private final CompletableFuture<String> ended = new CompletableFuture<>();
    private volatile boolean closing;
    private volatile Path log;

    /**
     * Starts it.
     *
     * @param log takes its standard error
     * @param patience how much later than a request allows its answer may come
     */
    ClientProgram(List<String> command, Path log, Duration patience, Conduct conduct, Clock clock) {
        this.log = log;
        this.patience = patience;
        this.conduct = conduct;
        this.clock = clock;
        try {
            Files.createDirectories(log.toAbsolutePath().getParent());
            this.process =
                    new ProcessBuilder(command).redirectError(log.toFile()).start();
        } catch (IOException e) {
            throw new ProgramException.Fatal("the program can't be started: " + e.getMessage());
        }
        Thread reader = new Thread(this::listen, "client-program-" + process.pid());
        reader.setDaemon(true);
        reader.start();
    }

    /**
     * Writes a request.
     *
     * @param reading takes a successful answer apart, before the next line is read; throws {@link IllegalArgumentException} at nonsense
     */
    <T> CompletableFuture<T> ask(String verb, Map<String, ?> fields, Duration limit, Function<JsonNode, T> reading) {
        long id = nextId.getAndIncrement();
        Asked<T> asked = new Asked<>(verb, clock.nanoTime(), reading, new CompletableFuture<>());
        open.put(id, asked);
        if (isOver()) {
            failOpen();
            return asked.result();
        }
        // Set before writing: a program that reads nothing blocks the write until it is killed.
        var unused = asked.result()
                .copy()
                .orTimeout(limit.plus(patience).toMillis(), TimeUnit.MILLISECONDS)
                .whenComplete((answer, error) -> {
                    if (error instanceof TimeoutException) {
                        giveUp(unanswered(asked));
                    }
                });
        ObjectNode request =
                JSON.createObjectNode().put("id", id).put("do", verb).put("ms", limit.toMillis());
        fields.forEach(request::putPOJO);
        try {
            process.getOutputStream().write((JSON.writeValueAsString(request) + "\n").getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().flush();
        } catch (IOException e) {
            gone("input");
        }
        return asked.result();
    }

    /** Asks, and waits for the answer. */
    JsonNode call(String verb, Map<String, ?> fields, Duration limit) {
        return await(ask(verb, fields, limit, answer -> answer));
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

    /** Those told since the last call. Only for the reading of an answer, which thus gets exactly those before it. */
    List<Rebalance> takeRebalances() {
        List<Rebalance> told = List.copyOf(rebalances);
        rebalances.clear();
        return told;
    }

    private void listen() {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        byte[] chunk = new byte[1 << 16];
        try (InputStream in = process.getInputStream()) {
            for (int count = in.read(chunk); count >= 0 && !isOver(); count = in.read(chunk)) {
                int from = 0;
                for (int i = 0; i < count; i++) {
                    if (chunk[i] == '\n') {
                        line.write(chunk, from, i - from);
                        hear(line.toString(StandardCharsets.UTF_8));
                        line.reset();
                        from = i + 1;
                    }
                }
                line.write(chunk, from, count - from);
                if (line.size() > LONGEST_LINE) {
                    giveUp("wrote a line of more than " + (LONGEST_LINE >> 20) + " MB");
                }
            }
            gone("output");
        } catch (IOException e) {
            gone("output");
        }
    }

    private void hear(String line) {
        if (line.isBlank() || isOver()) {
            return;
        }
        try {
            JsonNode said = JSON.readTree(line);
            if (said.has("id")) {
                answer(said);
            } else {
                rebalances.add(rebalance(said));
            }
        } catch (JacksonException e) {
            giveUp("wrote '" + shortened(line)
                    + "': one JSON object a line was expected; logs belong on standard error");
        } catch (IllegalArgumentException e) {
            giveUp("wrote '" + shortened(line) + "': " + e.getMessage());
        }
    }

    private void answer(JsonNode said) {
        long id = number(said.path("id"), "id");
        Asked<?> asked = open.get(id);
        if (asked == null) {
            throw new IllegalArgumentException("no request with this id is open; each is answered once");
        }
        Runnable completion = asked.completion(said);
        conduct.answered(asked.verb(), said);
        completion.run();
        open.remove(id);
    }

    private static ProgramException error(JsonNode said) {
        require(said.path("error").isString(), "a text as error");
        String text = said.path("error").asString();
        if (said.path("fatal").booleanValue(false)) {
            return new ProgramException.Fatal(text);
        }
        return said.path("sure").booleanValue(false) ? new ProgramException.Refused(text) : new ProgramException(text);
    }

    private static Rebalance rebalance(JsonNode said) {
        List<String> kinds = Stream.of("assigned", "revoked", "lost")
                .filter(kind -> said.path(kind).isArray())
                .toList();
        require(kinds.size() == 1, "the id of a request, or one list of assigned, revoked or lost keys,");
        return new Rebalance(
                kinds.get(0),
                said.path(kinds.get(0))
                        .valueStream()
                        .map(key -> partition(key.asString("")))
                        .toList());
    }

    static TopicPartition partition(String key) {
        require(key.matches(".+-[0-9]{1,9}"), "a key such as orders-0");
        int dash = key.lastIndexOf('-');
        return new TopicPartition(key.substring(0, dash), Integer.parseInt(key.substring(dash + 1)));
    }

    static long number(JsonNode value, String name) {
        require(
                value.isIntegralNumber() && value.canConvertToLong() && value.asLong() >= 0,
                "a whole number from 0 as " + name);
        return value.asLong();
    }

    static void require(boolean holds, String expected) {
        if (!holds) {
            throw new IllegalArgumentException(expected + " was expected");
        }
    }

    private void gone(String stream) {
        boolean exited = exits(EXIT);
        if (closing && (!exited || process.exitValue() == 0)) {
            kill();
        } else {
            giveUp(exited ? "ended with exit code " + process.exitValue() : "closed its standard " + stream);
        }
    }

    private boolean exits(Duration limit) {
        try {
            return process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Whether it ends by itself when its input ends, as it has to when the harness is killed. */
    boolean endsWithItsInput() throws IOException {
        closing = true;
        process.getOutputStream().close();
        return exits(patience);
    }

    /** Gives its log another name, once it is known what the program is for. */
    void moveLog(Path to) {
        if (log.toFile().renameTo(to.toFile())) {
            log = to;
        }
    }

    boolean isOver() {
        return ended.isDone();
    }

    /** Asks it to finish what is in flight and to leave its group; kills it then, or at the limit. Idempotent. */
    void close(Duration limit) {
        closing = true;
        try {
            await(ask("close", Map.of(), limit, answer -> true)
                    .exceptionally(error -> false)
                    .completeOnTimeout(false, limit.plus(EXIT).toMillis(), TimeUnit.MILLISECONDS));
        } finally {
            kill();
        }
    }

    /** Ends it now. A request that has waited for long is told of, or a program that hangs would pass in a short run. */
    void kill() {
        open.values().stream()
                .filter(asked -> !asked.result().isDone() && clock.nanoTime() - asked.at() > patience.toNanos())
                .findFirst()
                .ifPresent(asked -> giveUp(unanswered(asked)));
        end("the program was closed before an answer came", reason -> {});
    }

    private String unanswered(Asked<?> asked) {
        return "did not answer '" + asked.verb() + "' for "
                + Duration.ofNanos(clock.nanoTime() - asked.at()).toSeconds()
                + " s (it hangs, or does not flush its output)";
    }

    private void giveUp(String what) {
        end("the program " + what + lastWords(), reason -> conduct.broke(log, reason));
    }

    private synchronized void end(String reason, Consumer<String> told) {
        if (ended.complete(reason)) {
            List<ProcessHandle> children = process.descendants().toList();
            process.toHandle().destroyForcibly();
            children.forEach(ProcessHandle::destroyForcibly);
            told.accept(reason);
            failOpen();
        }
    }

    private synchronized void failOpen() {
        open.forEach((id, asked) -> {
            open.remove(id);
            asked.result().completeExceptionally(new ProgramException.Fatal(ended.join()));
        });
    }

    private String lastWords() {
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
            return "; its log can't be read";
        }
    }

    private static String shortened(String text) {
        return text.length() <= SHOWN ? text : text.substring(0, SHOWN) + "...";
    }
}
