package io.sunder.harness.broker;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Selects the lines of a target's server log that are kept as evidence. A pattern may match anywhere in a line.
 *
 * @param timestamp the line's time as group 1, in ISO 8601 with a zone; the message follows
 * @param role a replica changes role: groups {@code role} (Leader or Follower), {@code partition}, {@code epoch},
 *     {@code leo}, {@code hw}
 * @param truncation a log is truncated: groups {@code partition}, {@code to}, and optionally {@code from}
 * @param important other lines that are always kept. These are separate patterns, because one that starts with literal
 *     text is found much faster than an alternation
 * @param warning lines that are kept at most once a second if they differ only in numbers
 */
public record LogPatterns(
        Pattern timestamp, Pattern role, Pattern truncation, List<Pattern> important, Pattern warning) {
    private static final List<String> IMPORTANT_IN_KAFKA = List.of(
            "Truncating (?!to \\d+ has no effect)",
            "Truncate and start at offset",
            "Non-monotonic update of high watermark",
            "is out of range",
            "Shrinking ISR",
            "Expanding ISR",
            "ISR updated to",
            "partition change for",
            "unclean election",
            "Fencing broker",
            "to unfence has been granted",
            "Server started",
            "server started",
            "controlled shutdown",
            "Corruption found",
            "Elected as the (?:txn|group) coordinator",
            "Resigned as the (?:txn|group) coordinator",
            "Becoming the active controller",
            "Completed rollback of ongoing transaction",
            "Couldn't find leader endpoint",
            "\\] FATAL ");

    /** At startup, Kafka replaces a log with its future log. The groups are those of a truncation. */
    public static final Pattern PROMOTION = Pattern.compile(
            "Attempting to recover abandoned future log for"
                    + " (?<partition>\\S+) at .*?logEndOffset=(?<to>\\d{1,18})\\) and removing .*logEndOffset=(?<from>\\d{1,18})");

    /**
     * Like {@link #PROMOTION}, with both logs in one log directory, so that it fails. Has the group {@code partition}.
     */
    public static final Pattern BLOCKED_PROMOTION =
            Pattern.compile("Attempting to recover abandoned future log for (?<partition>\\S+) at"
                    + " Log\\(dir=(?<log>.*?)\\.\\w+-future, .* and removing Log\\(dir=\\k<log>, ");

    /** At the start of a move, Kafka creates a future log. Has the group {@code partition}. */
    public static final Pattern BEGUN_MOVE =
            Pattern.compile("Created log for partition (?<partition>[\\w.-]+) in .*-future with properties");

    /**
     * At the end of a move, Kafka replaces a log with its future log. The groups are {@code partition} and {@code leo}.
     */
    public static final Pattern COMPLETED_MOVE = Pattern.compile(
            "Attempting to replace current log .*logEndOffset=(?<leo>\\d{1,18})\\) for (?<partition>[\\w.-]+)");

    /** Log recovery empties a segment that it cannot recover. The groups are {@code partition} and {@code to}. */
    public static final Pattern FAILED_RECOVERY =
            Pattern.compile("LogLoader partition=(?<partition>[\\w.-]+), .*\\] Found"
                    + " invalid offset during recovery\\. .* with starting offset (?<to>\\d{1,18})");

    /** A group coordinator has resigned. The groups are {@code partition} and {@code epoch}, the new leader epoch. */
    public static final Pattern UNLOADED_COORDINATOR =
            Pattern.compile("Finished unloading (?:metadata for )?(?<partition>__consumer_offsets-\\d+)"
                    + " (?:with|for coordinator) epoch OptionalInt\\[(?<epoch>\\d{1,9})\\]");

    /**
     * A leader applies an AlterPartition response. The groups are {@code partition} and {@code epoch}, the partition
     * epoch.
     */
    public static final Pattern ALTERED_ISR = Pattern.compile(
            "\\[Partition (?<partition>[\\w.-]+) broker=\\d+\\] ISR updated to .* version updated to (?<epoch>\\d{1,9})");

    /**
     * A leader applies a metadata record of its own leader epoch. Despite the message, it replaces its ISR. The groups
     * are those of {@link #ALTERED_ISR}, and {@code hw}.
     */
    public static final Pattern LEADER_UPDATE =
            Pattern.compile("Skipped the become-leader state change for (?<partition>[\\w.-]+) .*partitionEpoch="
                    + "(?<epoch>\\d{1,9}).* Current high watermark (?<hw>\\d{1,18})");

    /** The patterns for Apache Kafka 3.9 to 4.4. The built-in broker logs the same messages. */
    public static final LogPatterns KAFKA = new LogPatterns(
            Pattern.compile("^\\[(\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z)\\] "),
            Pattern.compile(
                    "(?<role>Leader|Follower) (?<partition>\\S+) (?:with topic id \\S+ )?starts at leader epoch (?<epoch>\\d{1,9}) from offset (?<leo>\\d{1,18}) .*?high watermark (?<hw>\\d{1,18})"),
            Pattern.compile(
                    "[Pp]artition[= ](?<partition>[\\w.-]+)[, ].*\\] Truncating to offset (?<to>\\d{1,18})(?: from log end offset (?<from>\\d{1,18}))?"),
            IMPORTANT_IN_KAFKA.stream().map(Pattern::compile).toList(),
            Pattern.compile("\\] (?:WARN|ERROR) "));

    /** The patterns for an unknown program: warnings and errors in lines with a UTC timestamp. */
    static final LogPatterns ANY = new LogPatterns(
            Pattern.compile("(\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(?:\\.\\d{1,9})?Z)\\]?\\s*"),
            Pattern.compile("(?!)"),
            Pattern.compile("(?!)"),
            List.of(Pattern.compile("\\bFATAL\\b")),
            Pattern.compile("\\b(?:WARN|WARNING|ERROR)\\b"));

    /** Returns the patterns of Kafka's messages that a check or a recognizer reads. */
    public static List<Pattern> evidence() {
        return List.of(
                KAFKA.role,
                KAFKA.truncation,
                PROMOTION,
                BEGUN_MOVE,
                COMPLETED_MOVE,
                FAILED_RECOVERY,
                UNLOADED_COORDINATOR,
                ALTERED_ISR,
                LEADER_UPDATE);
    }
}
