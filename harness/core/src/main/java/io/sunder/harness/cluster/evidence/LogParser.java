package io.sunder.harness.cluster.evidence;

import io.sunder.harness.broker.LogPatterns;
import io.sunder.harness.io.LinePattern;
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
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Finds the changes of replicas and the important lines in server logs. Not thread-safe. */
public final class LogParser {
    private static final int MAX_LINE_CHARS = 400;

    /** Some patterns take cubic time, and an imported log may have any line. */
    private static final int MAX_MATCHED_CHARS = 2_000;

    private static final int MAX_WARNINGS = 5_000;
    private static final int WARNING_PREFIX_CHARS = 100;

    private static final Pattern DIGITS = Pattern.compile("\\d+");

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
                        && patterns.warning().isIn(line)
                        && seenWarnings.add(node + " " + ms / 1000
                                + head(DIGITS.matcher(text).replaceAll(""), WARNING_PREFIX_CHARS)));
        return kept ? Optional.of(SecretSettings.maskedText(text)) : Optional.empty();
    }

    /** Returns whether a line is one of the target's messages that are always kept. */
    public boolean isImportant(String line) {
        for (LinePattern pattern : patterns.important()) {
            if (pattern.isIn(line)) {
                return true;
            }
        }
        return false;
    }

    private static String head(String text, int maxChars) {
        return text.length() <= maxChars ? text : text.substring(0, maxChars) + "...";
    }

    /** Reports the election, truncation or resignation that a line describes, and returns whether there was one. */
    private boolean reportReplicaEvent(int node, String line, long nanos) {
        Optional<MatchResult> role = patterns.role().find(line);
        if (role.isPresent()) {
            return report(
                    role.get(),
                    new LoggedChange.RoleChange(
                            node,
                            nanos,
                            LoggedChange.Role.valueOf(role.get().group("role").toUpperCase(Locale.ROOT)),
                            number(role.get(), "epoch"),
                            number(role.get(), "leo"),
                            number(role.get(), "hw")));
        }
        Optional<MatchResult> truncation = patterns.truncation().find(line);
        if (truncation.isPresent()) {
            OptionalLong from = truncation.get().group("from") == null
                    ? OptionalLong.empty()
                    : OptionalLong.of(number(truncation.get(), "from"));
            return report(
                    truncation.get(),
                    new LoggedChange.Truncated(node, nanos, number(truncation.get(), "to"), from, false));
        }
        Optional<MatchResult> unloaded = LogPatterns.UNLOADED_COORDINATOR.find(line);
        if (unloaded.isPresent()) {
            return report(unloaded.get(), new LoggedChange.Resignation(node, nanos, number(unloaded.get(), "epoch")));
        }
        return false;
    }

    /** Reports a line in which Kafka replaces a log or deletes its segments. The offsets end a long line. */
    private boolean reportReplacement(int node, String rawLine, long nanos) {
        if (LogPatterns.BLOCKED_PROMOTION.isIn(rawLine)) {
            return true; // the promotion fails, so the log stays as it is
        }
        Optional<MatchResult> promotion = LogPatterns.PROMOTION.find(rawLine);
        if (promotion.isPresent()) {
            long to = number(promotion.get(), "to");
            long from = number(promotion.get(), "from");
            return to >= from
                    || report(
                            promotion.get(), new LoggedChange.Truncated(node, nanos, to, OptionalLong.of(from), false));
        }
        Optional<MatchResult> begun = LogPatterns.BEGUN_MOVE.find(rawLine);
        if (begun.isPresent()) {
            return report(begun.get(), new LoggedChange.BegunMove(node, nanos));
        }
        Optional<MatchResult> move = LogPatterns.COMPLETED_MOVE.find(rawLine);
        if (move.isPresent()) {
            return report(move.get(), new LoggedChange.CompletedMove(node, nanos, number(move.get(), "leo")));
        }
        Optional<MatchResult> recovery = LogPatterns.FAILED_RECOVERY.find(rawLine);
        if (recovery.isPresent()) {
            return report(
                    recovery.get(),
                    new LoggedChange.Truncated(node, nanos, number(recovery.get(), "to"), OptionalLong.empty(), true));
        }
        return false;
    }

    /** Reports a line in which a leader applies a state within its leader epoch. */
    private boolean reportAppliedState(int node, String rawLine, long nanos) {
        Optional<MatchResult> altered = LogPatterns.ALTERED_ISR.find(rawLine);
        if (altered.isPresent()) {
            return report(
                    altered.get(),
                    new LoggedChange.AppliedState(
                            node, nanos, number(altered.get(), "epoch"), OptionalLong.empty(), true));
        }
        Optional<MatchResult> update = LogPatterns.LEADER_UPDATE.find(rawLine);
        return update.isPresent()
                && report(
                        update.get(),
                        new LoggedChange.AppliedState(
                                node,
                                nanos,
                                number(update.get(), "epoch"),
                                OptionalLong.of(number(update.get(), "hw")),
                                false));
    }

    /** Reports a change of the partition that a line names, and returns true. */
    private boolean report(MatchResult line, LoggedChange change) {
        events.accept(new PartitionName(line.group("partition")), change);
        return true;
    }

    private static long number(MatchResult line, String group) {
        return Long.parseLong(line.group(group));
    }
}
