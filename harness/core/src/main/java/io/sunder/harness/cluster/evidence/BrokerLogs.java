package io.sunder.harness.cluster.evidence;

import io.sunder.harness.broker.LogPatterns;
import io.sunder.harness.cluster.evidence.LoggedLeaders.LoggedState;
import io.sunder.harness.cluster.evidence.ServerLogs.LogLine;
import io.sunder.histories.history.event.LoggedChange;
import io.sunder.histories.history.read.HistorySource;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The server logs of a Kafka cluster that Sunder did not start. A report shows them, and no verdict depends on them.
 * Times are relative to {@link #start}.
 */
public final class BrokerLogs {
    /** The logs of a report to which none were added. */
    public static final BrokerLogs NONE = new BrokerLogs(Optional.empty(), ZoneOffset.UTC);

    /** Kafka's own layout is {@code [2025-10-16 09:30:00,123] }; others differ in brackets, precision and zone. */
    private static final Pattern TIMESTAMP =
            Pattern.compile("^.{0,100}?(\\d{4}-\\d\\d-\\d\\d)[T ](\\d\\d:\\d\\d:\\d\\d)"
                    + "(?:[.,](\\d{1,9}))?(Z|[+-]\\d\\d:?\\d\\d)?]? ");

    private static final Pattern NODE_IN_LINE =
            Pattern.compile("\\[(?:\\w+ id|\\w+ (?:\\S+ )?broker|ReplicaFetcher replicaId)=(\\d{1,9})[],]");
    private static final Pattern NODE_IN_PATH = Pattern.compile("(?:broker|kafka)[-_]?(\\d{1,9})(?!\\.?\\d)");

    private final Optional<Instant> start;
    private final ZoneId zone;

    // Sets, because Kafka writes some lines to several files.
    private final Set<LogLine> lines = new LinkedHashSet<>();
    private final Map<String, Set<LoggedChange>> changes = new HashMap<>();
    private final LoggedLeaders leaders = new LoggedLeaders();
    private long parsedChanges;

    /** A line with a timestamp, and the text after that. */
    private record TimedLine(Instant time, String text) {}

    private BrokerLogs(Optional<Instant> start, ZoneId zone) {
        this.start = start;
        this.zone = zone;
    }

    /**
     * Reads log files, which may be compressed.
     *
     * @param historyStart the wall-clock time at time 0 of the history; if it is unknown, the logs start at time 0
     * @param zone the zone of the timestamps that have none
     * @throws io.sunder.histories.history.HistoryException if a file is unreadable, has no known line, or does not name
     *     its node
     */
    public static BrokerLogs read(List<HistorySource> files, Optional<Instant> historyStart, ZoneId zone) {
        BrokerLogs logs = new BrokerLogs(
                historyStart.or(() -> files.stream()
                        .flatMap(file -> scan(file, zone, Stream::findFirst).stream())
                        .map(TimedLine::time)
                        .min(Comparator.naturalOrder())),
                zone);
        files.forEach(logs::add);
        return logs;
    }

    private static <T> T scan(HistorySource file, ZoneId zone, Function<Stream<TimedLine>, T> action) {
        try (BufferedReader in =
                new BufferedReader(new InputStreamReader(file.content().bytes(), StandardCharsets.UTF_8))) {
            return action.apply(in.lines().flatMap(line -> timed(line, zone).stream()));
        } catch (IOException e) {
            throw file.unreadable(0, e);
        } catch (UncheckedIOException e) {
            throw file.unreadable(0, Objects.requireNonNull(e.getCause()));
        }
    }

    private static Optional<TimedLine> timed(String line, ZoneId zone) {
        Matcher stamp = TIMESTAMP.matcher(line);
        if (!stamp.find()) {
            return Optional.empty();
        }
        try {
            LocalDateTime local = LocalDateTime.parse(
                    stamp.group(1) + "T" + stamp.group(2) + (stamp.group(3) == null ? "" : "." + stamp.group(3)));
            ZoneId own = stamp.group(4) == null ? zone : ZoneOffset.of(stamp.group(4));
            return Optional.of(new TimedLine(local.atZone(own).toInstant(), line.substring(stamp.end())));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    private void add(HistorySource file) {
        Optional<Integer> node = scan(
                        file,
                        zone,
                        all -> all.flatMap(line -> node(NODE_IN_LINE, line.text).stream())
                                .findFirst())
                .or(() -> node(NODE_IN_PATH, file.where()));
        if (!scan(file, zone, all -> add(all, node.orElse(-1)))) {
            throw file.error(
                    0,
                    "has no known line; expected a server.log, state-change.log or controller.log of Kafka,"
                            + " with timestamps and with lines such as 'starts at leader epoch', 'Shrinking ISR' or 'Truncating to offset'");
        }
        if (node.isEmpty()) {
            throw file.error(0, "does not name its broker; give the file a name such as broker-2.log");
        }
    }

    private static Optional<Integer> node(Pattern pattern, String text) {
        return pattern.matcher(text).results().findFirst().map((MatchResult id) -> Integer.valueOf(id.group(1)));
    }

    /** Returns whether any line was known. A line that names no node belongs to the last one that was named. */
    private boolean add(Stream<TimedLine> file, int firstNode) {
        LogParser parser = new LogParser(LogPatterns.KAFKA, (partition, change) -> {
            changes.computeIfAbsent(partition.toString(), name -> new LinkedHashSet<>())
                    .add(change);
            parsedChanges++;
        });
        long changesBefore = parsedChanges;
        int node = firstNode;
        boolean known = false;
        for (var each = file.iterator(); each.hasNext(); ) {
            TimedLine line = each.next();
            node = node(NODE_IN_LINE, line.text).orElse(node);
            long ms = Duration.between(start.orElseThrow(), line.time).toMillis();
            String name = "node-" + node;
            String stamp = "[" + line.time + "] ";
            parser.parse(node, ms, stamp + line.text, stamp.length())
                    .ifPresent(text -> lines.add(new LogLine(ms, name, text)));
            known |= leaders.add(node, ms, line.text) || (!known && parser.isImportant(line.text));
        }
        return known || parsedChanges > changesBefore;
    }

    /** Returns the wall-clock time at time 0, or empty if there are no logs and it is unknown. */
    public Optional<Instant> start() {
        return start;
    }

    /** Returns the important lines, by time. */
    public List<LogLine> lines() {
        return lines.stream().sorted(Comparator.comparingLong(LogLine::ms)).toList();
    }

    /** Returns the partitions that the logs mention, those with the most changes first. */
    public List<String> partitions() {
        Set<String> names = new TreeSet<>(changes.keySet());
        names.addAll(leaders.partitions());
        List<String> sorted = new ArrayList<>(names);
        sorted.sort(Comparator.comparingInt((String name) -> -changes(name).size()));
        return sorted;
    }

    /** Returns the role changes, truncations and other changes of a partition's replicas. */
    public List<LoggedChange> changes(String partition) {
        return List.copyOf(changes.getOrDefault(partition, Set.of()));
    }

    /** Returns the leaders and ISRs of a partition, by time. */
    public List<LoggedState> states(String partition) {
        return leaders.states(partition);
    }

    /** Returns the ISRs that leaders of a partition have requested, which the controller need not have granted. */
    public List<LoggedState> requests(String partition) {
        return leaders.requests(partition);
    }
}
