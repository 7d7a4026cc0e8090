package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.index.RisingOffsets;
import io.sunder.histories.check.rule.Excuse.Setting;
import io.sunder.histories.check.rule.Judgement.Note;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import it.unimi.dsi.fastutil.longs.Long2IntOpenHashMap;
import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import java.util.BitSet;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that offsets follow the send order. There is one finding per decrease, and each record is reported once, by
 * the first rule that applies. A send that timed out counts if its record was read. Lost records are skipped, because
 * offset reuse has its own finding.
 *
 * <ul>
 * <li>{@code nonmonotonic-send}: the acknowledged offsets of one process decrease. A process sends sequentially, so a
 *     retry cannot explain this: reordering requires two sends in flight.
 * <li>{@code realtime-reorder}: a send received a smaller offset than another process's send that was acknowledged
 *     before its invocation.
 * <li>{@code int-nonmonotonic-send}: the offsets of the records that one operation sent to one partition decrease.
 *     {@code int-send-skip}: another operation's record lies between two records of one transaction. This is one note
 *     per transaction, because Kafka allows transactions to write concurrently.
 * <li>{@code nonmonotonic-send} for a producer with several sends in flight, possibly from several processes: its
 *       records must reach the log in invocation order.
 * </ul>
 *
 * <p>If the contract has no ordered sends, the last two rules allow a decrease between sends that overlap.
 */
public final class SendOrder {
    private final PartitionCheck partition;
    private final Records records;
    private final Report report;
    private final BitSet misplacedRows = new BitSet(0);
    private @Nullable RisingOffsets endOffsets;

    private SendOrder(PartitionCheck partition, Report report) {
        this.partition = partition;
        this.records = partition.records();
        this.report = report;
    }

    public static void check(PartitionCheck partition, Report report) {
        SendOrder check = new SendOrder(partition, report);
        if (partition.index().sendsOutOfOrder()) {
            check.acrossOperations();
        }
        if (partition.index().sendsSeveralAtOnce()) {
            check.withinOperations();
        }
        if (partition.index().sendAttributes().hasProducers()) {
            check.withinProducers();
        }
        report.compared(Guarantee.ORDER, check.countSuccessors(), "record");
    }

    /**
     * Counts the records that must follow another: one seen before their send, or one of their operation or producer.
     */
    private long countSuccessors() {
        LongOpenHashSet producers = new LongOpenHashSet();
        long firstSeenEvent = EventIndex.NEVER;
        long previousSendEvent = Records.NONE;
        long count = 0;
        for (int row = 0; row < records.size(); row++) {
            if (partition.ordered(row)) {
                long sendEvent = records.invoked(row);
                long producer = partition.index().sendAttributes().producer(row);
                if (firstSeenEvent < sendEvent
                        || previousSendEvent == sendEvent
                        || (producer != Event.UNKNOWN_PRODUCER && !producers.add(producer))) {
                    count++;
                }
                firstSeenEvent = Math.min(firstSeenEvent, partition.seenEvent(row));
                previousSendEvent = sendEvent;
            }
        }
        return count;
    }

    private static Long2IntOpenHashMap rows() {
        Long2IntOpenHashMap rows = new Long2IntOpenHashMap();
        rows.defaultReturnValue(Records.NONE);
        return rows;
    }

    private boolean isReportable(int row) {
        return partition.ordered(row)
                && !records.duplicated(row)
                && !partition.newlyReported().hasViolation(row);
    }

    private void acrossOperations() {
        Long2IntOpenHashMap last = rows();
        Long2IntOpenHashMap highest = rows();
        for (int row = 0; row < records.size(); row++) {
            if (partition.ordered(row) && !isSequential(row)) {
                acrossProcesses(row);
            } else if (partition.ordered(row)) {
                int before = last.put(records.process(row), row);
                int top = highest.get(records.process(row));
                if (top == Records.NONE || records.offset(row) > records.offset(top)) {
                    highest.put(records.process(row), row);
                    acrossProcesses(row);
                } else if (records.offset(row) < records.offset(before)
                        && records.invoked(before) != records.invoked(row)) {
                    String subject = partition.clients().producer(records.process(row)) + " had ";
                    reordered(AnomalyKind.NONMONOTONIC_SEND, before, row, subject, offsetReuse(before, row));
                }
            }
        }
    }

    /**
     * Returns whether a record was certainly written before its send completed, and so before its process's next send.
     */
    private boolean isSequential(int row) {
        return records.acked(row)
                && !records.duplicated(row)
                && (partition.evidence().acks(row) != Acks.NONE || records.ackedWithOffset(row));
    }

    private void acrossProcesses(int row) {
        int before = partition.firstSeenAtOrBeyond(records.offset(row) + 1);
        if (before != Records.NONE && partition.seenEvent(before) < records.invoked(row)) {
            int witness = strongestWitness(before, row);
            reordered(AnomalyKind.REALTIME_REORDER, witness, row, "", realTimeOrder(witness, row));
        } else if (!records.acked(row) && !records.duplicated(row) && !records.conflicting(row)) {
            endOffsets()
                    .firstAbove(records.offset(row))
                    .filter(response -> response.event() < records.invoked(row))
                    .ifPresent(response -> belowEndOffset(row, response));
        }
    }

    /** Within one log, only a record that was written again is excused. It must not hide the others above a row. */
    private int strongestWitness(int earliest, int row) {
        if (!partition.evidence().inOneLog(earliest, row)
                || realTimeOrder(earliest, row).isForbidden()) {
            return earliest;
        }
        return IntStream.range(0, records.size())
                .filter(other -> partition.ordered(other)
                        && records.offset(other) > records.offset(row)
                        && partition.seenEvent(other) < records.invoked(row))
                .reduce(
                        earliest,
                        (strongest, other) -> realTimeOrder(other, row).isStricterThan(realTimeOrder(strongest, row))
                                ? other
                                : strongest);
    }

    private Ruling realTimeOrder(int before, int row) {
        return offsetReuse(before, row)
                .or(() -> partition.losses().ofRetriedRecord(before, records.invoked(row), partition.seenEvent(row)));
    }

    private RisingOffsets endOffsets() {
        if (endOffsets == null) {
            endOffsets = partition.index().endOffsets().requestedSince(EventIndex.NONE);
        }
        return endOffsets;
    }

    /** Reports a send that timed out, and took an offset that was below an end offset before the send began. */
    private void belowEndOffset(int row, RisingOffsets.Entry response) {
        misplaced(
                row,
                partition.anomaly(
                        AnomalyKind.REALTIME_REORDER,
                        partition.losses().ofOffset(records.offset(row), response.event(), partition.seenEvent(row)),
                        records.offset(row),
                        row,
                        () -> "a consumer received end offset " + response.offset() + " of " + partition.name() + " ("
                                + partition.at(response.event()) + "), and value " + partition.value(row)
                                + ", sent after that ("
                                + partition.at(records.invoked(row)) + "), was read at offset " + records.offset(row),
                        response.event(),
                        records.invoked(row),
                        partition.seenEvent(row)));
    }

    private void reordered(AnomalyKind kind, int before, int row, String subject, Ruling ruling) {
        long seenEvent = partition.seenEvent(before);
        String seen = seenEvent == records.completed(before) ? " acknowledged" : " read";
        misplaced(
                row,
                partition.anomaly(
                        kind,
                        ruling,
                        records.offset(row),
                        row,
                        () -> subject + "value " + partition.value(before) + seen + " at offset "
                                + records.offset(before)
                                + " of " + partition.name() + " (" + partition.at(seenEvent) + "), and value "
                                + partition.value(row)
                                + ", sent after that (" + partition.at(records.invoked(row))
                                + "), received the smaller offset "
                                + records.offset(row),
                        seenEvent,
                        records.invoked(row),
                        records.completed(row),
                        partition.seenEvent(row)));
    }

    private void misplaced(int row, Anomaly anomaly) {
        AnomalyClass anomalyClass = anomaly.ruling().anomalyClass();
        boolean repeated = misplacedRows.get(row) && anomalyClass == AnomalyClass.ALLOWED;
        misplacedRows.set(row);
        partition.newlyReported().add(row, anomalyClass);
        if (!repeated) {
            report.add(anomaly);
        }
    }

    /** Two records that are out of order cannot be in one log. */
    private Ruling offsetReuse(int before, int row) {
        long detectedEvent = Math.max(partition.seenEvent(before), partition.seenEvent(row));
        return partition
                .losses()
                .ofEither(before, row, detectedEvent)
                .or(() -> partition.losses().ofRewrittenRecord(before, detectedEvent))
                .or(() -> partition.evidence().inOneLog(before, row)
                        ? Ruling.FORBIDDEN
                        : partition.losses().ofRestoration(before, row, detectedEvent));
    }

    /** A send overlaps a later one unless it was acknowledged first; one with an unknown outcome may be in flight. */
    private Ruling unordered(int before, int row) {
        boolean overlap = !records.acked(before) || records.completed(before) > records.invoked(row);
        return Ruling.permittedIf(
                overlap && !partition.evidence().contract().orderedSends(),
                new Setting("ordered-sends", "false", "the client does not order sends that overlap"));
    }

    private void withinOperations() {
        int before = Records.NONE;
        long skipped = Records.NONE;
        for (int row = 0; row < records.size(); row++) {
            if (!isReportable(row)) {
                continue;
            }
            if (before != Records.NONE && records.invoked(before) == records.invoked(row)) {
                if (records.offset(row) < records.offset(before)) {
                    reportDecrease(before, row);
                } else if (records.inTransaction(row) && skipped != records.invoked(row)) {
                    int between = between(before, row);
                    if (between != Records.NONE) {
                        skipped = records.invoked(row);
                        skipped(before, between, row);
                    }
                }
            }
            before = row;
        }
    }

    /** Returns a record between two others that another operation certainly wrote. */
    private int between(int before, int row) {
        return records.firstBetween(
                records.offset(before) + 1,
                records.offset(row),
                other -> records.sent(other)
                        && !records.failed(other)
                        && !partition.reportedRecords().missing(other)
                        && !misplacedRows.get(other)
                        && !records.conflicting(other)
                        && !records.duplicated(other)
                        && records.invoked(other) != records.invoked(row));
    }

    private void reportDecrease(int before, int row) {
        misplaced(
                row,
                partition.anomaly(
                        AnomalyKind.INT_NONMONOTONIC_SEND,
                        unordered(before, row).or(() -> offsetReuse(before, row)),
                        records.offset(row),
                        row,
                        () -> operation(row) + " sent value " + partition.value(before) + " and then value "
                                + partition.value(row)
                                + " to "
                                + partition.name() + ", and they received the decreasing offsets "
                                + records.offset(before) + " and "
                                + records.offset(row),
                        records.invoked(row),
                        records.completed(row)));
    }

    private void skipped(int before, int between, int row) {
        report.add(partition.anomaly(
                AnomalyKind.INT_SEND_SKIP,
                new Note(Optional.of("writes of transactions are not isolated: their records may interleave in a log")),
                records.offset(between),
                between,
                () -> "between value " + partition.value(before) + " at offset " + records.offset(before)
                        + " and value "
                        + partition.value(row) + " at offset " + records.offset(row) + " of " + partition.name()
                        + ", which "
                        + operation(row) + " sent, lies value " + partition.value(between) + " of "
                        + partition.clients().producer(records.process(between)) + " at offset "
                        + records.offset(between),
                records.invoked(row),
                records.completed(row),
                records.invoked(between)));
    }

    private String operation(int row) {
        return (records.inTransaction(row) ? "the transaction of " : "")
                + partition.clients().producer(records.process(row)) + " (" + partition.at(records.invoked(row)) + ")";
    }

    private void withinProducers() {
        Long2IntOpenHashMap last = rows();
        for (int row = 0; row < records.size(); row++) {
            long producer = partition.index().sendAttributes().producer(row);
            if (producer != Event.UNKNOWN_PRODUCER && isReportable(row)) {
                int before = last.put(producer, row);
                boolean decreases = before != Records.NONE
                        && records.offset(row) < records.offset(before)
                        && records.invoked(before) != records.invoked(row);
                if (decreases) {
                    reportProducerReorder(producer, before, row);
                }
            }
        }
    }

    private void reportProducerReorder(long producer, int before, int row) {
        Ruling ruling = unordered(before, row)
                .or(() -> partition.rules().retries().overtaken(before))
                .or(() -> offsetReuse(before, row));
        misplaced(
                row,
                partition.anomaly(
                        AnomalyKind.NONMONOTONIC_SEND,
                        ruling,
                        records.offset(row),
                        row,
                        () -> partition.clients().producerInstance(producer) + " sent value " + partition.value(before)
                                + " ("
                                + partition.at(records.invoked(before)) + ") and then value " + partition.value(row)
                                + " ("
                                + partition.at(records.invoked(row)) + ") to " + partition.name()
                                + ", and they received the decreasing offsets "
                                + records.offset(before) + " and " + records.offset(row),
                        records.invoked(before),
                        records.invoked(row),
                        records.completed(before),
                        records.completed(row)));
    }
}
