package io.sunder.harness.broker;

import io.sunder.harness.io.LinePattern;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Selects the lines of a target's server log that are kept as evidence. A pattern may match anywhere in a line.
 *
 * @param timestamp the line's time as group 1, in ISO 8601 with a zone; the message follows
 * @param role a replica changes role: groups {@code role} (Leader or Follower), {@code partition}, {@code epoch},
 *     {@code leo}, {@code hw}
 * @param truncation a log is truncated: groups {@code partition}, {@code to}, and optionally {@code from}
 * @param important other lines that are always kept
 * @param warning lines that are kept at most once a second if they differ only in numbers
 */
public record LogPatterns(
        Pattern timestamp, LinePattern role, LinePattern truncation, List<LinePattern> important, LinePattern warning) {
    private static final List<String> IMPORTANT_IN_KAFKA = List.of(
            "\\QTruncating \\E(?!to \\d+ has no effect)",
            "\\QTruncate and start at offset\\E",
            "\\QNon-monotonic update of high watermark\\E",
            "\\Qis out of range\\E",
            "\\QShrinking ISR\\E",
            "\\QExpanding ISR\\E",
            "\\QISR updated to\\E",
            "\\Qpartition change for\\E",
            "\\Qunclean election\\E",
            "\\QFencing broker\\E",
            "\\Qto unfence has been granted\\E",
            "\\QServer started\\E",
            "\\Qserver started\\E",
            "\\Qcontrolled shutdown\\E",
            "\\QCorruption found\\E",
            "\\QElected as the \\E(?:txn|group) coordinator",
            "\\QResigned as the \\E(?:txn|group) coordinator",
            "\\QBecoming the active controller\\E",
            "\\QCompleted rollback of ongoing transaction\\E",
            "\\QCouldn't find leader endpoint\\E",
            "\\Q] FATAL \\E");

    /** At startup, Kafka replaces a log with its future log. The groups are those of a truncation. */
    public static final LinePattern PROMOTION = new LinePattern(
            "\\QAttempting to recover abandoned future log for\\E"
                    + " (?<partition>\\S+) at .*?logEndOffset=(?<to>\\d{1,18})\\) and removing .*logEndOffset=(?<from>\\d{1,18})");

    /**
     * Like {@link #PROMOTION}, with both logs in one log directory, so that it fails. Has the group {@code partition}.
     */
    public static final LinePattern BLOCKED_PROMOTION =
            new LinePattern("\\QAttempting to recover abandoned future log for\\E (?<partition>\\S+) at"
                    + " Log\\(dir=(?<log>.*?)\\.\\w+-future, .* and removing Log\\(dir=\\k<log>, ");

    /** At the start of a move, Kafka creates a future log. Has the group {@code partition}. */
    public static final LinePattern BEGUN_MOVE =
            new LinePattern("\\QCreated log for partition\\E (?<partition>[\\w.-]+) in .*-future with properties");

    /**
     * At the end of a move, Kafka replaces a log with its future log. The groups are {@code partition} and {@code leo}.
     */
    public static final LinePattern COMPLETED_MOVE = new LinePattern(
            "\\QAttempting to replace current log\\E .*logEndOffset=(?<leo>\\d{1,18})\\) for (?<partition>[\\w.-]+)");

    /** Log recovery empties a segment that it cannot recover. The groups are {@code partition} and {@code to}. */
    public static final LinePattern FAILED_RECOVERY =
            new LinePattern("LogLoader partition=(?<partition>[\\w.-]+), .*\\] Found"
                    + " \\Qinvalid offset during recovery\\E\\. .* with starting offset (?<to>\\d{1,18})");

    /** A group coordinator has resigned. The groups are {@code partition} and {@code epoch}, the new leader epoch. */
    public static final LinePattern UNLOADED_COORDINATOR =
            new LinePattern("\\QFinished unloading\\E (?:metadata for )?(?<partition>__consumer_offsets-\\d+)"
                    + " (?:with|for coordinator) epoch OptionalInt\\[(?<epoch>\\d{1,9})\\]");

    /**
     * A leader applies an AlterPartition response. The groups are {@code partition} and {@code epoch}, the partition
     * epoch.
     */
    public static final LinePattern ALTERED_ISR = new LinePattern(
            "\\[Partition (?<partition>[\\w.-]+) broker=\\d+\\] \\QISR updated to\\E .* version updated to (?<epoch>\\d{1,9})");

    /**
     * A leader applies a metadata record of its own leader epoch. Despite the message, it replaces its ISR. The groups
     * are those of {@link #ALTERED_ISR}, and {@code hw}.
     */
    public static final LinePattern LEADER_UPDATE =
            new LinePattern("\\QSkipped the become-leader state change for\\E (?<partition>[\\w.-]+) .*partitionEpoch="
                    + "(?<epoch>\\d{1,9}).* Current high watermark (?<hw>\\d{1,18})");

    /** The patterns for Apache Kafka 3.9 to 4.4. The built-in broker logs the same messages. */
    public static final LogPatterns KAFKA = new LogPatterns(
            Pattern.compile("^\\[(\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z)\\] "),
            new LinePattern(
                    "(?<role>Leader|Follower) (?<partition>\\S+) (?:with topic id \\S+ )?\\Qstarts at leader epoch\\E (?<epoch>\\d{1,9}) from offset (?<leo>\\d{1,18}) .*?high watermark (?<hw>\\d{1,18})"),
            new LinePattern(
                    "[Pp]artition[= ](?<partition>[\\w.-]+)[, ].*\\] \\QTruncating to offset\\E (?<to>\\d{1,18})(?: from log end offset (?<from>\\d{1,18}))?"),
            IMPORTANT_IN_KAFKA.stream().map(LinePattern::new).toList(),
            new LinePattern("(?:\\Q] WARN \\E|\\Q] ERROR \\E)"));

    /** The patterns for an unknown program: warnings and errors in lines with a UTC timestamp. */
    static final LogPatterns ANY = new LogPatterns(
            Pattern.compile("(\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(?:\\.\\d{1,9})?Z)\\]?\\s*"),
            new LinePattern("(?!)"),
            new LinePattern("(?!)"),
            List.of(new LinePattern("\\bFATAL\\b")),
            new LinePattern("\\b(?:WARN|WARNING|ERROR)\\b"));

    /** Returns the patterns of Kafka's messages that a check or a recognizer reads. */
    public static List<LinePattern> evidence() {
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
