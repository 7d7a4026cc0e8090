package io.sunder.histories.check.rule;

import io.sunder.histories.check.index.EndOffsets;
import io.sunder.histories.check.index.Gaps;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.rule.CommittedPrefix.Level;
import io.sunder.histories.check.rule.CommittedPrefix.Scope;
import io.sunder.histories.check.rule.Excuse.Setting;
import io.sunder.histories.check.timeline.Election;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.check.timeline.PartitionTimeline;
import io.sunder.histories.check.timeline.ReplicaTimeline.ReplicaReport;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.read.Event;
import it.unimi.dsi.fastutil.ints.IntList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Rules on data that has disappeared from a log, and on the consequences for readers. A truncation excuses only what
 * lay in the range that it removed, was written before it, and was found missing after it.
 *
 * <p>The event of a poll does not show when a record was in the log, because a consumer may have fetched it long
 * before. Records are therefore dated by the invocation of their send.
 *
 * <p>See {@code docs/contributing/contract/losses.md#a-truncation-excuses-only-what-it-removed} for a timeline.
 */
public final class Losses {
    private final PartitionEvidence partition;
    private final Records records;
    private final CommittedPrefix prefix;
    private final Truncations truncations;

    Losses(PartitionEvidence partition, CommittedPrefix prefix, Truncations truncations) {
        this.partition = partition;
        this.records = partition.records();
        this.prefix = prefix;
        this.truncations = truncations;
    }

    /** Rules on a record that is no longer at its offset; {@code detectedEvent} shows that. */
    public Ruling ofRecord(int row, long detectedEvent) {
        if (partition.acks(row) == Acks.NONE && records.sent(row) && !records.wasRead(row)) {
            return Ruling.permitted(new Setting("acks", 0, "delivery is not guaranteed"));
        }
        boolean committed = partition.committedEvent(row) != EventIndex.NEVER || records.inTransaction(row);
        // Of several possible truncations, the likeliest is one that was not undone, and whose winner did not
        // write the record itself.
        return Ruling.anyOf((committed ? truncations.lossy() : truncations.all())
                        .stream()
                                .filter(truncation -> mayRemove(truncation, row, detectedEvent))
                                .sorted(Comparator.comparing(Truncation::reversible)
                                        .thenComparing(truncation -> mayBeWrittenByWinner(truncation, row)))
                                .map(truncation -> truncation.removalOf(committedEvent(
                                        row, truncation.election().earliestEvent()))))
                .or(() -> committed && !truncations.lossy().isEmpty()
                        ? beforeRestoration(
                                row, detectedEvent, truncations.all().stream().filter(Truncation::reversible))
                        : Ruling.FORBIDDEN);
    }

    /**
     * The winner of an election has usually written a record that was sent after it, or that was acknowledged after the
     * deposed leader had stepped down. It has not if its log had passed the record's offset before the send, or had not
     * reached it after the acknowledgement.
     */
    private boolean mayBeWrittenByWinner(Truncation truncation, int row) {
        Election election = truncation.election();
        boolean sentAfter = election.observedEvent() < records.invoked(row);
        if (!records.ackedWithOffset(row) || !(sentAfter || truncation.latestEvent() < records.completed(row))) {
            return sentAfter;
        }
        PartitionTimeline timeline = partition.timeline();
        int epoch = election.after().epoch();
        long offset = records.offset(row);
        List<ReplicaReport> ofWinner = timeline.replicaReports().stream()
                .filter(report -> report.broker() == election.to() && report.logEnd() >= 0)
                .toList();
        Stream<ReplicaReport> inOffice = ofWinner.stream()
                .filter(report -> report.isPolled() && report.epoch() == epoch)
                .filter(report -> report.logEnd() > offset
                        ? report.event() < records.invoked(row)
                        : report.asOfEvent() > records.completed(row));
        Stream<ReplicaReport> resigned = ofWinner.stream()
                .filter(report -> report.role().isPresent() && report.epoch() > epoch)
                .limit(1)
                .filter(report -> report.logEnd() <= offset);
        return Stream.concat(inOffice, resigned)
                .allMatch(report -> timeline.mayHaveLostLog(
                        election.to(), election.earliestEvent(), Math.max(report.event(), records.completed(row))));
    }

    /** Returns whether the log that a truncation cut can have had a record, and the new log can have lacked it. */
    boolean mayRemove(Truncation truncation, int row, long detectedEvent) {
        Election election = truncation.election();
        boolean writtenBySuccessor = records.ackedWithOffset(row)
                && records.invoked(row) > election.observedEvent()
                && !election.afterMissedEpochs()
                && partition.nodes().wasStopped(election.from(), records.invoked(row), records.completed(row));
        return truncation.covers(records.offsetOrClaim(row), records.invoked(row), detectedEvent)
                && !writtenBySuccessor
                && !isReplacedBefore(election, row)
                && (truncation.reversible()
                        || !(partition.survived(row) || records.fetchedAfter(row) > truncation.readableUntilEvent()));
    }

    /**
     * Returns whether a record's offset was taken in an epoch that preceded an election, and that is not older than the
     * record's own. An epoch and an offset identify a record (KIP-101), so that election did not remove it.
     */
    private boolean isReplacedBefore(Election election, int row) {
        return records.ackedWithOffset(row)
                && !partition.survived(row)
                && partition.finalEpochAt(records.offset(row)).stream()
                        .anyMatch(epoch -> epoch < election.after().epoch()
                                && !election.afterMissedEpochs()
                                && records.completed(row) < partition.timeline().laterEpochsNotBefore(epoch));
    }

    /** Rules on two records that cannot be in one log, so that a truncation must have removed one of them. */
    public Ruling ofEither(int row, int other, long detectedEvent) {
        return partition.inOneLog(row, other)
                ? Ruling.FORBIDDEN
                : ofRecord(row, detectedEvent).or(() -> ofRecord(other, detectedEvent));
    }

    /** Rules on several records of which no two can be in one log. Returns the strictest {@link #ofEither}. */
    public Ruling ofAllButOne(IntList rows, long detectedEvent) {
        if (partition.anyTwoInOneLog(rows)) {
            return Ruling.FORBIDDEN;
        }
        List<Ruling> removals =
                rows.intStream().mapToObj(row -> ofRecord(row, detectedEvent)).toList();
        Ruling.Answer secondStrictest =
                removals.stream().map(Ruling::answer).sorted().toList().get(rows.size() - 2);
        return Ruling.anyOf(removals.stream()
                .filter(removal -> removal.answer().compareTo(secondStrictest) >= 0)
                .limit(2));
    }

    /**
     * Rules on the removal of the acknowledged copy of a record, if it was uncommitted and another copy replaced it.
     */
    public Ruling ofRewrittenRecord(int row, long detectedEvent) {
        if (records.inTransaction(row)
                || partition.committedEvent(row) <= detectedEvent
                || !partition.wasRewritten(row)) {
            return Ruling.FORBIDDEN;
        }
        return Ruling.anyOf(truncations.all().stream()
                .filter(truncation ->
                        truncation.covers(records.offsetOrClaim(row), records.invoked(row), detectedEvent))
                .map(Truncation::uncommitted));
    }

    /**
     * Rules on the removal of a copy of a record that was read, and that a retry has replaced at the same offset.
     *
     * @param missingEvent index of an event after which the log lacked the record
     * @param detectedEvent index of the event that shows that
     */
    public Ruling ofRetriedRecord(int row, long missingEvent, long detectedEvent) {
        if (partition.rewrittenEvent(row) < missingEvent) {
            return Ruling.FORBIDDEN;
        }
        return Ruling.anyOf(truncations.lossy().stream()
                .filter(truncation ->
                        truncation.covers(records.offsetOrClaim(row), records.invoked(row), detectedEvent))
                .filter(truncation -> partition.finalEpochAt(records.offsetOrClaim(row)).stream()
                        .allMatch(
                                epoch -> epoch >= truncation.election().after().epoch()))
                .map(truncation -> truncation.removalOf(records.firstRead(row))));
    }

    /**
     * Rules on a survivor that made way for another record, and that a later election restored in its place.
     * Cleanup may have removed it since it was read there.
     *
     * @param detectedEvent index of the event that shows that both records have had the offset
     */
    public Ruling ofRestoration(int survivor, int other, long detectedEvent) {
        if (!partition.survived(survivor) && (!records.wasRead(survivor) || partition.survived(other))) {
            return Ruling.FORBIDDEN;
        }
        Ruling removal = ofRecord(survivor, detectedEvent)
                .or(() -> beforeRestoration(survivor, detectedEvent, truncations.escaped()));
        return ofRecord(other, records.lastRead(survivor)).and(() -> removal);
    }

    /** Returns whether a record that was read may have been removed before another was acknowledged at its offset. */
    public boolean mayPrecede(int earlier, int row) {
        return records.invoked(earlier) < records.completed(row)
                && !partition.survived(earlier)
                && !ofRecord(earlier, records.completed(row)).isForbidden();
    }

    /**
     * Returns whether a reader may have skipped a record's offset in an earlier log, which an election discarded before
     * the record was written. Such a gap does not show that the record is missing. A deposed leader may serve that log
     * even after the write, but then the record that ends the gap is of that log too.
     */
    public boolean mayBeOfEarlierLog(int gap, int row) {
        Gaps gaps = partition.index().gaps();
        long writtenEvent = records.completed(row) == Records.NONE ? EventIndex.NEVER : records.completed(row);
        return truncations.lossy().stream()
                .filter(truncation -> truncation.covers(records.offsetOrClaim(row), EventIndex.NONE, writtenEvent)
                        && gaps.before(gap) < truncation.servedUntilEvent())
                .anyMatch(truncation -> gaps.before(gap) < writtenEvent
                        || (records.invoked(row) > truncation.election().observedEvent()
                                && records.rowsAt(gaps.to(gap))
                                        .intStream()
                                        .anyMatch(next -> mayRemove(truncation, next, EventIndex.NEVER))));
    }

    /**
     * Rules on the claim that the log that answered a request had something else at a record's offset: a lossy
     * election had removed the record, or discarded that log before the record was committed.
     */
    public Ruling ofAnotherLog(int row, long requestEvent, long responseEvent) {
        long committedEvent = partition.committedEvent(row);
        return Ruling.anyOf(truncations.lossy().stream()
                .map(truncation -> mayRemove(truncation, row, responseEvent)
                        ? truncation.removalOf(committedEvent)
                        : truncation
                                .committed()
                                .unless(() ->
                                        !truncation.covers(records.offsetOrClaim(row), EventIndex.NONE, committedEvent)
                                                || requestEvent >= truncation.servedUntilEvent())));
    }

    /** Rules on the removal of a record that may have been committed only after a later election restored it. */
    private Ruling beforeRestoration(int row, long detectedEvent, Stream<Truncation> reversed) {
        return Ruling.anyOf(reversed.filter(
                        truncation -> truncation.covers(Event.UNKNOWN_OFFSET, records.invoked(row), detectedEvent))
                .filter(truncation -> !records.inTransaction(row)
                        && partition.committedEvent(row) > Math.min(truncation.latestEvent(), detectedEvent))
                .filter(truncation -> records.firstSeen(row) < partition.committedEvent(row))
                .map(Truncation::uncommitted));
    }

    /** Rules on a record that consumers do not receive. For a transaction, the loss of its commit marker suffices. */
    public Ruling ofVisibleRecord(int row, long detectedEvent) {
        return ofRecord(row, detectedEvent)
                .or(() -> records.inTransaction(row) && !partition.survived(row)
                        ? ofMarker(row, detectedEvent)
                        : Ruling.FORBIDDEN)
                .or(() -> ofRemoteSegment(records.invoked(row), detectedEvent));
    }

    /**
     * Rules on the loss of the metadata of a remote segment whose records were sent after an event. Brokers then cannot
     * find the segment. That is never more than undecided, because no event shows which metadata an election removed.
     */
    public Ruling ofRemoteSegment(long sentEvent, long detectedEvent) {
        if (!partition
                .history()
                .cluster()
                .localStarts()
                .containsKey(partition.index().name())) {
            return Ruling.FORBIDDEN;
        }
        return Ruling.undecided("an election in __remote_log_metadata may have lost the metadata of a remote segment")
                .unless(
                        InternalTopic.remoteLogMetadata(partition).loss(sentEvent, detectedEvent, detectedEvent)
                                ::isForbidden);
    }

    /**
     * Rules on the loss of the marker that ended a record's transaction. The transaction then ends with its producer's
     * next marker. A marker has no deadline; it is known to exist only once consumers could read past the record.
     */
    public Ruling ofMarker(int row, long detectedEvent) {
        long closedEvent = records.offsetOrClaim(row) == Event.UNKNOWN_OFFSET
                ? detectedEvent
                : Math.min(detectedEvent, prefix.firstEvent(records.offsetOrClaim(row), Scope.all(Level.VISIBLE)));
        return Ruling.anyOf(truncations.lossy().stream()
                .filter(truncation -> truncation.covers(Event.UNKNOWN_OFFSET, records.invoked(row), detectedEvent))
                .filter(truncation ->
                        sentBelow(truncation.fromOffset(), truncation.election().earliestEvent()) < closedEvent)
                .map(truncation -> truncation.removalOf(closedEvent)));
    }

    /**
     * Rules on an aborted record that became visible. That takes the loss of its marker, and a later commit in the
     * partition.
     */
    public Ruling ofAbortMarker(int row, long readEvent) {
        return ofMarker(row, readEvent)
                .unless(() -> partition.history().expectations().complete()
                        && IntStream.range(row + 1, records.size())
                                .noneMatch(later -> records.inTransaction(later)
                                        && !records.failed(later)
                                        && records.invoked(later) < readEvent));
    }

    /** Rules on the loss of the coordinator's state of a transaction, which then never gets its markers. */
    public Ruling ofTransactionState(long invokedEvent, long detectedEvent) {
        return InternalTopic.transactionState(partition).loss(invokedEvent, detectedEvent, detectedEvent);
    }

    /** Rules on the removal, at any time, of a record that a reader found at an offset. */
    public Ruling ofRecordAt(long offset) {
        int[] rows = records.rowsAt(offset).intStream().filter(records::wasRead).toArray();
        return rows.length == 0
                ? ofOffset(offset, EventIndex.NEVER - 1, EventIndex.NEVER)
                : Ruling.anyOf(Arrays.stream(rows).mapToObj(row -> ofRecord(row, EventIndex.NEVER)));
    }

    /** Rules on the removal of unknown content that {@code committedEvent} showed committed at an offset. */
    public Ruling ofOffset(long offset, long committedEvent, long detectedEvent) {
        return ofOffset(offset, EventIndex.NONE, committedEvent, detectedEvent);
    }

    /** Rules on the removal of an offset that the response to an end offset request showed committed. */
    Ruling ofEndOffset(long offset, EndOffsets.Response response, long detectedEvent) {
        return Ruling.anyOf(truncations.lossy().stream()
                .filter(truncation -> truncation.covers(offset, EventIndex.NONE, detectedEvent))
                .filter(truncation -> response.requestEvent() < truncation.servedUntilEvent())
                .map(truncation -> truncation.removalOf(response.event())));
    }

    /** Like the public method, for content that was written after an event. */
    Ruling ofOffset(long offset, long writtenAfterEvent, long committedEvent, long detectedEvent) {
        return Ruling.anyOf(truncations.lossy().stream()
                .filter(truncation -> truncation.covers(offset, writtenAfterEvent, detectedEvent))
                .map(truncation -> truncation.removalOf(committedEvent)));
    }

    /**
     * Returns whether any event shows that an acknowledged record was committed, given that it is missing at an event.
     */
    public boolean wasCommitted(int row, long detectedEvent) {
        return committedEvent(row, EventIndex.NONE) < detectedEvent;
    }

    /**
     * Returns the first event that shows a record committed, or {@link EventIndex#NEVER}. Evidence for its offset
     * counts if it can only refer to this record: it precedes the election, or the send of the record that took the
     * offset.
     */
    private long committedEvent(int row, long electionEvent) {
        long ownEvent = partition.committedEvent(row);
        if (ownEvent != EventIndex.NEVER || records.inTransaction(row)) {
            // The records of a transaction are replicated before it can commit, at some unknown event.
            return Math.min(ownEvent, EventIndex.NEVER - 1);
        }
        long offset = records.offset(row);
        if (offset == Event.UNKNOWN_OFFSET) {
            return EventIndex.NEVER;
        }
        long event = prefix.firstEvent(offset, scope(Level.REPLICATED, offset, records.completed(row)));
        return records.invoked(row) < event && event < Math.max(electionEvent, offsetReusedAfter(row))
                ? event
                : EventIndex.NEVER;
    }

    /** Returns an event before which no other log than the record's had data at its offset. */
    private long offsetReusedAfter(int row) {
        long offset = records.offset(row);
        if (truncations.lossy().stream()
                .anyMatch(truncation -> truncation.covers(offset, records.invoked(row), EventIndex.NEVER))) {
            return EventIndex.NONE; // another log may have had committed data there, and lost it unseen
        }
        if (partition
                .finalRead()
                .filter(read ->
                        read.targetOffset() <= offset && !partition.index().hasTransactions())
                .isPresent()) {
            return partition.finalRead().get().responseEvent();
        }
        return records.readAt(offset).mapToLong(records::invoked).min().orElse(EventIndex.NONE);
    }

    /**
     * Returns an event that preceded the write of the offset before an end offset, if all logs agree on that offset.
     */
    long writtenAfter(long endOffset) {
        return truncations.lossy().isEmpty()
                ? records.rowsAt(endOffset - 1)
                        .intStream()
                        .filter(row -> partition.committedEvent(row) != EventIndex.NEVER)
                        .mapToLong(records::invoked)
                        .min()
                        .orElse(EventIndex.NONE)
                : EventIndex.NONE;
    }

    /** Returns the evidence for an offset that no truncation before an event can have revoked. */
    Scope scope(Level level, long offset, long event) {
        long sinceEvent = EventIndex.NONE;
        long requestedSinceEvent = EventIndex.NONE;
        long electedEvent = EventIndex.NONE;
        boolean withSurvivors =
                level == Level.REPLICATED; // a record can survive without the marker that made it visible
        for (Truncation truncation : truncations.lossy()) {
            if (truncation.covers(offset, EventIndex.NONE, event)) {
                sinceEvent = Math.max(sinceEvent, truncation.latestEvent());
                requestedSinceEvent = Math.max(requestedSinceEvent, truncation.servedUntilEvent());
                electedEvent = Math.max(electedEvent, truncation.election().observedEvent());
                withSurvivors &= !truncation.reversible();
            }
        }
        return sinceEvent == EventIndex.NONE
                ? Scope.all(level)
                : new Scope(level, sinceEvent, requestedSinceEvent, electedEvent, withSurvivors);
    }

    /**
     * Returns an event that preceded the write of the offset before the given one, in the log that {@code seenEvent}
     * showed. Only records that had been seen by then count, because a later one may belong to another log.
     */
    long sentBelow(long offset, long seenEvent) {
        return records.rowsBelow(offset)
                .intStream()
                .filter(row -> records.firstSeen(row) != Records.NONE && records.firstSeen(row) <= seenEvent)
                .mapToLong(records::invoked)
                .min()
                .orElse(EventIndex.NONE);
    }
}
