package io.sunder.histories.check.rule;

import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.timeline.ContractTimeline;
import io.sunder.histories.check.timeline.Election;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.check.timeline.PartitionTimeline;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.event.FaultEffects.Effect;
import io.sunder.histories.history.read.Event;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Derives from {@code flush.messages} which records a replica keeps in a power failure. An append fsyncs the whole log
 * before it completes if that many records are unflushed ({@code UnifiedLog.append}), on followers too. So after each
 * append, fewer are. {@code flush.ms} protects nothing, because it is left to a background task without a deadline.
 *
 * <p>See {@code docs/contributing/contract/losses.md#a-power-failure-loses-only-unflushed-records} for a timeline.
 */
final class PowerFailures {
    private final List<RecordedFault> faults;
    private final BiPredicate<Integer, RecordedFault> destroysFlushed;
    private final PartitionTimeline timeline;
    private final ContractTimeline contracts;
    private final Optional<PartitionEvidence> evidence;

    /**
     * Creates the rule.
     *
     * @param destroysFlushed whether a fault may remove fsynced records from a node's replica
     * @param evidence empty for a coordinator's partition, whose records no client sees
     */
    PowerFailures(
            List<RecordedFault> faults,
            BiPredicate<Integer, RecordedFault> destroysFlushed,
            PartitionTimeline timeline,
            ContractTimeline contracts,
            Optional<PartitionEvidence> evidence) {
        this.faults = faults;
        this.destroysFlushed = destroysFlushed;
        this.timeline = timeline;
        this.contracts = contracts;
        this.evidence = evidence;
    }

    /** Returns whether an elected replica had fsynced every append, and lost nothing that was fsynced. */
    boolean keptAllAppends(Election election) {
        return intactSince(election) == EventIndex.NONE && flushesEachAppend(EventIndex.NONE, election);
    }

    /** Returns whether an elected replica would have kept its log if it had fsynced every append. */
    boolean lostOnlyUnflushed(Election election) {
        return destructions(election)
                        .allMatch(fault -> timeline.rejoinedAfter(election.to(), fault) < election.observedEvent())
                && !flushesEachAppend(EventIndex.NONE, election);
    }

    /**
     * Returns an event index such that an elected replica that lost data still has all records that were committed
     * before it, or {@link EventIndex#NONE}.
     */
    long durableUntil(Election election) {
        if (!mayFlush(election)) {
            return EventIndex.NONE;
        }
        long inSyncEvent = timeline.inSyncUntil(election.to(), election);
        return keptAllAppends(election)
                ? inSyncEvent
                : evidence.map(partition -> durableUntil(partition, election, inSyncEvent))
                        .orElse(EventIndex.NONE);
    }

    /**
     * Returns an offset below which an elected replica has kept its log, or 0. No earlier election may have cut that
     * log.
     */
    long durableEndOffset(Election election) {
        return mayFlush(election)
                ? evidence.map(partition -> lastFlush(partition, election, appended(partition, election)).endOffset)
                        .orElse(0L)
                : 0;
    }

    private boolean mayFlush(Election election) {
        return election.wasObserved()
                && !election.afterMissedEpochs()
                && contracts
                        .between(EventIndex.NONE, election.observedEvent())
                        .anyMatch(period -> period.contract().flushMessages() != Contract.NEVER_FLUSHED);
    }

    /** The offsets that the append of a send has left fsynced. */
    private record Flush(long endOffset, long sendEvent) {}

    private long durableUntil(PartitionEvidence partition, Election election, long inSyncEvent) {
        Records records = partition.records();
        int[] appended = appended(partition, election);
        if (IntStream.of(appended).anyMatch(row -> flushesEachAppend(records.invoked(row), election))) {
            return inSyncEvent;
        }
        Flush flush = lastFlush(partition, election, appended);
        // What was committed before a record was sent has a lower offset.
        return IntStream.of(appended)
                .filter(row -> records.offset(row) <= flush.endOffset && records.invoked(row) <= flush.sendEvent)
                .mapToLong(records::invoked)
                .reduce(EventIndex.NONE, Math::max);
    }

    /** Finds the append that has fsynced the most records. */
    private Flush lastFlush(PartitionEvidence partition, Election election, int[] appended) {
        Records records = partition.records();
        Flush last = new Flush(0, EventIndex.NONE);
        for (int row : appended) {
            long maxUnflushed = flushMessages(records.invoked(row), appendedBy(partition, row, election)) - 1;
            if (records.offset(row) + 1 - maxUnflushed > last.endOffset) {
                last = new Flush(records.offset(row) + 1 - maxUnflushed, records.invoked(row));
            }
        }
        return last;
    }

    /** Returns the records that a replica has certainly appended since it last lost fsynced ones. */
    private int[] appended(PartitionEvidence partition, Election election) {
        Records records = partition.records();
        long inSyncEvent = timeline.inSyncUntil(election.to(), election);
        long intactEvent = intactSince(election);
        boolean refetched = destructions(election)
                .allMatch(fault -> !fault.effects().on(election.to(), Effect.CORRUPTION)
                        && timeline.rejoinedAfter(election.to(), fault) <= inSyncEvent);
        boolean onlyLeader = contracts.weakest().replicationFactor() == 1 && !election.changesLeader();
        return IntStream.range(0, records.size())
                .filter(row -> records.sent(row) && records.offset(row) != Event.UNKNOWN_OFFSET)
                .filter(row -> refetched || records.invoked(row) > intactEvent)
                .filter(row -> partition.committedEvent(row) < inSyncEvent
                        || (onlyLeader
                                && records.ackedWithOffset(row)
                                && partition.acks(row) != Acks.NONE
                                && records.completed(row) < election.earliestEvent()))
                .toArray();
    }

    /** A replica appends a record after its commit if it catches up later, or if it is moved. */
    private long appendedBy(PartitionEvidence partition, int row, Election election) {
        long sentEvent = partition.records().invoked(row);
        long committedEvent = partition.committedEvent(row);
        boolean beforeCommit = committedEvent < election.observedEvent()
                && sentEvent > intactSince(election)
                && timeline.wasInIsr(election.to(), sentEvent, committedEvent)
                && !timeline.mayHaveBeenReassigned(sentEvent, election.observedEvent())
                && partition
                        .nodes()
                        .faultsOn(election.to(), Effect.LOG_DIR_MOVE)
                        .isEmpty();
        return beforeCommit ? committedEvent : election.observedEvent();
    }

    private boolean flushesEachAppend(long fromEvent, Election election) {
        return flushMessages(fromEvent, election.observedEvent()) == 1;
    }

    private long flushMessages(long fromEvent, long toEvent) {
        return contracts.weakestBetween(fromEvent, toEvent).flushMessages();
    }

    /** Returns the end of the last fault that may have removed fsynced records, or {@link EventIndex#NONE}. */
    private long intactSince(Election election) {
        return destructions(election).mapToLong(RecordedFault::endEventOrNever).reduce(EventIndex.NONE, Math::max);
    }

    private Stream<RecordedFault> destructions(Election election) {
        return faults.stream()
                .filter(fault -> fault.beginIndex() < election.observedEvent())
                .filter(fault -> destroysFlushed.test(election.to(), fault));
    }
}
