package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.index.FinalReads.PartitionFinalRead;
import io.sunder.histories.check.index.Gaps;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.PartitionIndex.CompleteRead;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.rule.Absence;
import io.sunder.histories.check.rule.Excuse.Setting;
import io.sunder.histories.check.rule.Judgement;
import io.sunder.histories.check.rule.Judgement.Note;
import io.sunder.histories.check.rule.RequestedDeletions;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.verdict.AnomalyKind;
import it.unimi.dsi.fastutil.ints.Int2ObjectOpenHashMap;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Detects lost records. {@code lost-write}: an acknowledged record was never read, although a reader passed its offset
 * or the final read was complete; this is {@code legal-loss} if a clause permits it. {@code unseen}: an acknowledged
 * record was never read, and nothing shows that it is missing.
 *
 * <p>If other records of the same transaction were read, {@code TornTransactions} reports the record instead.
 *
 * <p>A reader that starts in the middle of the log proves nothing about earlier offsets. A reader has passed an offset
 * only if it started at the beginning, read on both sides of the offset, or read beyond it in a history that records no
 * assignments. What a reader found in a log that was discarded before the record was written proves nothing either.
 */
public final class LostWrites {
    private final PartitionCheck partition;
    private final Records records;
    private final Gaps gaps;
    private final Report report;
    private final HeldBackRecords heldBack;
    private final boolean ofDuplicates;

    /** For each unread row, the first gap with the strictest ruling in which a reader skipped it. */
    private final Int2ObjectOpenHashMap<Skip> skips = new Int2ObjectOpenHashMap<>(0);

    private record Skip(int gap, Ruling deletion, Ruling ruling) {}

    private LostWrites(PartitionCheck partition, Report report, boolean ofDuplicates) {
        this.partition = partition;
        this.records = partition.records();
        this.gaps = partition.index().gaps();
        this.report = report;
        this.heldBack = new HeldBackRecords(partition, report);
        this.ofDuplicates = ofDuplicates;
    }

    /** Checks the values that were observed at one offset only. */
    public static void check(PartitionCheck partition, Report report) {
        LostWrites check = new LostWrites(partition, report, false);
        long requestedEvent = partition.history().faults().topicDeletionEvent(partition.name());
        partition.timeline().deletedEvent().stream()
                .filter(missingEvent -> missingEvent < requestedEvent)
                .findFirst()
                .ifPresentOrElse(check::lostWithTopic, check::unread);
    }

    /**
     * Checks the acknowledged copies of values that were read at another offset. Only forbidden losses are reported.
     */
    public static void checkDuplicated(PartitionCheck partition, Report report) {
        LostWrites check = new LostWrites(partition, report, true);
        if (!check.records.secondOffsets().isEmpty()) {
            check.unread();
        }
    }

    /** Reports all records of a topic that disappeared unexpectedly as lost, even those that were read. */
    private void lostWithTopic(long detectedEvent) {
        for (int row = 0; row < records.size(); row++) {
            if (records.isAcknowledgedOccurrence(row) && records.completed(row) < detectedEvent) {
                String detail = ", but the topic no longer exists (" + partition.at(detectedEvent) + ")";
                lost(row, Ruling.FORBIDDEN, detectedEvent, detail);
            }
        }
    }

    private boolean isUnread(int row) {
        return (!records.wasRead(row) || completeReadWithout(row).isPresent())
                && records.isAcknowledgedOccurrence(row)
                && records.duplicated(row) == ofDuplicates
                && !partition.hasViolation(row);
    }

    /**
     * Returns the read that is declared complete, if it began after the record was acknowledged and did not return it.
     */
    private Optional<CompleteRead> completeReadWithout(int row) {
        return partition
                .index()
                .completeRead()
                .filter(read -> records.occurrences(row)
                        .intStream()
                        .allMatch(
                                copy -> Math.max(records.completed(copy), records.lastRead(copy)) < read.startEvent()));
    }

    private void unread() {
        int[] unread = IntStream.range(0, records.size()).filter(this::isUnread).toArray();
        for (int gap = 0; unread.length > 0 && gap < gaps.size(); gap++) {
            if (gaps.kind(gap) != Gaps.Kind.BETWEEN_POLLS_OF_GROUP) {
                findSkips(gap);
            }
        }
        Arrays.stream(unread).forEach(this::unread);
    }

    private void findSkips(int gap) {
        partition.forEachSkipped(gap, row -> {
            if (isUnread(row)
                    && !partition.losses().mayBeOfEarlierLog(gap, row)
                    && !partition.wasOnlySkipped(row, gap)) {
                Ruling deletion = partition.rules().cleanup().deletion(row, partition.absence(gap));
                Skip skip = new Skip(
                        gap,
                        deletion,
                        deletion.or(() -> partition
                                .positions()
                                .ofSkippedRecord(row, gap, partition.rules().cleanup())));
                skips.merge(row, skip, (first, later) -> later.ruling.isStricterThan(first.ruling) ? later : first);
            }
        });
    }

    /** Classifies an unread record by the first applicable proof that it is missing. */
    private void unread(int row) {
        long offset = records.offset(row);
        int rowAtOffset = offset == Event.UNKNOWN_OFFSET ? Records.NONE : records.at(offset);
        Optional<PartitionFinalRead> end =
                partition.finalRead().filter(read -> records.completed(row) < read.requestEvent());
        Optional<CompleteRead> complete = completeReadWithout(row);
        if (rowAtOffset != Records.NONE
                && !records.wasRead(row)
                && records.wasRead(rowAtOffset)
                && !partition.losses().mayPrecede(rowAtOffset, row)) {
            replaced(row, rowAtOffset);
        } else if (complete.isPresent()
                && !(skips.containsKey(row) && skips.get(row).ruling.isForbidden())) {
            long detectedEvent = complete.get().endEvent();
            lost(
                    row,
                    deletion(row, detectedEvent),
                    detectedEvent,
                    ", but a complete read does not contain it (" + partition.at(detectedEvent) + ")");
        } else if (skips.containsKey(row)) {
            Skip skip = skips.get(row);
            report(
                    row,
                    skip.deletion,
                    skip.ruling,
                    gaps.completed(skip.gap),
                    ", but it was never consumed: " + partition.describeGap(skip.gap));
        } else if (offset != Event.UNKNOWN_OFFSET && offset < partition.index().highestUnassignedRead()) {
            beyond(row);
        } else if (offset == Event.UNKNOWN_OFFSET && isPassedInOrder(row)) {
            passedInOrder(row);
        } else if (end.isPresent()) {
            missing(row, end.get());
        } else if (partition.history().wasDeletedOnRequest(partition.number())) {
            report.add(evidence(
                    AnomalyKind.LEGAL_LOSS,
                    RequestedDeletions.ofTopic(
                                    partition.evidence(), EventIndex.NEVER, "the topic was deleted on request")
                            .asNormal(),
                    row,
                    ", but no consumer read it before its topic was deleted",
                    Records.NONE));
        } else if (!ofDuplicates) {
            report.add(evidence(
                    AnomalyKind.UNSEEN,
                    new Note(Optional.empty()),
                    row,
                    ", but no consumer read it or read past it",
                    Records.NONE));
        }
    }

    private void replaced(int row, int other) {
        long detectedEvent = records.firstRead(other);
        String detail = ", but consumers read value " + partition.value(other) + " at that offset ("
                + partition.at(detectedEvent) + ")";
        // The other record may have been read first, from the log that an election restored.
        long bothSeenEvent = Math.max(detectedEvent, records.completed(row));
        Ruling ruling = partition
                .losses()
                .ofRecord(row, bothSeenEvent)
                .or(() -> partition.losses().ofRestoration(other, row, bothSeenEvent));
        report(row, Ruling.FORBIDDEN, ruling, detectedEvent, detail);
    }

    private void beyond(int row) {
        long detectedEvent = partition.index().highestUnassignedReadEvent();
        String detail = ", but it was never consumed, although a consumer reached offset "
                + partition.index().highestUnassignedRead() + " (" + partition.at(detectedEvent) + ")";
        lost(row, deletion(row, detectedEvent), detectedEvent, detail);
    }

    /**
     * Returns whether a reader received a record that was sent after this one was acknowledged. Used without offsets.
     */
    private boolean isPassedInOrder(int row) {
        int later = partition.index().latestSentRead();
        return later != Records.NONE && records.invoked(later) > records.completed(row);
    }

    private void passedInOrder(int row) {
        long detectedEvent = partition.index().latestSentReadEvent();
        String detail = ", but it was never consumed, although a consumer received value "
                + partition.value(partition.index().latestSentRead()) + " (" + partition.at(detectedEvent)
                + "), which was sent later";
        lost(row, deletion(row, detectedEvent), detectedEvent, detail);
    }

    private void missing(int row, PartitionFinalRead read) {
        boolean beyondEnd = records.offset(row) >= read.targetOffset();
        Ruling pending = beyondEnd
                ? partition.rules().endOffsets().heldBack(row, read).or(() -> notReplicatedYet(row, read))
                : Ruling.FORBIDDEN;
        if (pending.isForbidden()) {
            lost(
                    row,
                    beyondEnd ? Ruling.FORBIDDEN : partition.rules().cleanup().inFinalRead(row, read),
                    read.responseEvent(),
                    notFound(partition, read));
        } else if (!ofDuplicates) {
            heldBack.report(
                    read,
                    pending.clause(),
                    ruling -> evidence(
                            AnomalyKind.UNSEEN,
                            ruling,
                            row,
                            ", and the final read ended before it at " + read.targetOffset(),
                            read.responseEvent()));
        }
    }

    static String notFound(PartitionCheck partition, PartitionFinalRead read) {
        return ", but the final read of " + partition.clients().consumer(read.process())
                + " did not find it in the log, which ended at " + read.targetOffset() + " ("
                + partition.at(read.responseEvent()) + ")";
    }

    /**
     * Rules on an acks=1 record that was never committed, and that nothing can have removed: it may still be
     * replicated.
     */
    private Ruling notReplicatedYet(int row, PartitionFinalRead read) {
        long missingEvent = partition.rules().copies().missingFromAllBy(row);
        boolean lostByAllReplicas = missingEvent != EventIndex.NEVER
                && partition.losses().ofRecord(row, missingEvent).isForbidden();
        return Ruling.permittedIf(
                partition.evidence().acks(row) == Acks.LEADER
                        && partition.contract().replicationFactor() > 1
                        && !partition.losses().wasCommitted(row, read.requestEvent())
                        && partition.rules().endOffsets().mayBeBeyondEndOffset(row, read)
                        && !lostByAllReplicas
                        && partition
                                .losses()
                                .ofRecord(row, read.responseEvent())
                                .isForbidden(),
                new Setting(
                        "acks", 1, "a record is acknowledged before it is replicated, but is visible only afterwards"));
    }

    private Ruling deletion(int row, long detectedEvent) {
        return partition.rules().cleanup().deletion(row, Absence.by(detectedEvent));
    }

    private void lost(int row, Ruling deletion, long detectedEvent, String detail) {
        report(
                row,
                deletion,
                deletion.or(() -> partition.losses().ofVisibleRecord(row, detectedEvent)),
                detectedEvent,
                detail);
    }

    private void report(int row, Ruling deletion, Ruling ruling, long detectedEvent, String detail) {
        partition.markMissing(row, deletion, ruling);
        if (ofDuplicates && ruling.isPermitted()) {
            return;
        }
        boolean misrouted = isPhantomElsewhere(records.value(row));
        boolean torn = !misrouted && partition.scope().visible().seen(records.operation(row));
        if (torn) {
            partition.scope().missing().add(new MissingRecord(partition.number(), row, ruling, detectedEvent, detail));
        }
        partition.addLoss(
                row,
                evidence(kind(ruling), ruling, row, detail, detectedEvent).consequenceIf(misrouted || torn),
                report);
    }

    public static AnomalyKind kind(Ruling ruling) {
        return ruling.isPermitted() ? AnomalyKind.LEGAL_LOSS : AnomalyKind.LOST_WRITE;
    }

    /**
     * Returns whether the value was read in another partition to which it was not sent, which is a violation of its
     * own.
     */
    private boolean isPhantomElsewhere(long value) {
        HistoryIndex history = partition.history();
        for (int other = 0; history.recordsSends() && other < history.partitionCount(); other++) {
            Records candidate = history.partition(other).records();
            boolean possible = other != partition.number() && candidate.unsentValues() > 0;
            int row = possible ? candidate.rowOf(value) : Records.NONE;
            if (row != Records.NONE && candidate.wasRead(row) && !candidate.sent(row)) {
                return true;
            }
        }
        return false;
    }

    private Anomaly evidence(AnomalyKind kind, Judgement ruling, int row, String detail, long detectedEvent) {
        return evidence(kind, ruling, partition, row, detail, detectedEvent);
    }

    /** Describes the acknowledgement of a record, followed by the detail that shows it missing. */
    static Anomaly evidence(
            AnomalyKind kind, Judgement ruling, PartitionCheck partition, int row, String detail, long detectedEvent) {
        Records records = partition.records();
        long offset = records.offset(row);
        String where = offset == Event.UNKNOWN_OFFSET ? "at an unknown offset" : "at offset " + offset;
        String text = "value " + partition.value(row) + " was acknowledged " + where + " of " + partition.name() + " ("
                + partition.at(records.completed(row)) + ")" + detail;
        return partition
                .anomaly(
                        kind,
                        ruling,
                        offset,
                        row,
                        () -> text,
                        records.invoked(row),
                        records.completed(row),
                        detectedEvent)
                .withContext(
                        records.invoked(row), detectedEvent == Records.NONE ? records.completed(row) : detectedEvent);
    }
}
