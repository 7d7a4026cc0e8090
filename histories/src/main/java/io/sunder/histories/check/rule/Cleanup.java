package io.sunder.histories.check.rule;

import io.sunder.histories.check.index.Gaps;
import io.sunder.histories.check.index.PartitionFinalRead;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.rule.FreeOffsets.Window;
import io.sunder.histories.check.rule.KeptRecords.Removal;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.history.read.Event;
import java.util.BitSet;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Rules on records that the topic's cleanup policy or a user may have deleted. A deletion explains an {@link Absence}
 * if the record had an offset ({@link FreeOffsets}), a replica that can have served the read was entitled to remove
 * that offset by then, and no later read refutes it ({@link KeptRecords}). Deletion never lowers an end offset or
 * reuses an offset.
 *
 * <p>See {@code docs/contributing/contract/cleanup.md#a-removed-record-does-not-come-back} for a timeline.
 */
public final class Cleanup {
    /** The ruling on a record that a compacted log lacks, and that no client saw, so that its key is unknown. */
    public static final Ruling OF_UNKNOWN_RECORD = Compaction.SUPERSEDED.asNormal();

    private final PartitionEvidence partition;
    private final Records records;
    private final Truncations truncations;
    private final Compaction compaction;
    private final Retention retention;
    private final RequestedDeletions requested;
    private final KeptRecords kept;
    private final boolean deletes;
    private @Nullable FreeOffsets freeOffsets;
    private @Nullable BitSet surplus;
    private @Nullable NavigableMap<Long, Unread> finalGaps;

    /** Offsets from {@code from} (inclusive) to {@code to} (exclusive) at which the final read found no record. */
    private record Unread(long from, long to, Absence absence) {}

    Cleanup(PartitionEvidence partition, DeposedLeaders deposed, Truncations truncations) {
        this.partition = partition;
        this.records = partition.records();
        this.truncations = truncations;
        this.compaction = new Compaction(partition);
        this.retention = new Retention(partition);
        this.requested = new RequestedDeletions(partition);
        this.kept = new KeptRecords(partition, deposed, truncations);
        this.deletes = partition.history().mayDeleteRecords(partition.index().name());
    }

    /** Returns whether a policy or a request may ever delete records of the partition. */
    public boolean deletes() {
        return deletes;
    }

    /** Rules on a record that is missing from a log that continues beyond it. */
    public Ruling deletion(int row, Absence absence) {
        return deletes
                ? within(row, records.offsetOrClaim(row), window(row, records.offsetOrClaim(row)), absence)
                : Ruling.FORBIDDEN;
    }

    /** Rules on a record that a complete final read did not return. */
    public Ruling inFinalRead(int row, PartitionFinalRead read) {
        if (!deletes) {
            return Ruling.FORBIDDEN;
        } else if (read.isDeclared()) {
            return deletion(row, Absence.by(read.responseEvent())); // it need not have offsets, and so has no gaps
        }
        if (surplus == null && records.offsetOrClaim(row) == Event.UNKNOWN_OFFSET) {
            surplus = freeOffsets()
                    .surplus(
                            other -> !inFinalGaps(other, records.offsetOrClaim(other), read)
                                    .isForbidden(),
                            read.targetOffset());
        }
        return surplus != null && surplus.get(row)
                ? Ruling.FORBIDDEN
                : inFinalGaps(row, records.offsetOrClaim(row), read);
    }

    /** Returns whether a record, or a further copy of it, may have been deleted from an offset that no event shows. */
    public boolean mayHideCopy(int row, PartitionFinalRead read) {
        return deletes && !inFinalGaps(row, Event.UNKNOWN_OFFSET, read).isForbidden();
    }

    /**
     * Returns whether compaction or retention explains that the final read lacks a record, and no request has deleted
     * it.
     */
    public boolean isByPolicy(int row, PartitionFinalRead read) {
        return requested
                        .ofOffset(records.offset(row), records.invoked(row), EventIndex.NEVER)
                        .isForbidden()
                && !inFinalRead(row, read).isForbidden();
    }

    /**
     * Returns whether a topic deletes records, but each replica that may have lacked a record still had it afterwards.
     */
    public boolean wasKept(int row, Absence absence) {
        return deletes
                && kept.ruling(
                                Removal.OF_RECORD,
                                records.offsetOrClaim(row),
                                records.invoked(row),
                                absence,
                                event -> Compaction.SUPERSEDED)
                        .isForbidden();
    }

    /** Rules on the cleanup of another record that had a record's offset in another log, which a reader found. */
    public Ruling ofAnother(int row, Absence absence) {
        return !deletes
                ? Ruling.FORBIDDEN
                : compaction
                        .ofAnotherAtOffset(row, absence.toEvent())
                        .asNormal()
                        .or(() -> absence.hole()
                                ? Ruling.FORBIDDEN
                                : retention(records.offsetOrClaim(row), absence.toEvent()));
    }

    /**
     * Like {@link #ofAnother}, but a request explains nothing. It deletes only from the log of its time, which may be
     * the one that a later election has discarded.
     */
    public Ruling ofAnotherByPolicy(int row, Absence absence) {
        boolean onRequest = !requested
                .ofOffset(records.offsetOrClaim(row), records.invoked(row), absence.toEvent())
                .isForbidden();
        return onRequest ? compaction.ofAnotherAtOffset(row, absence.toEvent()).asNormal() : ofAnother(row, absence);
    }

    /** Rules on a leader that no longer has an offset at the given event, whether that of a record or of a marker. */
    public Ruling retention(long offset, long detectedEvent) {
        // An unknown entry is at most as old as a history with all sends.
        // Another log may have had a record there that no client saw.
        long sendEvent = (truncations.lossy().isEmpty()
                        ? records.rowsAt(offset).intStream()
                        : IntStream.range(0, records.size()))
                .filter(row -> records.offset(row) == offset || partition.mayBeUnseen(row))
                .mapToLong(records::invoked)
                .filter(event -> event < detectedEvent)
                .min()
                .orElse(partition.history().recordsSends() ? 0 : Records.NONE);
        return ofPrefix(offset, sendEvent, Absence.by(detectedEvent)).asNormal();
    }

    private Ruling inFinalGaps(int row, long knownOffset, PartitionFinalRead read) {
        Window window = window(row, knownOffset);
        Ruling best = Ruling.FORBIDDEN;
        for (Unread gap : finalGaps(read).tailMap(window.from(), false).values()) {
            if (best.isPermitted() || gap.from >= window.to()) {
                break;
            }
            Window both = new Window(Math.max(window.from(), gap.from), Math.min(window.to(), gap.to));
            best = best.or(() -> within(row, knownOffset, both, gap.absence));
        }
        return best;
    }

    /** Returns the ranges of offsets that the final read did not return, by their end. */
    private NavigableMap<Long, Unread> finalGaps(PartitionFinalRead read) {
        if (finalGaps == null) {
            finalGaps = new TreeMap<>();
            Gaps gaps = partition.index().gaps();
            for (int gap = 0; gap < gaps.size(); gap++) {
                if (read.includes(gaps, gap)) {
                    addUnread(gaps.from(gap) + 1, gaps.to(gap), Absence.inGap(partition.history(), gaps, gap));
                }
            }
            read.emptyTail()
                    .ifPresentOrElse(
                            log -> {
                                long start = Math.max(read.reached(), Math.min(log.start(), read.targetOffset()));
                                OptionalInt replica = OptionalInt.of(log.replica());
                                addUnread(
                                        read.reached(), start, new Absence(replica, log.invoked(), log.event(), false));
                                addUnread(
                                        start,
                                        read.targetOffset(),
                                        Absence.onReplica(log.replica(), log.invoked(), log.event()));
                            },
                            () -> addUnread(
                                    read.reached(),
                                    read.targetOffset(),
                                    Absence.between(read.seekEvent(), EventIndex.NEVER)));
        }
        return finalGaps;
    }

    private void addUnread(long from, long to, Absence absence) {
        if (from < to) {
            Objects.requireNonNull(finalGaps).put(to, new Unread(from, to, absence));
        }
    }

    /**
     * Rules on a record at the lowest offset that it can have in a window: what may remove a higher one may remove
     * that.
     */
    private Ruling within(int row, long knownOffset, Window window, Absence absence) {
        long offset = knownOffset == Event.UNKNOWN_OFFSET ? freeOffsets().firstFrom(window.from()) : knownOffset;
        if (offset >= window.to()) {
            return Ruling.FORBIDDEN;
        }
        return ofCompaction(row, offset, absence)
                .or(() -> absence.hole() ? Ruling.FORBIDDEN : ofPrefix(offset, records.invoked(row), absence))
                .or(() -> ofOmittedSegment(offset, absence))
                .asNormal();
    }

    /**
     * Rules on an offset that is missing between two segments of a dump. In a compacted log, nothing shows whether they
     * were consecutive. An import also presents a dump as the polls of a consumer, after its {@code replica-read}.
     */
    public Ruling ofOmittedSegment(long offset, Absence absence) {
        return Ruling.anyOf(partition.index().replicas().logs().stream()
                .filter(log -> absence.replica().orElse(log.replica()) == log.replica())
                .filter(log -> log.event() <= absence.toEvent() && log.isBetweenSegments(offset))
                .map(log -> Ruling.undecided("offset " + offset + " lies between two dumped segments of replica "
                        + log.replica() + ", so its segment may not have been dumped")));
    }

    /** The order of the reads is arbitrary in a history without sends, which is assembled from the outputs of tools. */
    private Ruling ofCompaction(int row, long offset, Absence absence) {
        long heldEvent = kept.heldUntil(offset, records.invoked(row), absence);
        LongFunction<Ruling> entitlement =
                event -> compaction.ofRecord(row, offset, absence.toEvent(), heldEvent, event);
        return partition.history().recordsSends()
                ? kept.ruling(Removal.OF_RECORD, offset, records.invoked(row), absence, entitlement)
                : entitlement.apply(absence.toEvent());
    }

    private Ruling ofPrefix(long offset, long sendEvent, Absence absence) {
        long heldEvent = kept.heldUntil(offset, sendEvent, absence);
        return kept.ruling(
                Removal.OF_PREFIX,
                offset,
                sendEvent,
                absence,
                event -> requested
                        .ofOffset(offset, sendEvent, event)
                        .or(() -> retention.ofOffset(offset, sendEvent, heldEvent, event)));
    }

    private Window window(int row, long knownOffset) {
        return knownOffset == Event.UNKNOWN_OFFSET
                ? freeOffsets().window(row)
                : new Window(knownOffset, knownOffset + 1);
    }

    /** Indexes the offsets lazily: most records have one. */
    private FreeOffsets freeOffsets() {
        if (freeOffsets == null) {
            freeOffsets = new FreeOffsets(partition, truncations);
        }
        return freeOffsets;
    }
}
