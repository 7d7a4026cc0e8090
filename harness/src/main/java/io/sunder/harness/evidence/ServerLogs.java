package io.sunder.harness.evidence;

import io.sunder.harness.cluster.NodeFiles;
import io.sunder.harness.target.LogPatterns;
import io.sunder.harness.target.Node;
import io.sunder.harness.target.StateFile;
import io.sunder.harness.yaml.SecretSettings;
import io.sunder.histories.history.LoggedChange;
import io.sunder.histories.history.PartitionName;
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
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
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

    private static final int MAX_LINE_CHARS = 400;
    private static final int MAX_READ_BYTES = 4 << 20;
    private static final int MAX_WARNINGS = 5_000;
    private static final int WARNING_PREFIX_CHARS = 100;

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

        /** Returns an action that rewinds to the current positions, so that later lines are read again. */
        public Runnable mark() {
            Map<Node, Long> marked = Map.copyOf(read);
            return () -> nodes.forEach(node -> read.put(node, marked.getOrDefault(node, 0L)));
        }
    }

    private final Path run;
    private final LogPatterns patterns;
    private final Instant start;
    private final boolean skewed;
    private final BiConsumer<PartitionName, LoggedChange> events;
    private final LogPositions logs;
    private final Set<String> seenWarnings = new HashSet<>();

    /** The partition epoch of the last AlterPartition response that a leader has applied, by node and partition. */
    private final Map<String, String> alteredEpochs = new HashMap<>();

    /** The replicas that have begun to reload their producer snapshots, by node and partition. */
    private final Set<String> reloading = new HashSet<>();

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
        this.events = events;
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

    /** Returns a warning if the logs of some nodes have no line in the expected format, and so yield no evidence. */
    public Optional<String> unusableLogs() {
        List<String> names = logs.nodes.stream()
                .filter(node -> NodeFiles.of(logs.directory, node)
                        .logHead()
                        .lines()
                        .noneMatch(patterns.timestamp().asPredicate()))
                .map(Node::name)
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of("the server.log of " + String.join(", ", names) + " has no line in Sunder's format, so"
                        + " the elections and truncations that nodes log are missing; the target's jars must include"
                        + " Log4j 2 or reload4j, and one SLF4J binding for it");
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
        String line = head(rawLine.replace(logs.directory + "/", ""), MAX_LINE_CHARS);
        Matcher stamp = patterns.timestamp().matcher(line);
        if (!stamp.find()) {
            return Optional.empty();
        }
        long loggedMs = Duration.between(start, Instant.parse(stamp.group(1))).toMillis();
        long ms = skewed && (loggedMs < lastPollMs || loggedMs > nowMs) ? nowMs : loggedMs;
        String text = line.substring(stamp.end());
        long nanos = TimeUnit.MILLISECONDS.toNanos(ms);
        boolean kept = reportReplicaEvent(node, line, nanos)
                || reportReplacement(node, rawLine, nanos)
                || reportReappliedState(node, rawLine, nanos)
                || reportFailedFlush(node, rawLine, nanos)
                || reportFutureStart(node, rawLine, nanos)
                || patterns.important().stream()
                        .anyMatch(pattern -> pattern.matcher(line).find())
                || (seenWarnings.size() < MAX_WARNINGS
                        && patterns.warning().matcher(line).find()
                        && seenWarnings.add(
                                node.id() + " " + ms / 1000 + head(text.replaceAll("\\d+", ""), WARNING_PREFIX_CHARS)));
        return kept ? Optional.of(new LogLine(ms, node.name(), SecretSettings.maskedText(text))) : Optional.empty();
    }

    private static String head(String text, int maxChars) {
        return text.length() <= maxChars ? text : text.substring(0, maxChars) + "...";
    }

    /** Reports the election, truncation or resignation that a line describes, and returns whether there was one. */
    private boolean reportReplicaEvent(Node node, String line, long nanos) {
        Matcher role = patterns.role().matcher(line);
        if (role.find()) {
            return report(
                    role,
                    new LoggedChange.RoleChange(
                            node.id(),
                            nanos,
                            LoggedChange.Role.valueOf(role.group("role").toUpperCase(Locale.ROOT)),
                            number(role, "epoch"),
                            number(role, "leo"),
                            number(role, "hw")));
        }
        Matcher truncation = patterns.truncation().matcher(line);
        if (truncation.find()) {
            OptionalLong from = truncation.group("from") == null
                    ? OptionalLong.empty()
                    : OptionalLong.of(number(truncation, "from"));
            return report(
                    truncation,
                    new LoggedChange.Truncated(node.id(), nanos, number(truncation, "to"), from, false, false));
        }
        Matcher unloaded = LogPatterns.UNLOADED_COORDINATOR.matcher(line);
        if (unloaded.find()) {
            return report(unloaded, new LoggedChange.Resignation(node.id(), nanos, number(unloaded, "epoch")));
        }
        return false;
    }

    /** Reports a line in which Kafka replaces a log or deletes its segments. The offsets end a long line. */
    private boolean reportReplacement(Node node, String rawLine, long nanos) {
        Matcher blocked = LogPatterns.BLOCKED_PROMOTION.matcher(rawLine);
        if (blocked.find()) {
            return report(blocked, new LoggedChange.BlockedPromotion(node.id(), nanos));
        }
        Matcher promotion = LogPatterns.PROMOTION.matcher(rawLine);
        if (promotion.find()) {
            long to = number(promotion, "to");
            long from = number(promotion, "from");
            return to >= from
                    || report(
                            promotion,
                            new LoggedChange.Truncated(node.id(), nanos, to, OptionalLong.of(from), true, false));
        }
        Matcher begun = LogPatterns.BEGUN_MOVE.matcher(rawLine);
        if (begun.find()) {
            return report(begun, new LoggedChange.BegunMove(node.id(), nanos));
        }
        Matcher move = LogPatterns.COMPLETED_MOVE.matcher(rawLine);
        if (move.find()) {
            return report(move, new LoggedChange.CompletedMove(node.id(), nanos, number(move, "leo")));
        }
        Matcher recovery = LogPatterns.FAILED_RECOVERY.matcher(rawLine);
        if (recovery.find()) {
            return report(
                    recovery,
                    new LoggedChange.Truncated(
                            node.id(), nanos, number(recovery, "to"), OptionalLong.empty(), false, true));
        }
        return false;
    }

    /** Reports a line in which a leader applies a state that it already has from an AlterPartition response. */
    private boolean reportReappliedState(Node node, String rawLine, long nanos) {
        Matcher altered = LogPatterns.ALTERED_ISR.matcher(rawLine);
        if (altered.find()) {
            alteredEpochs.put(node.id() + " " + altered.group("partition"), altered.group("epoch"));
            return false;
        }
        Matcher update = LogPatterns.LEADER_UPDATE.matcher(rawLine);
        if (!update.find()
                || !alteredEpochs.remove(node.id() + " " + update.group("partition"), update.group("epoch"))) {
            return false;
        }
        return report(
                update,
                new LoggedChange.ReappliedState(node.id(), nanos, number(update, "epoch"), number(update, "hw")));
    }

    /** Reports a line in which a future log deletes the producer snapshot with which it starts from the remote tier. */
    private boolean reportFutureStart(Node node, String rawLine, long nanos) {
        Matcher reloaded = LogPatterns.RELOADED_SNAPSHOTS.matcher(rawLine);
        if (reloaded.find()) {
            reloading.add(node.id() + " " + reloaded.group("partition"));
            return false;
        }
        Matcher deleted = LogPatterns.DELETED_SNAPSHOT.matcher(rawLine);
        if (!deleted.find()
                || !reloading.remove(node.id() + " " + deleted.group("partition"))
                || deleted.group("future") == null) {
            return false;
        }
        return report(deleted, new LoggedChange.FutureStart(node.id(), nanos, number(deleted, "offset")));
    }

    private boolean reportFailedFlush(Node node, String rawLine, long nanos) {
        Matcher flush = LogPatterns.FAILED_FLUSH.matcher(rawLine);
        return flush.find() && report(flush, new LoggedChange.FailedFlush(node.id(), nanos, number(flush, "offset")));
    }

    /** Reports a change of the partition that a line names, and returns true. */
    private boolean report(Matcher line, LoggedChange change) {
        events.accept(new PartitionName(line.group("partition")), change);
        return true;
    }

    private static long number(Matcher line, String group) {
        return Long.parseLong(line.group(group));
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
