package io.sunder.harness.cluster.incident;

import io.sunder.harness.broker.LogPatterns;
import io.sunder.harness.cluster.incident.LogFinding.Kind;
import io.sunder.harness.io.LinePattern;
import io.sunder.harness.io.yaml.SecretSettings;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds failed log directories, fatal exits, failed threads, unclean shutdowns and unclean elections in log lines. */
final class LoggedFailures {
    /** The group is the log directory, without the path of a checkpoint file in it. */
    private static final LinePattern FAILED_DIRECTORY = new LinePattern(
            "(?:\\QError while\\E|\\QFailed to \\E(?:create|clean)|\\QDisk error while\\E|\\QStopping serving\\E) [^:]{0,400}?"
                    + "(?:in dir|log dir|checkpoint file|data directory|locking directory) (\\S*?[/\\\\]\\S*?)"
                    + "(?:(?:[/\\\\][\\w.-]+-\\d+[/\\\\]leader-epoch|[/\\\\][\\w-]+)-checkpoint)?[:,.]?(?:\\s|$)");

    /** The group is the reason, without the logger's name. */
    private static final LinePattern FATAL_EXIT = new LinePattern(
            "(?:\\QShutdown broker because\\E|\\QEncountered fatal fault:\\E|\\QExiting Kafka due to\\E|\\QTerminating due to\\E"
                    + "|\\QHalting because\\E|\\QShutting down because\\E|(?=\\QFatal error during\\E \\w+ startup)) ?"
                    + "(.+?)\\.?(?: Prepare to shutdown.*| \\([\\w.$]+\\).*)?$");

    /** The JVM prints these lines without a level, so they can follow the stack trace of another entry. */
    private static final LinePattern JVM_ENTRY =
            new LinePattern("\\QException in thread\\E \"|\\QTerminating due to \\E");

    /**
     * The lines of KafkaThread, KafkaScheduler, ShutdownableThread and the JVM on an uncaught exception, and any error
     * of the JVM that Kafka has caught. The group that matches, if any, is the thread's name.
     */
    private static final LinePattern FAILED_THREAD =
            new LinePattern("\\QUncaught exception in\\E (?:thread|scheduled task) '([^']{1,200})'"
                    + "|\\[([^\\[\\]]{1,200})]:? \\QError due to\\E(?: \\(|$)"
                    + "|(?:Exception|UncaughtExceptionHandler)\\Q in thread \\E\"([^\"]{1,200})\""
                    + "|\\b\\Qjava.lang.\\E(?:OutOfMemory|StackOverflow|Internal)Error\\b");

    /** Kafka recovers its metadata log at every start. */
    private static final LinePattern UNCLEAN_SHUTDOWN = new LinePattern(
            "\\QRecovering\\E \\d+ logs from|partition=(?!__cluster_metadata)[^]]*] \\QRecovering\\E unflushed segment");

    /** The lines of the controller and of the new leader. Some releases also call an election from the ELR unclean. */
    private static final LinePattern UNCLEAN_ELECTION = new LinePattern(
            "UNCLEAN partition change for ([\\w.-]+).* leader: -?\\d+ -> (\\d{1,9}).* \\Q-> RECOVERING\\E"
                    + "|The topic partition (\\S+) was \\Qmarked as RECOVERING\\E");

    /** An entry, with a detail from a later line: the innermost exception, or the offset of an election. */
    private record Failure(Kind kind, String subject, int node, Instant time, String summary, String detail) {
        Failure with(String newDetail) {
            return new Failure(kind, subject, node, time, summary, newDetail);
        }
    }

    private final List<Failure> failures = new ArrayList<>();

    /** By node, the index of the failure whose stack trace may follow. */
    private final Map<Integer, Integer> awaitingCause = new HashMap<>();

    /** By broker and partition, the index of the unclean election whose role change follows. */
    private final Map<Map.Entry<Integer, String>, Integer> awaitingOffset = new HashMap<>();

    /** Returns whether a line reports a fatal exit, a failed log directory or thread, or an unclean election. */
    static boolean isFailure(String text) {
        return Stream.of(FATAL_EXIT, FAILED_DIRECTORY, FAILED_THREAD, UNCLEAN_ELECTION)
                .anyMatch(pattern -> pattern.isIn(text));
    }

    /** Adds the next line of a node, and returns whether it reports a failure. */
    boolean add(int node, TimedLine line) {
        int before = failures.size();
        if (awaitingCause.containsKey(node) && (line.hasLevel() || JVM_ENTRY.isIn(line.text()))) {
            awaitingCause.remove(node);
        }
        if (!awaitingCause.containsKey(node)) {
            addEntry(node, line.time(), line.text());
        }
        if (awaitingCause.containsKey(node)) {
            int index = awaitingCause.get(node);
            line.exception()
                    .filter(cause -> !failures.get(index).summary.contains(cause))
                    .ifPresent(cause -> failures.set(index, failures.get(index).with(": " + cause)));
        }
        if (!awaitingOffset.isEmpty()) {
            addOffset(node, line.text());
        }
        return failures.size() > before;
    }

    private void addOffset(int node, String text) {
        Optional<MatchResult> role = LogPatterns.KAFKA.role().find(text);
        Integer index = role.isPresent()
                ? awaitingOffset.remove(Map.entry(node, role.get().group("partition")))
                : null;
        if (index != null) {
            failures.set(
                    index,
                    failures.get(index)
                            .with(", with log end offset " + role.get().group("leo")));
        }
    }

    private void addEntry(int node, Instant time, String text) {
        Optional<MatchResult> exit = FATAL_EXIT.find(text);
        Optional<MatchResult> directory = FAILED_DIRECTORY.find(text);
        Optional<MatchResult> election = UNCLEAN_ELECTION.find(text);
        Optional<MatchResult> thread = FAILED_THREAD.find(text);
        String broker = node < 0 ? "a broker" : "broker " + node;
        String name = node < 0 ? "a node" : "node " + node;
        if (exit.isPresent()) {
            awaitingCause.put(node, failures.size());
            String summary = name + " exited: " + exit.get().group(1);
            failures.add(new Failure(Kind.FATAL_EXIT, "", node, time, summary, ""));
        } else if (directory.isPresent()) {
            awaitingCause.put(node, failures.size());
            String summary = "the log directory " + directory.get().group(1) + " of " + broker + " failed";
            failures.add(new Failure(Kind.FAILED_DISK, directory.get().group(1), node, time, summary, ""));
        } else if (thread.isPresent()) {
            awaitingCause.put(node, failures.size());
            String which = Stream.of(
                            thread.get().group(1),
                            thread.get().group(2),
                            thread.get().group(3))
                    .filter(Objects::nonNull)
                    .findFirst()
                    .map("the thread "::concat)
                    .orElse("a thread");
            failures.add(new Failure(Kind.FAILED_THREAD, "", node, time, which + " of " + name + " failed", ""));
        } else if (election.isPresent()) {
            boolean ofController = election.get().group(1) != null;
            String partition = election.get().group(ofController ? 1 : 3);
            int leader = ofController ? Integer.parseInt(election.get().group(2)) : node;
            String summary = "committed records of " + partition + " may have been lost: "
                    + (ofController ? "broker " + leader : broker) + " became leader in an unclean election";
            if (!ofController) {
                awaitingOffset.put(Map.entry(node, partition), failures.size());
            }
            failures.add(new Failure(Kind.UNCLEAN_ELECTION, partition, leader, time, summary, ""));
        } else if (UNCLEAN_SHUTDOWN.isIn(text)) {
            String summary = broker + " started after an unclean shutdown";
            failures.add(new Failure(Kind.UNCLEAN_SHUTDOWN, "", node, time, summary, ""));
        }
    }

    /** Kafka logs a failure in several entries. One without a detail is omitted if another has one. */
    List<LogFinding> findings() {
        Set<String> explained = failures.stream()
                .filter(failure -> !failure.detail.isEmpty())
                .map(Failure::summary)
                .collect(Collectors.toSet());
        return failures.stream()
                .filter(failure -> !failure.detail.isEmpty() || !explained.contains(failure.summary))
                .map(failure -> new LogFinding(
                        failure.kind,
                        failure.subject,
                        failure.node,
                        failure.time,
                        OptionalLong.empty(),
                        SecretSettings.maskedText(failure.summary + failure.detail),
                        ""))
                .toList();
    }
}
