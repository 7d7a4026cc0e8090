package io.sunder.histories.verdict;

import java.util.List;
import java.util.OptionalLong;

/**
 * A period in which a partition acknowledged no send, a consumer waited for an acknowledged record, or the cluster had
 * no active controller. Times are milliseconds since the start of the history.
 *
 * @param partition empty for {@link Kind#CONTROLLER}
 * @param ms the length, without any time in which Sunder itself was suspended
 * @param offset the offset of the record that a consumer waited for, if it is known
 * @param causes what stood in the way, in order of appearance; their lengths add up to that of the outage
 */
public record Outage(
        Kind kind, String partition, long fromMs, long toMs, long ms, OptionalLong offset, List<Part> causes) {

    /** What was missing. */
    public enum Kind {
        WRITES,
        READS,
        CONTROLLER
    }

    /**
     * The part of an outage that has one cause. Its times are accurate to 10 ms, or to 0.5 % of a longer outage.
     *
     * @param fromMs when the cause first applied
     * @param ms how long it applied in all
     * @param withoutControllerMs how much of that time it would have taken a controller to end it, and none was active
     */
    public record Part(OutageCause cause, long fromMs, long ms, long withoutControllerMs) {}

    public Outage {
        causes = List.copyOf(causes);
    }

    /** Returns a copy with other causes. */
    public Outage withCauses(List<Part> parts) {
        return new Outage(kind, partition, fromMs, toMs, ms, offset, parts);
    }

    /** Returns the main causes as a clause, such as {@code there is no leader} or {@code the cause is not known}. */
    public String reason() {
        return OutageText.reason(this);
    }
}
