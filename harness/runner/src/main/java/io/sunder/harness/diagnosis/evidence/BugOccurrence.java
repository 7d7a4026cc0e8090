package io.sunder.harness.diagnosis.evidence;

import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.verdict.Extent.OffsetRange;
import java.util.OptionalInt;

/**
 * One occurrence of a known bug, and what it can explain.
 *
 * @param node the faulty node; empty if the evidence does not name it, as for a transaction coordinator
 * @param subject the partition, or the node's name if the bug affects a node
 * @param offsets the affected offsets
 * @param causeEvent all events below this index preceded the faulty step
 * @param untilEvent the bug affects nothing that first appears after this event
 * @param repairedEvent the event that shows the node correct again, or {@link EventIndex#NEVER}
 */
public record BugOccurrence(
        OptionalInt node, String subject, OffsetRange offsets, long causeEvent, long untilEvent, long repairedEvent) {
    /** Returns an explanation of offsets that a replica has mishandled, whenever they were written. */
    public static BugOccurrence ofReplica(
            int broker, String partition, long firstOffset, long lastOffset, long causeEvent) {
        return new BugOccurrence(
                OptionalInt.of(broker),
                partition,
                new OffsetRange(firstOffset, lastOffset),
                causeEvent,
                EventIndex.NEVER,
                EventIndex.NEVER);
    }

    /** Returns an explanation of the place of one violation, for a bug that the evidence on that place shows. */
    public static BugOccurrence at(Violation violation, OptionalInt node, long causeEvent) {
        return new BugOccurrence(
                node,
                violation.subject(),
                new OffsetRange(violation.offset(), violation.offset()),
                causeEvent,
                EventIndex.NEVER,
                EventIndex.NEVER);
    }

    /**
     * The rule that all bugs share. The violation lies in the explained place and interval, the cause comes first, and
     * the faulty replica has served or led before its repair, unless the violation is about that replica itself.
     */
    public boolean covers(Violation violation, ViolatedRun run) {
        return subject.equals(violation.subject())
                && offsets.first() <= violation.offset()
                && violation.offset() <= offsets.last()
                && causeEvent <= Math.min(violation.lastEvent(), run.replacedEvent(violation))
                && violation.firstEvent() <= untilEvent
                && node.stream()
                        .allMatch(faulty -> (violation.lastEvent() <= repairedEvent && run.concerns(violation, faulty))
                                || run.hasServed(
                                        faulty, subject, causeEvent, Math.min(repairedEvent, violation.lastEvent())));
    }
}
