package io.sunder.harness.cluster.evidence;

import io.sunder.harness.broker.LogPatterns;
import io.sunder.harness.io.yaml.SecretSettings;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.event.LoggedChange;
import java.util.HashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;

/** Finds the changes of replicas and the important lines in server logs. Not thread-safe. */
public final class LogParser {
    private static final int MAX_LINE_CHARS = 400;

    /** Some patterns take cubic time, and an imported log may have any line. */
    private static final int MAX_MATCHED_CHARS = 2_000;

    private static final int MAX_WARNINGS = 5_000;
    private static final int WARNING_PREFIX_CHARS = 100;

    private final LogPatterns patterns;
    private final BiConsumer<PartitionName, LoggedChange> events;
    private final Set<String> seenWarnings = new HashSet<>();

    /** Creates a parser that passes the changes of replicas to {@code events}. */
    public LogParser(LogPatterns patterns, BiConsumer<PartitionName, LoggedChange> events) {
        this.patterns = patterns;
        this.events = events;
    }

    /**
     * Parses the next line of a node.
     *
     * @param ms the time of the line, in milliseconds since the start of the run
     * @param textStart the position after the line's timestamp
     * @return the shortened text without secrets, if the line is worth keeping
     */
    public Optional<String> parse(int node, long ms, String rawLine, int textStart) {
        String line = head(rawLine, MAX_LINE_CHARS);
        String text = line.substring(Math.min(textStart, line.length()));
        long nanos = TimeUnit.MILLISECONDS.toNanos(ms);
        boolean kept = reportReplicaEvent(node, line, nanos)
                || reportReplacement(node, head(rawLine, MAX_MATCHED_CHARS), nanos)
                || reportAppliedState(node, head(rawLine, MAX_MATCHED_CHARS), nanos)
                || isImportant(line)
                || (seenWarnings.size() < MAX_WARNINGS
                        && patterns.warning().matcher(line).find()
                        && seenWarnings.add(
                                node + " " + ms / 1000 + head(text.replaceAll("\\d+", ""), WARNING_PREFIX_CHARS)));
        return kept ? Optional.of(SecretSettings.maskedText(text)) : Optional.empty();
    }

    /** Returns whether a line is one of the target's messages that are always kept. */
    public boolean isImportant(String line) {
        return patterns.important().stream()
                .anyMatch(pattern -> pattern.matcher(line).find());
    }

    private static String head(String text, int maxChars) {
        return text.length() <= maxChars ? text : text.substring(0, maxChars) + "...";
    }

    /** Reports the election, truncation or resignation that a line describes, and returns whether there was one. */
    private boolean reportReplicaEvent(int node, String line, long nanos) {
        Matcher role = patterns.role().matcher(line);
        if (role.find()) {
            return report(
                    role,
                    new LoggedChange.RoleChange(
                            node,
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
            return report(truncation, new LoggedChange.Truncated(node, nanos, number(truncation, "to"), from, false));
        }
        Matcher unloaded = LogPatterns.UNLOADED_COORDINATOR.matcher(line);
        if (unloaded.find()) {
            return report(unloaded, new LoggedChange.Resignation(node, nanos, number(unloaded, "epoch")));
        }
        return false;
    }

    /** Reports a line in which Kafka replaces a log or deletes its segments. The offsets end a long line. */
    private boolean reportReplacement(int node, String rawLine, long nanos) {
        if (LogPatterns.BLOCKED_PROMOTION.matcher(rawLine).find()) {
            return true; // the promotion fails, so the log stays as it is
        }
        Matcher promotion = LogPatterns.PROMOTION.matcher(rawLine);
        if (promotion.find()) {
            long to = number(promotion, "to");
            long from = number(promotion, "from");
            return to >= from
                    || report(promotion, new LoggedChange.Truncated(node, nanos, to, OptionalLong.of(from), false));
        }
        Matcher begun = LogPatterns.BEGUN_MOVE.matcher(rawLine);
        if (begun.find()) {
            return report(begun, new LoggedChange.BegunMove(node, nanos));
        }
        Matcher move = LogPatterns.COMPLETED_MOVE.matcher(rawLine);
        if (move.find()) {
            return report(move, new LoggedChange.CompletedMove(node, nanos, number(move, "leo")));
        }
        Matcher recovery = LogPatterns.FAILED_RECOVERY.matcher(rawLine);
        if (recovery.find()) {
            return report(
                    recovery,
                    new LoggedChange.Truncated(node, nanos, number(recovery, "to"), OptionalLong.empty(), true));
        }
        return false;
    }

    /** Reports a line in which a leader applies a state within its leader epoch. */
    private boolean reportAppliedState(int node, String rawLine, long nanos) {
        Matcher altered = LogPatterns.ALTERED_ISR.matcher(rawLine);
        if (altered.find()) {
            return report(
                    altered,
                    new LoggedChange.AppliedState(node, nanos, number(altered, "epoch"), OptionalLong.empty(), true));
        }
        Matcher update = LogPatterns.LEADER_UPDATE.matcher(rawLine);
        return update.find()
                && report(
                        update,
                        new LoggedChange.AppliedState(
                                node, nanos, number(update, "epoch"), OptionalLong.of(number(update, "hw")), false));
    }

    /** Reports a change of the partition that a line names, and returns true. */
    private boolean report(Matcher line, LoggedChange change) {
        events.accept(new PartitionName(line.group("partition")), change);
        return true;
    }

    private static long number(Matcher line, String group) {
        return Long.parseLong(line.group(group));
    }
}
