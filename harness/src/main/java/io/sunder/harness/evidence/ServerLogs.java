package io.sunder.harness.evidence;

import io.sunder.harness.cluster.NodeFiles;
import io.sunder.harness.target.LogPatterns;
import io.sunder.harness.target.Node;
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
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Follows the logs of all nodes. Their decisive lines go into {@value #FILE}, with the run's time; elections and truncations are
 * also handed on as rows for the history. Thread-safe.
 */
public final class ServerLogs {
    /** In a run's folder; each line is a {@link LogLine} as JSON. */
    public static final String FILE = "log-lines.jsonl";

    private static final int MOST_CHARS = 400;
    private static final int MOST_BYTES_AT_ONCE = 4 << 20;
    private static final int MOST_TROUBLE = 5_000;
    private static final int SHAPE_CHARS = 100;

    /**
     * One line of a node's log.
     *
     * @param ms since the run's start; negative while the cluster starts
     * @param node such as {@code broker-3}
     */
    public record LogLine(long ms, String node, String text) {}

    /** How far the logs of a cluster have been read; it may serve one run after another. */
    public static final class LogPositions {
        private final Path folder;
        private final List<Node> nodes;
        private final Map<Node, Long> read = new ConcurrentHashMap<>();

        /** @param folder the one that has {@code nodes} */
        public LogPositions(Path folder, List<Node> nodes) {
            this.folder = folder;
            this.nodes = nodes;
        }

        /** Returns what brings them back to where they are now, so that the lines in between are read once more. */
        public Runnable mark() {
            Map<Node, Long> marked = Map.copyOf(read);
            return () -> nodes.forEach(node -> read.put(node, marked.getOrDefault(node, 0L)));
        }
    }

    private final Path run;
    private final LogPatterns patterns;
    private final Instant start;
    private final boolean skewed;
    private final BiConsumer<String, Map<String, Object>> rows;
    private final LogPositions logs;
    private final Set<String> troubles = new HashSet<>();
    private long lastLookMs = Long.MIN_VALUE;

    /**
     * @param run the run's folder
     * @param start the wall clock at the run's time 0
     * @param skewed whether nodes' clocks may be wrong; then a line whose time can't be true gets that at which it is read
     * @param rows takes a partition and what its replica did, as {@link io.sunder.histories.check.ReplicaTimeline} reads it
     */
    public ServerLogs(
            Path run,
            LogPositions logs,
            LogPatterns patterns,
            Instant start,
            boolean skewed,
            BiConsumer<String, Map<String, Object>> rows) {
        this.run = run;
        this.patterns = patterns;
        this.start = start;
        this.skewed = skewed;
        this.rows = rows;
        this.logs = logs;
    }

    /**
     * Reads what is new; call it a few times a second.
     *
     * @param now since the run's start
     * @throws UncheckedIOException if a log can't be read or the lines can't be written
     */
    public synchronized void look(Duration now) {
        try {
            StringBuilder kept = new StringBuilder();
            for (Node node : logs.nodes) {
                for (String line : news(node)) {
                    take(node, line, now.toMillis())
                            .ifPresent(one -> kept.append(JsonMapper.shared().writeValueAsString(one))
                                    .append('\n'));
                }
            }
            lastLookMs = now.toMillis();
            if (!kept.isEmpty()) {
                Files.writeString(run.resolve(FILE), kept, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whole lines only: the rest of the last one comes later. */
    private List<String> news(Node node) throws IOException {
        File file = NodeFiles.of(logs.folder, node).log().toFile();
        long from = logs.read.getOrDefault(node, 0L);
        long fresh = file.length() - from;
        if (fresh <= 0) {
            return List.of();
        }
        byte[] bytes = new byte[(int) Math.min(MOST_BYTES_AT_ONCE, fresh)];
        try (RandomAccessFile log = new RandomAccessFile(file, "r")) {
            log.seek(from);
            log.readFully(bytes);
        }
        int end = bytes.length;
        while (end > 0 && bytes[end - 1] != '\n') {
            end--;
        }
        logs.read.put(node, from + (end == 0 && bytes.length == MOST_BYTES_AT_ONCE ? bytes.length : end));
        return new String(bytes, 0, end, StandardCharsets.UTF_8).lines().toList();
    }

    private Optional<LogLine> take(Node node, String whole, long nowMs) {
        String line = head(whole.replace(logs.folder + "/", ""), MOST_CHARS);
        Matcher stamp = patterns.stamp().matcher(line);
        if (!stamp.find()) {
            return Optional.empty();
        }
        long told = Duration.between(start, Instant.parse(stamp.group(1))).toMillis();
        long ms = skewed && (told < lastLookMs || told > nowMs) ? nowMs : told;
        String text = line.substring(stamp.end());
        boolean kept = tell(node, line, ms)
                || patterns.decisive().matcher(line).find()
                || (troubles.size() < MOST_TROUBLE
                        && patterns.trouble().matcher(line).find()
                        && troubles.add(node.id() + " " + ms / 1000 + head(text.replaceAll("\\d+", ""), SHAPE_CHARS)));
        return kept ? Optional.of(new LogLine(ms, node.name(), text)) : Optional.empty();
    }

    private static String head(String text, int most) {
        return text.length() <= most ? text : text.substring(0, most) + "...";
    }

    /** Hands on an election or a truncation, if the line tells of one. */
    private boolean tell(Node node, String line, long ms) {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("replica", node.id());
        row.put("at", TimeUnit.MILLISECONDS.toNanos(ms));
        Matcher role = patterns.role().matcher(line);
        if (role.find()) {
            row.put("role", role.group("role").toLowerCase(Locale.ROOT));
            List.of("epoch", "leo", "hw").forEach(name -> row.put(name, Long.valueOf(role.group(name))));
            rows.accept(role.group("key"), row);
            return true;
        }
        Matcher truncation = patterns.truncation().matcher(line);
        if (truncation.find()) {
            row.put("truncated-to", Long.valueOf(truncation.group("to")));
            Optional.ofNullable(truncation.group("from")).ifPresent(from -> row.put("leo", Long.valueOf(from)));
            rows.accept(truncation.group("key"), row);
            return true;
        }
        return false;
    }

    /** The lines that a run has kept, of all nodes by time; none if it has no such file. A torn last line is left out. */
    public static List<LogLine> kept(Path run) throws IOException {
        if (!Files.isRegularFile(run.resolve(FILE))) {
            return List.of();
        }
        String text = new String(Files.readAllBytes(run.resolve(FILE)), StandardCharsets.UTF_8);
        try {
            return text.substring(0, text.lastIndexOf('\n') + 1)
                    .lines()
                    .map(line -> JsonMapper.shared().readValue(line, LogLine.class))
                    .sorted(Comparator.comparingLong(LogLine::ms))
                    .toList();
        } catch (JacksonException e) {
            throw new IOException(run.resolve(FILE) + " is damaged: " + e.getOriginalMessage(), e);
        }
    }
}
