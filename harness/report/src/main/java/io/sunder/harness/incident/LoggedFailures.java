package io.sunder.harness.incident;

import io.sunder.harness.broker.LogPatterns;
import io.sunder.harness.incident.LogFinding.Kind;
import io.sunder.harness.io.yaml.SecretSettings;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds failed log directories, fatal exits, failed threads, unclean shutdowns and unclean elections in log lines. */
final class LoggedFailures {
    /** The group is the log directory, without the path of a checkpoint file in it. */
    private static final Pattern FAILED_DIRECTORY =
            Pattern.compile("(?:Error while|Failed to (?:create|clean)|Disk error while|Stopping serving) [^:]{0,400}?"
                    + "(?:in dir|log dir|checkpoint file|data directory|locking directory) (\\S*?[/\\\\]\\S*?)"
                    + "(?:(?:[/\\\\][\\w.-]+-\\d+[/\\\\]leader-epoch|[/\\\\][\\w-]+)-checkpoint)?[:,.]?(?:\\s|$)");

    /** The group is the reason, without the logger's name. */
    private static final Pattern FATAL_EXIT = Pattern.compile(
            "(?:Shutdown broker because|Encountered fatal fault:|Exiting Kafka due to|Terminating due to"
                    + "|Halting because|Shutting down because|(?=Fatal error during \\w+ startup)) ?"
                    + "(.+?)\\.?(?: Prepare to shutdown.*| \\([\\w.$]+\\).*)?$");

    /** The JVM prints these lines without a level, so they can follow the stack trace of another entry. */
    private static final Pattern JVM_ENTRY = Pattern.compile("Exception in thread \"|Terminating due to ");

    /**
     * The lines of KafkaThread, KafkaScheduler, ShutdownableThread and the JVM on an uncaught exception, and any error
     * of the JVM that Kafka has caught. The group that matches, if any, is the thread's name.
     */
    private static final Pattern FAILED_THREAD =
            Pattern.compile("Uncaught exception in (?:thread|scheduled task) '([^']{1,200})'"
                    + "|\\[([^\\[\\]]{1,200})]:? Error due to(?: \\(|$)"
                    + "|(?:Exception|UncaughtExceptionHandler) in thread \"([^\"]{1,200})\""
                    + "|\\bjava\\.lang\\.(?:OutOfMemory|StackOverflow|Internal)Error\\b");

    /** Kafka recovers its metadata log at every start. */
    private static final Pattern UNCLEAN_SHUTDOWN = Pattern.compile(
            "Recovering \\d+ logs from|partition=(?!__cluster_metadata)[^]]*] Recovering unflushed segment");

    /** The lines of the controller and of the new leader. Some releases also call an election from the ELR unclean. */
    private static final Pattern UNCLEAN_ELECTION =
            Pattern.compile("UNCLEAN partition change for ([\\w.-]+).* leader: -?\\d+ -> (\\d{1,9}).* -> RECOVERING"
                    + "|The topic partition (\\S+) was marked as RECOVERING");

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
                .anyMatch(pattern -> pattern.matcher(text).find());
    }

    /** Adds the next line of a node, and returns whether it reports a failure. */
    boolean add(int node, TimedLine line) {
        int before = failures.size();
        if (line.hasLevel() || JVM_ENTRY.matcher(line.text()).find()) {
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
        Matcher role = LogPatterns.KAFKA.role().matcher(text);
        Integer index = role.find() ? awaitingOffset.remove(Map.entry(node, role.group("partition"))) : null;
        if (index != null) {
            failures.set(index, failures.get(index).with(", with log end offset " + role.group("leo")));
        }
    }

    private void addEntry(int node, Instant time, String text) {
        Matcher exit = FATAL_EXIT.matcher(text);
        Matcher directory = FAILED_DIRECTORY.matcher(text);
        Matcher election = UNCLEAN_ELECTION.matcher(text);
        Matcher thread = FAILED_THREAD.matcher(text);
        String broker = node < 0 ? "a broker" : "broker " + node;
        String name = node < 0 ? "a node" : "node " + node;
        if (exit.find()) {
            awaitingCause.put(node, failures.size());
            String summary = name + " exited: " + exit.group(1);
            failures.add(new Failure(Kind.FATAL_EXIT, "", node, time, summary, ""));
        } else if (directory.find()) {
            awaitingCause.put(node, failures.size());
            String summary = "the log directory " + directory.group(1) + " of " + broker + " failed";
            failures.add(new Failure(Kind.FAILED_DISK, directory.group(1), node, time, summary, ""));
        } else if (thread.find()) {
            awaitingCause.put(node, failures.size());
            String which = Stream.of(thread.group(1), thread.group(2), thread.group(3))
                    .filter(Objects::nonNull)
                    .findFirst()
                    .map("the thread "::concat)
                    .orElse("a thread");
            failures.add(new Failure(Kind.FAILED_THREAD, "", node, time, which + " of " + name + " failed", ""));
        } else if (election.find()) {
            boolean ofController = election.group(1) != null;
            String partition = election.group(ofController ? 1 : 3);
            int leader = ofController ? Integer.parseInt(election.group(2)) : node;
            String summary = "committed records of " + partition + " may have been lost: "
                    + (ofController ? "broker " + leader : broker) + " became leader in an unclean election";
            if (!ofController) {
                awaitingOffset.put(Map.entry(node, partition), failures.size());
            }
            failures.add(new Failure(Kind.UNCLEAN_ELECTION, partition, leader, time, summary, ""));
        } else if (UNCLEAN_SHUTDOWN.matcher(text).find()) {
            String summary = broker + " started after an unclean shutdown";
            failures.add(new Failure(Kind.UNCLEAN_SHUTDOWN, "", node, time, summary, ""));
        }
    }

    /** Kafka logs a failure in several entries. One without a detail is omitted if another has one. */
    List<LogFinding> findings() {
        List<String> explained = failures.stream()
                .filter(failure -> !failure.detail.isEmpty())
                .map(Failure::summary)
                .distinct()
                .toList();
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
