package io.sunder.harness.target;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Which lines of a target's server log are evidence. Patterns are searched for in a line.
 *
 * @param stamp a line's time, as group 1, in ISO 8601 with its zone; the line's text follows
 * @param role a replica takes a role: groups {@code role} (Leader or Follower), {@code key}, {@code epoch}, {@code leo}, {@code hw}
 * @param truncation a log gets shorter: groups {@code key}, {@code to}, and {@code from}, which may match nothing
 * @param decisive further lines that are always kept
 * @param trouble lines that are kept, but once a second at most if they differ only in numbers
 */
public record LogPatterns(Pattern stamp, Pattern role, Pattern truncation, Pattern decisive, Pattern trouble) {
    private static final List<String> DECISIVE_IN_KAFKA = List.of(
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
            "[Ss]erver started",
            "controlled shutdown",
            "Corruption found",
            "Elected as the (?:txn|group) coordinator",
            "Resigned as the (?:txn|group) coordinator",
            "Becoming the active controller",
            "Completed rollback of ongoing transaction",
            "Couldn't find leader endpoint",
            "\\] FATAL ");

    /** Those of Apache Kafka 3.9 to 4.4, whose words the target broker uses, too. */
    public static final LogPatterns KAFKA = new LogPatterns(
            Pattern.compile("^\\[(\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z)\\] "),
            Pattern.compile(
                    "(?<role>Leader|Follower) (?<key>\\S+) (?:with topic id \\S+ )?starts at leader epoch (?<epoch>\\d{1,9}) from offset (?<leo>\\d{1,18}) .*?high watermark (?<hw>\\d{1,18})"),
            Pattern.compile(
                    "[Pp]artition[= ](?<key>[\\w.-]+)[, ].*\\] Truncating to offset (?<to>\\d{1,18})(?: from log end offset (?<from>\\d{1,18}))?"),
            Pattern.compile(String.join("|", DECISIVE_IN_KAFKA)),
            Pattern.compile("\\] (?:WARN|ERROR) "));

    /** For a program of which nothing is known: its warnings, if their lines have a time in UTC. */
    static final LogPatterns ANY = new LogPatterns(
            Pattern.compile("(\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(?:\\.\\d{1,9})?Z)\\]?\\s*"),
            Pattern.compile("(?!)"),
            Pattern.compile("(?!)"),
            Pattern.compile("\\bFATAL\\b"),
            Pattern.compile("\\b(?:WARN|WARNING|ERROR)\\b"));
}
