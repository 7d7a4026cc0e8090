package io.sunder.histories.trace;

import java.util.Locale;
import java.util.Optional;

/**
 * The last line of a trace: how much was recorded, and why the trace ends. A trace is always a prefix of the run: up to
 * its last entry, only folded fetches and what a {@link TraceGap} marks are missing.
 *
 * @param reason why the trace is absent or ends early; empty if it is complete
 * @param messages the number of recorded messages
 * @param folded the number of messages that were omitted as repeated empty fetches
 * @param unparsed the number of frames that could not be parsed
 * @param unreadableConnections the number of connections that could not be read
 * @param omitted the number of messages after the trace had reached its size limit
 * @param endNanos the time of the last entry, or 0
 */
public record TraceSummary(
        Status status,
        String reason,
        long messages,
        long folded,
        long unparsed,
        long unreadableConnections,
        long omitted,
        long endNanos) {
    /** How much of the run a trace covers. */
    public enum Status {
        /** The trace covers the whole history. */
        COMPLETE,
        /** The trace ends before the history: it reached its size limit, or the recording failed or was killed. */
        TRUNCATED,
        /** No trace was requested, or none is possible. */
        ABSENT
    }

    /** Returns the summary of a run without a trace. The reason continues the sentence "no trace: ". */
    public static TraceSummary absent(String reason) {
        return new TraceSummary(Status.ABSENT, reason, 0, 0, 0, 0, 0, 0);
    }

    /** Returns the time and the reason of the end of a truncated trace, as a clause. */
    public Optional<String> earlyEnd() {
        return status == Status.TRUNCATED
                ? Optional.of(String.format(Locale.ROOT, "the trace ends at %.1f s: %s", endNanos / 1e9, reason))
                : Optional.empty();
    }

    /** Returns one line for people, such as {@code 5,210 messages, 96 more folded}. */
    public String describe() {
        if (status == Status.ABSENT) {
            return "no trace: " + reason;
        }
        return String.format(Locale.ROOT, "%,d messages", messages)
                + count(folded, "more folded")
                + count(unparsed, "not parsed")
                + count(unreadableConnections, "unreadable connections")
                + (status == Status.COMPLETE
                        ? ""
                        : String.format(Locale.ROOT, "; ends at %.3f s: %s", endNanos / 1e9, reason)
                                + count(omitted, "later messages omitted"));
    }

    private static String count(long count, String what) {
        return count == 0 ? "" : String.format(Locale.ROOT, ", %,d %s", count, what);
    }
}
