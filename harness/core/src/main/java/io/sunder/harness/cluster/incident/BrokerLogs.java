package io.sunder.harness.cluster.incident;

import io.sunder.harness.broker.LogPatterns;
import io.sunder.harness.cluster.evidence.LogParser;
import io.sunder.harness.cluster.evidence.ServerLogs.LogLine;
import io.sunder.harness.cluster.incident.LogFinding.Kind;
import io.sunder.harness.cluster.incident.LoggedLeaders.LoggedState;
import io.sunder.harness.io.LinePattern;
import io.sunder.histories.history.event.LoggedChange;
import io.sunder.histories.history.event.LoggedChange.Truncated;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.history.read.TextLines;
import io.sunder.histories.verdict.Plurals;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The server logs of a Kafka cluster that Sunder did not start. A report shows them, and no verdict depends on them.
 * Times are relative to {@link #start}.
 */
public final class BrokerLogs {
    /** The logs of a report to which none were added. */
    public static final BrokerLogs NONE = new BrokerLogs(Optional.empty(), ZoneOffset.UTC);

    /** The parser expects a line that begins with a timestamp, but does not read it. */
    private static final String STAMP = "[0] ";

    /** A warning before a truncation. The groups are the partition, the offset and the high watermark. */
    private static final LinePattern BELOW_HIGH_WATERMARK =
            new LinePattern("Truncating (\\S+) to offset (\\d{1,18}) \\Qbelow high watermark\\E (\\d{1,18})");

    /** A leader's request to shrink the ISR. The groups are the partition and the high watermark. */
    private static final LinePattern SHRINKING_ISR =
            new LinePattern("\\[Partition (\\S+) broker=\\d+] \\QShrinking ISR\\E [^(]*\\(highWatermark: (\\d{1,18})");

    /** Log recovery cuts a segment before its first damaged batch. The groups are the partition and the offset. */
    private static final LinePattern DAMAGED_SEGMENT = new LinePattern(
            "LogLoader partition=([\\w.-]+), [^]]*] \\QCorruption found in segment\\E \\d+[^,]*, truncating to offset (\\d{1,18})");

    private static final LinePattern NODE_IN_LINE = new LinePattern(
            "\\[(?:\\w++\\Q id=\\E|\\w++ (?:\\S++ )?\\Qbroker=\\E|ReplicaFetcher \\QreplicaId=\\E)(\\d{1,9})[],]");
    private static final LinePattern NODE_IN_PATH =
            new LinePattern("(?:broker|kafka|controller)[-_]?(\\d{1,9})(?!\\.?\\d)");

    private final Optional<Instant> start;
    private final ZoneId zone;

    // Sets, because Kafka writes some lines to several files.
    private final Set<LogLine> lines = new LinkedHashSet<>();
    private final Map<String, Set<LoggedChange>> changes = new HashMap<>();
    private final Map<String, Set<Truncated>> announcedTruncations = new HashMap<>();
    private final LoggedLeaders leaders = new LoggedLeaders();
    private final LoggedRestarts restarts = new LoggedRestarts();
    private final LoggedFailures failures = new LoggedFailures();
    private final Set<Integer> loggedNodes = new HashSet<>();
    private final List<String> skippedFiles = new ArrayList<>();
    private final Set<String> damage = new LinkedHashSet<>();
    private long parsedChanges;
    private @Nullable List<LogFinding> findings;

    private BrokerLogs(Optional<Instant> start, ZoneId zone) {
        this.start = start;
        this.zone = zone;
    }

    /**
     * Reads log files, which may be compressed.
     *
     * @param historyStart the wall-clock time at time 0 of the history; if it is unknown, the logs start at time 0
     * @param zone the zone of the timestamps that have none
     * @throws io.sunder.histories.history.HistoryException if a file is unreadable or does not name its node, or if no
     *     file has a known line
     */
    public static BrokerLogs read(List<HistorySource> files, Optional<Instant> historyStart, ZoneId zone) {
        BrokerLogs logs = new BrokerLogs(
                historyStart.or(() -> files.stream()
                        .flatMap(file -> BrokerLogFiles.scan(file, zone, ignored -> {}, Stream::findFirst).stream())
                        .map(TimedLine::time)
                        .min(Comparator.naturalOrder())),
                zone);
        files.forEach(logs::add);
        if (logs.start.isEmpty() && !files.isEmpty() && BrokerLogFiles.startsWithLogText(files.get(0))) {
            throw files.get(0)
                    .error(
                            0,
                            "has no timestamp such as 2025-10-16 09:30:00 in any line, so the order of events is"
                                    + " unknown; give the brokers' own files, or put a timestamp before each line");
        }
        if (!files.isEmpty() && logs.skippedFiles.size() == files.size()) {
            throw files.get(0)
                    .error(
                            0,
                            "has no known line" + (files.size() == 1 ? "" : ", and neither has another file")
                                    + "; expected a history, or Kafka's server.log, state-change.log or controller.log, with"
                                    + " timestamps and with lines such as 'starts at leader epoch', 'Shrinking ISR' or"
                                    + " 'Truncating to offset'");
        }
        return logs;
    }

    private void add(HistorySource file) {
        Map<String, Integer> firstNodes = firstNodes(file);
        if (!BrokerLogFiles.scan(file, zone, damage::add, all -> add(file, all, firstNodes))) {
            skippedFiles.add(file.where());
        }
    }

    /** Returns the first node that each source in a file names. The later lines of a source are not parsed. */
    private Map<String, Integer> firstNodes(HistorySource file) {
        Map<String, Integer> bySource = new HashMap<>();
        TimedLine.Parser parser = new TimedLine.Parser(zone);
        try (TextLines in = TextLines.ofServers(file)) {
            BrokerLogFiles.texts(in)
                    .filter(text -> !bySource.containsKey(TimedLine.source(text)))
                    .forEach(text -> parser.next(text)
                            .ifPresent(line -> node(NODE_IN_LINE, line.text())
                                    .ifPresent(id -> bySource.putIfAbsent(line.source(), id))));
        }
        return bySource;
    }

    private static Optional<Integer> node(LinePattern pattern, String text) {
        return pattern.find(text).map(id -> Integer.valueOf(id.group(1)));
    }

    /**
     * Returns whether any line was known. A line that names no node belongs to the last one that its source named.
     *
     * @param firstNodes the first node that each source in the file names
     */
    private boolean add(HistorySource file, Stream<TimedLine> all, Map<String, Integer> firstNodes) {
        LogParser parser = new LogParser(LogPatterns.KAFKA, (partition, change) -> add(partition.toString(), change));
        long changesBefore = parsedChanges;
        Map<String, Integer> nodes = new HashMap<>(firstNodes);
        boolean anonymous = false;
        boolean known = false;
        boolean failed = false;
        for (var each = all.iterator(); each.hasNext(); ) {
            TimedLine line = each.next();
            node(NODE_IN_LINE, line.text()).ifPresent(id -> nodes.put(line.source(), id));
            int node = nodes.computeIfAbsent(
                    line.source(),
                    source -> node(NODE_IN_PATH, source + file.where()).orElse(-1));
            if (node < 0 && !firstNodes.isEmpty() && !BrokerLogFiles.ELECTION_OR_TRUNCATION.isIn(line.text())) {
                continue; // another service of the same Compose project
            }
            anonymous |= node < 0;
            loggedNodes.add(node);
            failed |= failures.add(node, line);
            long ms = Duration.between(start.orElseThrow(), line.time()).toMillis();
            addUnobserved(node, ms, line.text());
            parser.parse(node, ms, STAMP + line.text(), STAMP.length())
                    .ifPresent(text -> lines.add(new LogLine(ms, "node-" + node, text)));
            known |= restarts.add(node, TimeUnit.MILLISECONDS.toNanos(ms), line.text());
            known |= leaders.add(node, ms, line.text()) || (!known && parser.isImportant(line.text()));
        }
        known |= parsedChanges > changesBefore;
        if (known && anonymous) {
            throw file.error(0, "does not name its broker; give the file a name such as broker-2.log");
        }
        return known || failed;
    }

    /** Adds the changes that a run need not read from logs, because it observes the replicas. */
    private void addUnobserved(int node, long ms, String text) {
        long nanos = TimeUnit.MILLISECONDS.toNanos(ms);
        Optional<MatchResult> warning = BELOW_HIGH_WATERMARK.find(text);
        Optional<MatchResult> shrinking = SHRINKING_ISR.find(text);
        Optional<MatchResult> damage = DAMAGED_SEGMENT.find(text);
        if (warning.isPresent()) {
            add(warning.get().group(1), highWatermark(node, nanos, warning.get().group(3)));
            announcedTruncations
                    .computeIfAbsent(warning.get().group(1), name -> new LinkedHashSet<>())
                    .add(new Truncated(
                            node, nanos, Long.parseLong(warning.get().group(2)), OptionalLong.empty(), false));
        } else if (shrinking.isPresent()) {
            add(
                    shrinking.get().group(1),
                    highWatermark(node, nanos, shrinking.get().group(2)));
        } else if (damage.isPresent()) {
            long offset = Long.parseLong(damage.get().group(2));
            add(damage.get().group(1), new Truncated(node, nanos, offset, OptionalLong.empty(), true));
        }
    }

    private static LoggedChange highWatermark(int node, long nanos, String offset) {
        return new LoggedChange.AppliedState(node, nanos, -1, OptionalLong.of(Long.parseLong(offset)), false);
    }

    private void add(String partition, LoggedChange change) {
        changes.computeIfAbsent(partition, name -> new LinkedHashSet<>()).add(change);
        parsedChanges++;
    }

    /**
     * Returns the losses and failures by kind, then those of internal topics last, and otherwise by time. Of findings
     * with the same summary, only the first is returned.
     */
    public synchronized List<LogFinding> findings() {
        if (findings == null) {
            findings = List.copyOf(derivedFindings());
        }
        return findings;
    }

    private List<LogFinding> derivedFindings() {
        List<LogFinding> all = new ArrayList<>(failures.findings());
        for (String name : loggedPartitions()) {
            List<LoggedChange> byTime = LoggedRemovals.inOrder(changes(name));
            Instant zero = start.orElseThrow();
            all.addAll(LoggedRemovals.of(name, zero, byTime));
            all.addAll(new RecoveryLosses(name, zero, replicas(name), restarts.of(name, byTime), byTime, states(name))
                    .findings());
        }
        all.sort(Comparator.comparing(LogFinding::kind)
                .thenComparing(finding -> finding.subject().startsWith("__"))
                .thenComparing(LogFinding::time)
                .thenComparing(LogFinding::subject));
        Set<String> summaries = new HashSet<>();
        all.removeIf(finding -> !summaries.add(finding.summary()));
        return all;
    }

    private Set<String> loggedPartitions() {
        Set<String> names = new TreeSet<>(changes.keySet());
        names.addAll(restarts.partitions());
        return names;
    }

    /** Returns the brokers that logged a replica of a partition, and those that a line names as its leader or ISR. */
    private Set<Integer> replicas(String partition) {
        Set<Integer> replicas = new TreeSet<>(restarts.brokers(partition));
        changes(partition).forEach(change -> replicas.add(change.broker()));
        for (LoggedState state : states(partition)) {
            replicas.add(state.leader());
            replicas.addAll(state.isr());
        }
        replicas.remove(-1);
        return replicas;
    }

    /** Describes the first {@code limit} findings of each kind, and counts the others. The kinds are in their order. */
    public Map<Kind, List<String>> describeFindings(int limit) {
        Map<Kind, List<String>> byKind = new EnumMap<>(Kind.class);
        findings()
                .forEach(one -> byKind.computeIfAbsent(one.kind(), any -> new ArrayList<>())
                        .add(one.describe()));
        byKind.replaceAll((kind, all) -> all.size() <= limit
                ? all
                : Stream.concat(all.stream().limit(limit), Stream.of("... and " + (all.size() - limit) + " more"))
                        .toList());
        return byKind;
    }

    /** Says in one line what the logs show: their most serious finding. */
    public String headline() {
        List<LogFinding> all = findings();
        if (all.isEmpty()) {
            return damage.isEmpty()
                    ? "the logs show no truncation or failure, which does not prove that no record was lost"
                    : "parts of the logs cannot be read; the rest shows no truncation or failure";
        }
        return all.get(0).summary()
                + (all.size() == 1 ? "" : " (and " + Plurals.counted(all.size() - 1, "more finding") + ")");
    }

    /**
     * Returns a clause for each file that is damaged, for the brokers whose logs are missing, and for each file without
     * a known line, such as a rotated file of a quiet hour.
     */
    public List<String> notes() {
        List<String> notes = new ArrayList<>(damage);
        Set<Integer> missing = new TreeSet<>();
        loggedPartitions().forEach(name -> missing.addAll(replicas(name)));
        missing.removeAll(loggedNodes);
        if (!missing.isEmpty()) {
            notes.add("a loss may show only in the missing logs of " + (missing.size() == 1 ? "broker " : "brokers ")
                    + missing.stream().map(String::valueOf).collect(Collectors.joining(", ")));
        }
        skippedFiles.stream()
                .filter(file -> damage.stream().noneMatch(clause -> clause.startsWith(file + " ")))
                .forEach(file -> notes.add(file + " has no election, ISR change, truncation or failure"));
        return notes;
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
        Map<String, Integer> counts = names.stream()
                .collect(Collectors.toMap(name -> name, name -> changes(name).size()));
        sorted.sort(Comparator.comparing(counts::get, Comparator.reverseOrder()));
        return sorted;
    }

    /** Returns the role changes, truncations and other changes of a partition's replicas. */
    public List<LoggedChange> changes(String partition) {
        Set<LoggedChange> logged = changes.getOrDefault(partition, Set.of());
        record Cut(int broker, long offset) {}
        Map<Cut, Long> lastTimes = new HashMap<>();
        for (LoggedChange change : logged) {
            if (change instanceof Truncated cut) {
                lastTimes.merge(new Cut(cut.broker(), cut.truncatedTo()), cut.time(), Math::max);
            }
        }
        // A log at the level WARN has only the warning.
        Stream<Truncated> onlyAnnounced = announcedTruncations.getOrDefault(partition, Set.of()).stream()
                .filter(cut ->
                        lastTimes.getOrDefault(new Cut(cut.broker(), cut.truncatedTo()), Long.MIN_VALUE) < cut.time());
        return Stream.concat(logged.stream(), onlyAnnounced).toList();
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
