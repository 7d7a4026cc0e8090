package io.sunder.harness.cluster.evidence;

import io.sunder.harness.broker.LogPatterns;
import io.sunder.harness.broker.Node;
import io.sunder.harness.cluster.NodeFiles;
import io.sunder.harness.io.files.StateFile;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.event.LoggedChange;
import io.sunder.histories.history.event.MissingEvidence;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tails the server logs of all nodes. Important lines are written to {@value #FILE} with the run's time. Elections and
 * truncations are also reported as history events. Thread-safe.
 */
public final class ServerLogs {
    /** The file in the run directory. Each line is a {@link LogLine} in JSON. */
    public static final String FILE = "log-lines.jsonl";

    private static final int MAX_READ_BYTES = 4 << 20;

    /**
     * One line of a server log.
     *
     * @param ms the milliseconds since the start of the run; negative during cluster startup
     * @param node the node's name, such as {@code broker-3}
     */
    public record LogLine(long ms, String node, String text) {}

    /** The read positions in a cluster's server logs. They carry over between runs on a reused cluster. */
    public static final class LogPositions {
        private final Path directory;
        private final List<Node> nodes;
        private final Map<Node, Long> read = new ConcurrentHashMap<>();

        /** Starts at the beginning of each log. {@code directory} contains {@code nodes}. */
        public LogPositions(Path directory, List<Node> nodes) {
            this.directory = directory;
            this.nodes = nodes;
        }
    }

    private final Path run;
    private final LogPatterns patterns;
    private final Instant start;
    private final boolean skewed;
    private final LogParser parser;
    private final LogPositions logs;

    private long lastPollMs = Long.MIN_VALUE;

    /**
     * Creates a tailer.
     *
     * @param run the run directory
     * @param start the wall-clock time at run time 0
     * @param skewed whether node clocks may be skewed; if so, an impossible timestamp is replaced by the time of
     *     reading
     * @param events receives the changes of replicas
     */
    public ServerLogs(
            Path run,
            LogPositions logs,
            LogPatterns patterns,
            Instant start,
            boolean skewed,
            BiConsumer<PartitionName, LoggedChange> events) {
        this.run = run;
        this.patterns = patterns;
        this.start = start;
        this.skewed = skewed;
        this.parser = new LogParser(patterns, events);
        this.logs = logs;
    }

    /**
     * Reads new log lines. Call it several times a second.
     *
     * @param now the time since the start of the run
     * @throws UncheckedIOException if a log cannot be read or the output cannot be written
     */
    public synchronized void poll(Duration now) {
        try {
            StringBuilder kept = new StringBuilder();
            for (Node node : logs.nodes) {
                for (String line : newLines(node)) {
                    parse(node, line, now.toMillis())
                            .ifPresent(one -> kept.append(JsonMapper.shared().writeValueAsString(one))
                                    .append('\n'));
                }
            }
            lastPollMs = now.toMillis();
            if (!kept.isEmpty()) {
                Files.writeString(run.resolve(FILE), kept, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns the missing evidence if the logs of some nodes have no line in the expected format, and so yield no
     * evidence.
     */
    public Optional<MissingEvidence> unusableLogs() {
        List<String> names = logs.nodes.stream()
                .filter(node -> NodeFiles.of(logs.directory, node)
                        .logHead()
                        .lines()
                        .noneMatch(patterns.timestamp().asPredicate()))
                .map(Node::name)
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(MissingEvidence.ofObserver("the server.log of " + String.join(", ", names)
                        + " has no line in Sunder's format; the target's jars must include Log4j 2 or reload4j, and"
                        + " one SLF4J binding for it"));
    }

    /** Returns the new complete lines. An incomplete last line is read by a later call. */
    private List<String> newLines(Node node) throws IOException {
        File file = NodeFiles.of(logs.directory, node).log().toFile();
        long from = logs.read.getOrDefault(node, 0L);
        long fresh = file.length() - from;
        if (fresh <= 0) {
            return List.of();
        }
        byte[] bytes = new byte[(int) Math.min(MAX_READ_BYTES, fresh)];
        try (RandomAccessFile log = new RandomAccessFile(file, "r")) {
            log.seek(from);
            log.readFully(bytes);
        }
        int end = bytes.length;
        while (end > 0 && bytes[end - 1] != '\n') {
            end--;
        }
        logs.read.put(node, from + (end == 0 && bytes.length == MAX_READ_BYTES ? bytes.length : end));
        return new String(bytes, 0, end, StandardCharsets.UTF_8).lines().toList();
    }

    private Optional<LogLine> parse(Node node, String rawLine, long nowMs) {
        String line = rawLine.replace(logs.directory + "/", "");
        Matcher stamp = patterns.timestamp().matcher(line);
        if (!stamp.find()) {
            return Optional.empty();
        }
        long loggedMs = Duration.between(start, Instant.parse(stamp.group(1))).toMillis();
        long ms = skewed && (loggedMs < lastPollMs || loggedMs > nowMs) ? nowMs : loggedMs;
        return parser.parse(node.id(), ms, line, stamp.end()).map(text -> new LogLine(ms, node.name(), text));
    }

    /** Returns the saved lines in time order, or none if the file is absent. Skips an incomplete last line. */
    public static List<LogLine> kept(Path run) throws IOException {
        return StateFile.read(run.resolve(FILE), ServerLogs::parse).orElse(List.of());
    }

    private static List<LogLine> parse(byte[] content) throws IOException {
        String text = new String(content, StandardCharsets.UTF_8);
        List<LogLine> lines = new ArrayList<>();
        for (String line : text.substring(0, text.lastIndexOf('\n') + 1).lines().toList()) {
            lines.add(StateFile.json(line.getBytes(StandardCharsets.UTF_8), LogLine.class));
        }
        lines.sort(Comparator.comparingLong(LogLine::ms));
        return lines;
    }
}
