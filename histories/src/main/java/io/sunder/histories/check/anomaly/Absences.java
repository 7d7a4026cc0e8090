package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.anomaly.Disappearance.Basis;
import io.sunder.histories.check.index.CoveringGaps;
import io.sunder.histories.check.index.Gaps;
import io.sunder.histories.check.index.ObservedLog;
import io.sunder.histories.check.index.PartitionFinalRead;
import io.sunder.histories.check.index.PartitionIndex;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.rule.Absence;
import io.sunder.histories.check.rule.Cleanup;
import io.sunder.histories.check.rule.Excuse.Setting;
import io.sunder.histories.check.rule.Losses;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.read.Event;
import it.unimi.dsi.fastutil.ints.Int2LongOpenHashMap;
import it.unimi.dsi.fastutil.ints.Int2ObjectOpenHashMap;
import it.unimi.dsi.fastutil.longs.Long2LongOpenHashMap;
import java.util.BitSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Finds the evidence that a record is absent from the log. It must follow the last event that shows the record, and is
 * the same whether the record was acknowledged, was read, or belongs to a transaction that must have committed.
 *
 * <p>A reader that starts in the middle of the log proves nothing about earlier offsets. Neither does what a reader
 * found in a log that was discarded before the record was written. Elapsed time proves nothing.
 */
final class Absences {
    private final PartitionCheck partition;
    private final PartitionIndex index;
    private final Records records;
    private final Gaps gaps;
    private final Losses losses;
    private final Cleanup cleanup;

    /** The event at which the topic was found missing without a request, or {@link EventIndex#NONE}. */
    private final long topicLostEvent;

    /** For each row, the first gap with the strictest ruling that proves it missing by itself. */
    private final Int2ObjectOpenHashMap<Disappearance> skips = new Int2ObjectOpenHashMap<>(0);

    /** For each row, the first gap after its last read, if that may be the fault of the gap's reader. */
    private final Int2ObjectOpenHashMap<Disappearance> singleSkips = new Int2ObjectOpenHashMap<>(0);

    /** For each row, the process of the first continuing reader that skipped it after its last read. */
    private final Int2LongOpenHashMap skippedBy = new Int2LongOpenHashMap(0);

    private final BitSet skippedByFinalRead = new BitSet(0);
    private final Long2LongOpenHashMap latestSentBelow = new Long2LongOpenHashMap(0);

    /** The final read and the earlier ones that are declared complete, by the event from which they show the log. */
    private final NavigableMap<Long, PartitionFinalRead> completeReads = new TreeMap<>();

    /** The start of the last read that is declared complete, or {@link EventIndex#NONE}. */
    private final long lastDeclaredEvent;

    /** Examines the gaps of all readers for the expected records. */
    Absences(PartitionCheck partition, IntPredicate expected) {
        this.partition = partition;
        this.index = partition.index();
        this.records = partition.records();
        this.gaps = index.gaps();
        this.losses = partition.losses();
        this.cleanup = partition.rules().cleanup();
        long requestedEvent = partition.history().faults().topicDeletionEvent(partition.name());
        long deletedEvent = partition.timeline().deletedEvent().orElse(EventIndex.NONE);
        this.topicLostEvent = deletedEvent < requestedEvent ? deletedEvent : EventIndex.NONE;
        partition
                .history()
                .finalReads()
                .declared()
                .of(partition.number())
                .forEach(read -> completeReads.put(read.requestEvent(), read));
        this.lastDeclaredEvent = completeReads.isEmpty() ? EventIndex.NONE : completeReads.lastKey();
        partition.finalRead().ifPresent(read -> {
            completeReads.put(read.requestEvent(), read);
            CoveringGaps.forEachRow(index, gap -> read.includes(gaps, gap), (_, row) -> skippedByFinalRead.set(row));
        });
        CoveringGaps.forEachRow(index, gap -> gaps.kind(gap) != Gaps.Kind.BETWEEN_POLLS_OF_GROUP, (covering, row) -> {
            if (expected.test(row)) {
                examine(row, covering);
            }
        });
    }

    /** Examines the gaps that follow a record's last read, except those that can add nothing to the evidence. */
    private void examine(int row, CoveringGaps covering) {
        int gap = covering.firstAfterEvent(records.lastRead(row));
        while (gap != Records.NONE
                && !(skips.containsKey(row) && skips.get(row).ruling().isForbidden())) {
            if (!partition.wasOnlySkipped(row, gap)) {
                skipped(row, gap);
            }
            boolean needsConfirmation = singleSkips.containsKey(row)
                    && skippedBy.containsKey(row)
                    && skippedBy.get(row) == gaps.process(gap)
                    && !isConfirmed(row, gap);
            gap = needsConfirmation ? covering.nextOfAnotherReader(gap) : covering.after(gap);
        }
    }

    private void skipped(int row, int gap) {
        boolean wasRead = records.wasRead(row);
        boolean conclusive = wasRead && isConfirmed(row, gap);
        if ((!conclusive && losses.mayBeOfEarlierLog(gap, row))
                || PollOrder.shared(partition, gap, row).isPresent()) {
            return;
        }
        Ruling deletion = cleanup.deletion(row, partition.absence(gap));
        Ruling ruling = deletion.or(() -> partition.positions().ofSkippedRecord(row, gap, cleanup));
        Supplier<String> detail = () -> (wasRead ? "" : "it was never consumed: ") + partition.describeGap(gap);
        if (conclusive || !wasRead) {
            skips.merge(
                    row,
                    new Disappearance(Basis.PASSED, deletion, ruling, gaps.completed(gap), detail),
                    (first, later) -> later.ruling().isStricterThan(first.ruling()) ? later : first);
        } else if (deletion.isForbidden() && !ruling.isStricterThan(PollOrder.ofSkip(partition, row, gap))) {
            singleSkips.putIfAbsent(row, Disappearance.loss(Basis.SKIPPED_ONCE, ruling, gaps.completed(gap), detail));
        }
    }

    /** Returns whether a gap's reader began after a record's last read, or another reader has skipped it too. */
    private boolean isConfirmed(int row, int gap) {
        long process = gaps.process(gap);
        return gaps.seekEvent(gap) > records.lastRead(row)
                || (gaps.before(gap) > records.lastRead(row)
                        && skippedBy.computeIfAbsent(row, any -> process) != process);
    }

    /** Returns whether there can be evidence against a record. This is cheap, and false for nearly all records. */
    boolean isInDoubt(int row) {
        return !records.wasRead(row)
                || records.conflicting(row)
                || topicLostEvent != EventIndex.NONE
                || records.lastRead(row) < lastDeclaredEvent
                || skips.containsKey(row)
                || singleSkips.containsKey(row)
                || (partition.finalRead().isPresent() && !isInFinalRead(row));
    }

    /** Returns whether the final reader received a record at the row's offset, and the row was read in that period. */
    boolean isInFinalRead(int row) {
        PartitionFinalRead read = partition.finalRead().orElse(null);
        return read != null
                && records.lastRead(row) > read.seekEvent()
                && records.offset(row) < read.reached()
                && !skippedByFinalRead.get(row);
    }

    /** Returns the evidence that a record is absent. Of several kinds, the most direct one is returned. */
    Optional<Disappearance> of(int row) {
        return withTopic(row)
                .or(() -> replaced(row))
                .or(() -> Optional.ofNullable(skips.get(row)))
                .or(() -> passed(row))
                .or(() -> finalReadAfter(row).flatMap(read -> notInFinalRead(row, read)))
                .or(() -> Optional.ofNullable(singleSkips.get(row)));
    }

    /** A topic that disappeared without a request has lost even the records that were read. */
    private Optional<Disappearance> withTopic(int row) {
        return records.acked(row) && records.completed(row) < topicLostEvent
                ? Optional.of(Disappearance.loss(
                        Basis.WHOLE_LOG,
                        Ruling.FORBIDDEN,
                        topicLostEvent,
                        at("the topic no longer exists", topicLostEvent)))
                : Optional.empty();
    }

    /** A consumer may return what it fetched long before, so only the final read outweighs an earlier read. */
    private Optional<Disappearance> replaced(int row) {
        int other = records.conflicting(row) ? records.at(records.offset(row)) : row;
        if (other == row || !records.wasRead(other) || !(records.acked(row) || records.ackedWithOffset(row))) {
            return Optional.empty();
        }
        boolean wasRead = records.wasRead(row);
        boolean later = wasRead
                ? finalReadAfter(row)
                        .filter(read -> records.lastRead(other) > read.requestEvent())
                        .isPresent()
                : !losses.mayPrecede(other, row);
        if (!later) {
            return Optional.empty();
        }
        long event = wasRead ? records.lastRead(other) : records.firstRead(other);
        // The other record may have been read first, from the log that an election restored.
        long bothSeenEvent = Math.max(event, records.completed(row));
        Ruling ruling = losses.ofRecord(row, bothSeenEvent)
                .or(() -> wasRead ? Ruling.FORBIDDEN : losses.ofRestoration(other, row, bothSeenEvent));
        String detail = "consumers read value " + partition.value(other) + " at that offset";
        return Optional.of(Disappearance.loss(Basis.REPLACED, ruling, event, at(detail, event)));
    }

    /**
     * Readers without a recorded assignment are taken to have covered the log between them. That shows only that a
     * record which none of them received is missing.
     */
    private Optional<Disappearance> passed(int row) {
        if (records.wasRead(row) || partition.history().hasGaps()) {
            return Optional.empty();
        }
        long highest = index.highestUnassignedRead();
        int later = index.latestSentRead();
        if (highest >= 0 && isBelow(row, highest + 1) && records.offset(row) != highest) {
            String detail = "it was never consumed, although a consumer reached offset " + highest;
            return Optional.of(missingBy(Basis.PASSED, row, index.highestUnassignedReadEvent(), detail));
        } else if (!hasOffset(row) && later != Records.NONE && records.invoked(later) > lastShown(row)) {
            String detail =
                    "it was never consumed, although a consumer received the later value " + partition.value(later);
            return Optional.of(missingBy(Basis.PASSED, row, index.latestSentReadEvent(), detail));
        }
        return Optional.empty();
    }

    /** Returns whether a record lies below an offset. One without an offset precedes all that was sent later. */
    private boolean isBelow(int row, long offset) {
        return hasOffset(row)
                ? records.offset(row) < offset
                : partition.evidence().acks(row) != Acks.NONE
                        && latestSentBelow.computeIfAbsent(offset, records::latestSentRead) > lastShown(row);
    }

    /** Returns the first complete read that began after the last event that shows a record, and that would show it. */
    Optional<PartitionFinalRead> finalReadAfter(int row) {
        long shownEvent = lastShown(row);
        if (records.hasReadsWithoutOffset()) {
            // Such a read has only values, and counts for the first copy of each.
            shownEvent = isPlaceholder(row)
                    ? EventIndex.NEVER
                    : Math.max(shownEvent, records.lastRead(records.original(row)));
        }
        return Optional.ofNullable(completeReads.higherEntry(shownEvent)).map(Map.Entry::getValue);
    }

    /** Returns whether an import has named a record after its offset, because its value is unknown or not unique. */
    private boolean isPlaceholder(int row) {
        if (records.acked(row) || !hasOffset(row)) {
            return false;
        }
        String value = partition.value(row).text();
        return value.endsWith("@" + records.offset(row)) || value.equals("offset " + records.offset(row));
    }

    private Optional<Disappearance> notInFinalRead(int row, PartitionFinalRead read) {
        if (isInFinalRead(row) || (!records.wasRead(row) && pending(row, read).isPresent())) {
            return Optional.empty();
        }
        boolean beyond = records.offset(row) >= read.targetOffset();
        long event = read.emptyTail()
                .filter(log -> records.wasRead(row) && !beyond && records.offset(row) >= read.reached())
                .map(ObservedLog::event)
                .orElse(read.responseEvent());
        Ruling deletion = beyond ? Ruling.FORBIDDEN : cleanup.inFinalRead(row, read);
        // The last stable offset falls if the marker of an earlier transaction is lost.
        Ruling heldBack = beyond ? partition.rules().endOffsets().heldBack(row, read) : Ruling.FORBIDDEN;
        return Optional.of(new Disappearance(
                heldBack.isForbidden() ? Basis.PASSED : Basis.HELD_BACK,
                deletion,
                deletion.or(() -> losses.ofVisibleRecord(row, event)).or(() -> heldBack),
                event,
                () -> describeLack(read) + " (" + partition.at(event) + ")"
                        + (heldBack.isForbidden() ? "" : "; an open transaction may hold it back")));
    }

    private String describeLack(PartitionFinalRead read) {
        return read.isDeclared()
                ? "a complete read does not contain it"
                : "the final read of " + partition.clients().consumer(read.process())
                        + " did not find it in the log, which ended at " + read.targetOffset();
    }

    /** Returns why an unread record may still become visible after the final read, if it may. */
    Optional<String> pending(int row, PartitionFinalRead read) {
        if (records.offset(row) >= read.targetOffset()) {
            Ruling heldBack = partition.rules().endOffsets().heldBack(row, read);
            return heldBack.or(() -> notReplicatedYet(row, read)).clause();
        }
        return records.acked(row) || isBelow(row, read.knownEndOffset()) || isMarked(records.operation(row), read)
                ? Optional.empty()
                : Optional.of("its transaction's marker may not have reached " + partition.name() + " yet");
    }

    /** Returns whether the final read shows that a transaction's marker has arrived, and no other one can be open. */
    private boolean isMarked(int transaction, PartitionFinalRead read) {
        IntPredicate ofIt = row -> records.operation(row) == transaction;
        return records.firstBetween(0, read.targetOffset(), ofIt.and(records::wasRead)) != Records.NONE
                && IntStream.range(0, records.size())
                        .noneMatch(row -> records.inTransaction(row) && !ofIt.test(row) && !records.wasRead(row));
    }

    /** Rules on an acks=1 record that was never committed, and that nothing can have removed. */
    private Ruling notReplicatedYet(int row, PartitionFinalRead read) {
        long missingEvent = partition.rules().copies().missingFromAllBy(row);
        boolean lostByAllReplicas = missingEvent != EventIndex.NEVER
                && losses.ofRecord(row, missingEvent).isForbidden();
        return Ruling.permittedIf(
                partition.evidence().acks(row) == Acks.LEADER
                        && partition.contract().replicationFactor() > 1
                        && !losses.wasCommitted(row, read.requestEvent())
                        && partition.rules().endOffsets().mayBeBeyondEndOffset(row, read)
                        && !lostByAllReplicas
                        && losses.ofRecord(row, read.responseEvent()).isForbidden(),
                new Setting(
                        "acks", 1, "a record is acknowledged before it is replicated, but is visible only afterwards"));
    }

    /** Returns the last event that shows a record in the log. A producer flushes before it requests a commit. */
    private long lastShown(int row) {
        if (records.acked(row) || records.wasRead(row)) {
            return Math.max(records.acked(row) ? records.completed(row) : Records.NONE, records.lastRead(row));
        }
        long seen = partition.history().visibleTransactions().firstSeen(records.operation(row));
        return records.completed(row) == Records.NONE ? seen : Math.min(seen, records.completed(row));
    }

    private boolean hasOffset(int row) {
        return records.offset(row) != Event.UNKNOWN_OFFSET;
    }

    private Disappearance missingBy(Basis basis, int row, long event, String detail) {
        Ruling deletion = cleanup.deletion(row, Absence.by(event));
        return new Disappearance(
                basis, deletion, deletion.or(() -> losses.ofVisibleRecord(row, event)), event, at(detail, event));
    }

    private Supplier<String> at(String detail, long event) {
        return () -> detail + " (" + partition.at(event) + ")";
    }
}
