package io.sunder.histories.check;

import io.sunder.histories.check.FinalReads.PartitionFinalRead;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.Event;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.HistoryHeader.Expectations;
import io.sunder.histories.verdict.Findings.RecordValue;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The checkers' read-only view of one partition: its index, the contract, the cluster context, and the records that
 * already have a finding. Expensive lookup structures are built lazily.
 */
final class PartitionCheck {
    private final Scope scope;
    private final int number;
    private final ReportedRecords reportedRecords;
    private final Optional<PartitionFinalRead> finalRead;
    private final CommittedLog log;
    private final Allowances allowances;
    private @Nullable Compaction compaction;
    private long @Nullable [] offsets;
    private @Nullable RowsByOffset inOrder;
    private int[] firstAckedFrom = {};

    /**
     * The state shared by the checks of all partitions of a history.
     *
     * @param torn tracks the transactions that had a record read
     * @param reports creates empty reports
     */
    record Scope(HistoryIndex history, ClusterContext cluster, TornTransactions torn, Supplier<Report> reports) {}

    /** Creates the view of the partition with the given id, with the records that earlier checkers reported. */
    PartitionCheck(Scope scope, int number, ReportedRecords reportedRecords) {
        this.scope = scope;
        this.number = number;
        this.reportedRecords = reportedRecords;
        this.finalRead = scope.history.finalRead(number);
        this.log = new CommittedLog(index(), finalRead);
        this.allowances = new Allowances(this);
    }

    HistoryIndex history() {
        return scope.history;
    }

    ClusterContext cluster() {
        return scope.cluster;
    }

    TornTransactions torn() {
        return scope.torn;
    }

    Report newReport() {
        return scope.reports.get();
    }

    int number() {
        return number;
    }

    PartitionIndex index() {
        return scope.history.partition(number);
    }

    String name() {
        return index().name();
    }

    Records records() {
        return index().records();
    }

    Transactions transactions() {
        return scope.history.transactions();
    }

    /** Returns the contract against which the history is checked. */
    Contract contract() {
        return scope.history.contract();
    }

    Allowances allowances() {
        return allowances;
    }

    /** Returns the expectations from the history's header. */
    Expectations expected() {
        return scope.history.header().map(HistoryHeader::expectations).orElseGet(Expectations::none);
    }

    Optional<PartitionFinalRead> finalRead() {
        return finalRead;
    }

    CommittedLog log() {
        return log;
    }

    Compaction compaction() {
        if (compaction == null) {
            compaction = new Compaction(this);
        }
        return compaction;
    }

    ReportedRecords reportedRecords() {
        return reportedRecords;
    }

    /** Returns whether the record is duplicated, conflicting or never sent. Such a record has its own finding. */
    boolean hasOwnAnomaly(int row) {
        boolean neverSent = expected().sends() && !records().sent(row);
        return records().duplicated(row) || records().conflicting(row) || neverSent;
    }

    /** Returns whether the record was read and has no finding of its own. */
    boolean isConsistent(int row) {
        return records().wasRead(row) && !records().failed(row) && !reportedRecords.missing(row) && !hasOwnAnomaly(row);
    }

    /** Returns the acks setting of a record's send. Transactions require idempotence, and therefore acks=all. */
    Acks acks(int row) {
        return records().inTransaction(row)
                ? Acks.ALL
                : records().acks(row, contract().acks());
    }

    /** Calls the consumer with the row at each known offset inside a gap. */
    void forEachSkipped(int gap, IntConsumer row) {
        Gaps gaps = index().gaps();
        firstBetween(gaps.from(gap) + 1, gaps.to(gap), skippedRow -> {
            row.accept(skippedRow);
            return false;
        });
    }

    /**
     * Returns the first matching row that was acknowledged or read at an offset from {@code from} (inclusive) to
     * {@code to} (exclusive), or {@link Records#NONE}.
     */
    int firstBetween(long from, long to, IntPredicate filter) {
        if (offsets == null) {
            offsets = records().sortedOffsets();
        }
        int at = Arrays.binarySearch(offsets, from);
        for (int i = at < 0 ? -at - 1 : at; i < offsets.length && offsets[i] < to; i++) {
            int row = records().at(offsets[i]);
            if (filter.test(row)) {
                return row;
            }
        }
        return Records.NONE;
    }

    /**
     * Returns whether a record can be used to check order: it was acknowledged, its offset is known (possibly from a
     * read), and it has no other finding. With acks=0 a send succeeds before the write, so it proves nothing about
     * order.
     */
    boolean ordered(int row) {
        Records records = records();
        return records.acked(row)
                && records.offset(row) != Event.UNKNOWN_OFFSET
                && (records.ackedWithOffset(row) || acks(row) != Acks.NONE)
                && !records.readTooEarly(row)
                && !reportedRecords.missing(row)
                && !records.conflicting(row)
                && !records.duplicated(row);
    }

    /**
     * Returns the earliest acknowledged row at or beyond an offset, or {@link Records#NONE}. Call this only after all
     * losses have been detected.
     */
    int firstAckedAtOrBeyond(long offset) {
        if (inOrder == null) {
            inOrder = new RowsByOffset(records(), this::ordered);
            firstAckedFrom = new int[inOrder.size()];
            int first = Records.NONE;
            for (int i = inOrder.size() - 1; i >= 0; i--) {
                int row = inOrder.row(i);
                if (first == Records.NONE
                        || records().completed(row) < records().completed(first)) {
                    first = row;
                }
                firstAckedFrom[i] = first;
            }
        }
        int position = inOrder.firstAtOrBeyond(offset);
        return position == inOrder.size() ? Records.NONE : firstAckedFrom[position];
    }

    RecordValue value(int row) {
        return text(records().value(row));
    }

    /** Returns the value with the given id. */
    RecordValue text(long id) {
        return new RecordValue(
                scope.history.values().text(id), scope.history.values().isInteger(id));
    }

    /** Describes an event, for example {@code event 40 at 3.204 s}. */
    String at(long event) {
        return "event " + event + " at " + scope.cluster.formatTime(event);
    }

    /** Describes how a reader skipped the offsets of a gap. */
    String describeGap(int gap) {
        Gaps gaps = index().gaps();
        String reader = "process " + gaps.process(gap);
        return switch (gaps.kind(gap)) {
            case WITHIN_POLL ->
                reader + " read offset " + gaps.from(gap) + " and then " + gaps.to(gap) + " within one poll ("
                        + at(gaps.completed(gap)) + ")";
            case BETWEEN_POLLS, BETWEEN_POLLS_OF_GROUP ->
                reader + " read offset " + gaps.from(gap) + " (event " + gaps.before(gap) + ") and then " + gaps.to(gap)
                        + " (" + at(gaps.completed(gap)) + ")";
            case FROM_BEGINNING ->
                reader + " read from the beginning, and the first offset it received was " + gaps.to(gap) + " ("
                        + at(gaps.completed(gap)) + ")";
        };
    }
}
