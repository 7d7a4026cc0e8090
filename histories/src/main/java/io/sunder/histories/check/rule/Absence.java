package io.sunder.histories.check.rule;

import io.sunder.histories.check.index.Gaps;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.timeline.EventIndex;
import java.util.OptionalInt;

/**
 * The observation that a log lacked a record at some moment between two events. A consumer may return what it fetched
 * long before, so its interval begins with its assignment or last seek, and not with its poll.
 *
 * <p>See {@code docs/contributing/contract/cleanup.md#each-replica-cleans-its-own-log} for a timeline.
 *
 * @param replica the replica whose log was read; empty for a consumer, which does not record who served it
 * @param fromEvent index of an event that preceded the read, or {@link EventIndex#NONE}
 * @param toEvent index of the event that shows the record missing
 * @param hole whether the log had earlier records, so that its start offset explains nothing
 */
public record Absence(OptionalInt replica, long fromEvent, long toEvent, boolean hole) {
    /** Returns the absence of the offsets that a reader skipped. */
    public static Absence inGap(HistoryIndex history, Gaps gaps, int gap) {
        return new Absence(
                OptionalInt.empty(),
                history.fetchedAfterEvent(gaps.process(gap), gaps.completed(gap)),
                gaps.completed(gap),
                gaps.kind(gap) == Gaps.Kind.WITHIN_POLL);
    }

    /** Returns an absence that a client observed between two events. */
    public static Absence between(long fromEvent, long toEvent) {
        return new Absence(OptionalInt.empty(), fromEvent, toEvent, false);
    }

    /** Returns an absence that a client observed at any time until an event. */
    public static Absence by(long event) {
        return between(EventIndex.NONE, event);
    }

    /** Returns the absence of an offset above the start of a replica's log. */
    public static Absence onReplica(int replica, long fromEvent, long toEvent) {
        return new Absence(OptionalInt.of(replica), fromEvent, toEvent, true);
    }
}
