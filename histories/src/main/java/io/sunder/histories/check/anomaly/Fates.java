package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.anomaly.Disappearance.Basis;
import io.sunder.histories.check.index.PartitionFinalRead;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.rule.RequestedDeletions;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.check.timeline.EventIndex;
import it.unimi.dsi.fastutil.ints.Int2ObjectOpenHashMap;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides what became of each record of a partition, from the latest evidence at its offset. A record is
 * <em>expected</em> if it was acknowledged, was read, or belongs to a transaction that must have committed. It is
 * <em>absent</em> if {@link Absences} has evidence of that, or if another record kept its offset. An absent record is
 * lost unless a deletion explains it. Any other is served only if it was read after the last fault that could have lost
 * it. The decision depends on no finding; all findings and counts follow from it.
 */
final class Fates {
    /** What became of a record. If it has several copies, the first of their fates in this order applies. */
    enum Fate {
        SERVED,
        /** Retention, compaction or a requested deletion was entitled to remove it. */
        DELETED,
        UNDECIDED,
        LOST
    }

    /**
     * Several records at one offset, of which no other evidence shows any to be lost.
     *
     * @param rows the record that stayed, and then the others, with the one whose loss is hardest to explain first
     * @param ruling the ruling on the loss of that one
     */
    record Contest(List<Integer> rows, Ruling ruling) {}

    private final PartitionCheck partition;
    private final Records records;
    private final Absences absences;
    private final long lastFaultEvent;
    private final BitSet doubted = new BitSet(0);
    private final Int2ObjectOpenHashMap<Disappearance> absent = new Int2ObjectOpenHashMap<>(0);
    private final Map<Long, Contest> contests = new HashMap<>();
    private final Map<Integer, Fate> ofDuplicated = new HashMap<>();

    /** For each offset of the final log, the latest send of the records up to it. Built on first use. */
    private @Nullable NavigableMap<Long, Long> survivorSends;

    Fates(PartitionCheck partition) {
        this.partition = partition;
        this.records = partition.records();
        this.absences = new Absences(partition, this::isExpected);
        this.lastFaultEvent = partition.history().faults().lastThreatEvent(partition.name());
        if (partition.history().valueMismatch().isPresent()) {
            return; // no read shows what became of a send
        }
        for (int row = 0; row < records.size(); row++) {
            if (absences.isInDoubt(row) && isExpected(row)) {
                decide(row);
            }
        }
        records.conflicts().forEach(conflict -> contest(conflict.offset()));
    }

    /** A record that was aborted, or that nobody sent, should not be in the log even if it was read. */
    boolean isExpected(int row) {
        return !records.failed(row)
                && (records.sent(row) || !partition.history().recordsSends())
                && (records.wasRead(row)
                        || records.isAcknowledgedOccurrence(row)
                        || partition.history().visibleTransactions().provesCommit(records.operation(row)));
    }

    private void decide(int row) {
        doubted.set(row);
        absences.of(row)
                .ifPresent(gone -> absent.put(row, gone.deletion().isForbidden() ? gone : unlessDiscarded(row, gone)));
    }

    /** A deletion does not explain a record of a log that a truncation had discarded. */
    private Disappearance unlessDiscarded(int row, Disappearance gone) {
        PartitionFinalRead read = partition.finalRead().orElse(null);
        if (read == null || !records.ackedWithOffset(row) || latestSurvivingSend(row) <= records.completed(row)) {
            return gone;
        }
        return Disappearance.loss(
                gone.basis(),
                partition.losses().ofVisibleRecord(row, read.responseEvent()),
                read.responseEvent(),
                () -> "the final read lacks it, and has a record that was sent later at a lower offset ("
                        + partition.at(read.responseEvent()) + ")");
    }

    /** Returns the latest invocation among the records that the final log has below a row's offset. */
    private long latestSurvivingSend(int row) {
        if (survivorSends == null) {
            NavigableMap<Long, Long> sends = new TreeMap<>();
            IntStream.range(0, partition.index().sendsOutOfOrder() ? records.size() : 0)
                    .filter(partition.evidence()::survived)
                    .forEach(survivor -> sends.merge(records.offset(survivor), records.invoked(survivor), Math::max));
            long[] latest = {Records.NONE};
            sends.replaceAll((offset, event) -> latest[0] = Math.max(latest[0], event));
            survivorSends = sends;
        }
        Map.Entry<Long, Long> below = survivorSends.lowerEntry(records.offset(row));
        return below == null ? Records.NONE : below.getValue();
    }

    /**
     * Only one record can have stayed at an offset: the one of the final read, or else the one whose loss would be
     * hardest to explain, or else the one that was seen last.
     */
    private void contest(long offset) {
        List<Integer> rows = records.rowsAt(offset)
                .intStream()
                .filter(row -> !isLostRegardlessOfConflict(row))
                .boxed()
                .toList();
        if (rows.size() < 2) {
            return;
        }
        long event = rows.stream().mapToLong(records::firstSeen).max().orElseThrow();
        List<Integer> ranked = rows.stream()
                .sorted(Comparator.comparing(
                                (Integer row) -> partition.evidence().survived(row))
                        .thenComparing(absences::isInFinalRead)
                        .thenComparing(
                                row -> partition.losses().ofRecord(row, event).answer())
                        .thenComparingLong(this::lastShownCommitted)
                        .reversed())
                .toList();
        Ruling ruling = partition
                .losses()
                .ofRecord(ranked.get(1), event)
                .or(() -> partition.losses().ofRestoration(ranked.get(0), ranked.get(1), event));
        contests.put(offset, new Contest(ranked, ruling));
        for (int row : ranked.subList(1, ranked.size())) {
            absent.put(row, Disappearance.loss(Basis.CONFLICT, ruling, event, () -> "another record has that offset"));
        }
    }

    /** Returns the last event that shows a record committed: a read, or else its acknowledgement with acks=all. */
    private long lastShownCommitted(int row) {
        long committedEvent = partition.evidence().committedEvent(row);
        return committedEvent == EventIndex.NEVER ? EventIndex.NONE : Math.max(committedEvent, records.lastRead(row));
    }

    private boolean isLostRegardlessOfConflict(int row) {
        return precedesConflicts(row) && absent.get(row).deletion().isForbidden();
    }

    /** Returns whether a record's absence is reported in place of a conflict at its offset. */
    boolean precedesConflicts(int row) {
        Disappearance gone = absent.get(row);
        if (gone == null || gone.basis() == Basis.CONFLICT) {
            return false;
        }
        return (records.wasRead(row) && gone.basis() == Basis.REPLACED)
                || (!records.duplicated(row) && (!records.wasRead(row) || gone.basis() == Basis.WHOLE_LOG));
    }

    /** Returns the contest at an offset, unless all its records but one are lost in any case. */
    Optional<Contest> contestAt(long offset) {
        return Optional.ofNullable(contests.get(offset));
    }

    /** Returns the evidence on which the decisions rest. */
    Absences absences() {
        return absences;
    }

    /** Returns the expected rows that may be absent or unread. All others were served. */
    IntStream doubted() {
        return doubted.stream();
    }

    /** Returns the evidence that a row is absent, if there is any. */
    Optional<Disappearance> disappearance(int row) {
        return Optional.ofNullable(absent.get(row));
    }

    /** Returns the fate of a row's record. It is lost only if all its copies are. */
    Fate of(int row) {
        return records.duplicated(row)
                ? ofDuplicated.computeIfAbsent(
                        records.original(row),
                        original -> records.occurrences(original)
                                .intStream()
                                .mapToObj(this::ofCopy)
                                .min(Comparator.naturalOrder())
                                .orElseThrow())
                : ofCopy(row);
    }

    private Fate ofCopy(int row) {
        Disappearance gone = absent.get(row);
        if (gone != null) {
            return switch (gone.deletion().answer()) {
                case PERMITTED -> Fate.DELETED;
                case UNDECIDED -> Fate.UNDECIDED;
                case FORBIDDEN -> gone.basis() == Basis.HELD_BACK ? Fate.UNDECIDED : Fate.LOST;
            };
        }
        if (isVerified(row) && followsLastFault(row)) {
            return Fate.SERVED;
        }
        return requestedDeletion(row).isPermitted() ? Fate.DELETED : Fate.UNDECIDED;
    }

    /** Returns whether a record that is not absent was read, by the final read if there is or must be one. */
    private boolean isVerified(int row) {
        PartitionFinalRead read = partition.finalRead().orElse(null);
        if (read == null) {
            return records.wasRead(row) && !partition.history().requiresFinalRead();
        }
        boolean due = records.completed(row) < read.requestEvent();
        return absences.isInFinalRead(row) || (records.wasRead(row) && (!due || outlasted(read, row)));
    }

    /** Returns whether a record is undecided only because it was not read again after the last fault. */
    boolean precedesLastFault(int row) {
        return !absent.containsKey(row) && isVerified(row) && !followsLastFault(row);
    }

    /** A poll that was in flight during a fault may return what it had fetched before. */
    private boolean followsLastFault(int row) {
        long readEvent = records.lastRead(row);
        // A declared read includes the polls that were in flight at its start.
        boolean readAnew = absences.isInFinalRead(row)
                && !partition.finalRead().orElseThrow().isDeclared();
        return readEvent > lastFaultEvent
                && (readAnew || partition.history().pollBeganAfter(readEvent, lastFaultEvent));
    }

    long lastFaultEvent() {
        return lastFaultEvent;
    }

    /** Rules on the deletion of a record on request, if no final read can show whether it is gone. */
    Ruling requestedDeletion(int row) {
        return partition.finalRead().isPresent()
                ? Ruling.FORBIDDEN
                : RequestedDeletions.ofRecord(partition.evidence(), row);
    }

    /**
     * Returns whether a record was still in the log when the final read began, given that only another consumer has
     * read it since. That consumer may have fetched it long before, if a truncation can have removed it.
     */
    private boolean outlasted(PartitionFinalRead read, int row) {
        return records.offset(row) < read.targetOffset()
                ? partition.rules().cleanup().inFinalRead(row, read).isPermitted()
                : partition.rules().endOffsets().heldBack(row, read).isPermitted()
                        || partition
                                .losses()
                                .ofRecord(row, read.responseEvent())
                                .isForbidden();
    }
}
