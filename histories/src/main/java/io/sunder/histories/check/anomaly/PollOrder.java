package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.index.CoveringGaps;
import io.sunder.histories.check.index.Gaps;
import io.sunder.histories.check.index.PartitionIndex;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.position.PositionSteps.SkippedRetry;
import io.sunder.histories.check.rule.Absence;
import io.sunder.histories.check.rule.Judgement;
import io.sunder.histories.check.rule.Positions.Rewind;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.history.ClientTrait;
import io.sunder.histories.history.Contract.Assignment;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/**
 * Checks the offsets that one reader receives, between polls and within a poll ({@code int-}). {@code poll-skip}: the
 * reader skipped a record that another reader received; there is one finding per gap. {@code nonmonotonic-poll}: it
 * read the same or a smaller offset without an assignment in between, or reported the truncation of a record that it
 * had read. For group members, {@link GroupOrder} checks the steps between polls.
 */
public final class PollOrder {
    private final PartitionCheck partition;
    private final Records records;
    private final Gaps gaps;
    private final Report report;

    private PollOrder(PartitionCheck partition, Report report) {
        this.partition = partition;
        this.records = partition.records();
        this.gaps = partition.index().gaps();
        this.report = report;
    }

    public static void check(PartitionCheck partition, Report report) {
        PollOrder check = new PollOrder(partition, report);
        SkippedRecords skipped = new SkippedRecords(partition, check::forEachCandidate, partition::isConsistent);
        for (int gap = 0; gap < check.gaps.size(); gap++) {
            check.skippedIn(gap, skipped);
            if (!partition.history().recordsSends()) {
                check.unknownIn(gap);
            }
        }
        for (PartitionIndex.PollRegression step : partition.index().pollRegressions()) {
            boolean ofGroup = step.ofGroup() && !step.withinPoll();
            if (!ofGroup) {
                check.regression(step);
            }
        }
        partition.index().skippedRetries().forEach(check::skippedRetry);
        partition.index().truncatedReads().forEach(check::truncation);
        // A log that no longer changes cannot make its reader go back, so the final read does not count.
        long continued = partition.index().readerSpans().stream()
                .filter(span -> partition.overlapsChanges(
                        span.fetchedAfterEvent(), span.lastPollEvent().getAsLong()))
                .mapToLong(span -> span.continuedPolls().getAsLong())
                .sum();
        report.compared(Guarantee.MONOTONIC_READS, continued, "read");
    }

    /**
     * Returns why a skip within a poll is undecided: the reader's group received the record, and the history does not
     * declare whether it is a share group. Clients that log their rebalances have no share group.
     */
    static Optional<String> shared(PartitionCheck partition, int gap, int row) {
        Gaps gaps = partition.index().gaps();
        if (gaps.kind(gap) != Gaps.Kind.WITHIN_POLL
                || partition.contract().assignment() == Assignment.SUBSCRIBE
                || partition.contract().has(ClientTrait.LOGS_REBALANCES)) {
            return Optional.empty();
        }
        return partition.index().groups().stream()
                .filter(progress -> progress.group().mayShare()
                        && progress.group().hadMember(gaps.process(gap))
                        && progress.received().has(partition.records().offset(row)))
                .findFirst()
                .map(
                        progress -> "another member of " + progress.group().describe()
                                + " received it, and the history does not rule out a share group; state the assignment in its contract");
    }

    private AnomalyKind skip(int gap) {
        return gaps.kind(gap) == Gaps.Kind.WITHIN_POLL ? AnomalyKind.INT_POLL_SKIP : AnomalyKind.POLL_SKIP;
    }

    private void forEachCandidate(IntConsumer action) {
        CoveringGaps.forEachRow(partition.index(), any -> true, (covering, row) -> {
            if (partition.isConsistent(row) || partition.mayBeOnlySkipped(row)) {
                action.accept(row);
            }
        });
    }

    private void skippedIn(int gap, SkippedRecords skipped) {
        if (gaps.kind(gap) != Gaps.Kind.BETWEEN_POLLS_OF_GROUP) {
            skipped.strictest(
                            gaps.from(gap) + 1,
                            gaps.to(gap),
                            row -> partition.isConsistent(row) || partition.wasOnlySkipped(row, gap),
                            row -> ofSkip(partition, row, gap))
                    .ifPresent(record -> skipped(gap, record));
        }
    }

    /** Rules on a reader that skipped a record. */
    static Ruling ofSkip(PartitionCheck partition, int row, int gap) {
        Gaps gaps = partition.index().gaps();
        return partition.skip(
                row,
                () -> partition
                        .positions()
                        .ofPolledPosition(gaps.process(gap), gaps.from(gap) + 1, gaps.before(gap), gaps.completed(gap))
                        .or(() -> partition.resetInDiscardedLog(row, gaps.before(gap), gaps.completed(gap))),
                gaps.to(gap),
                partition.absence(gap));
    }

    private void skipped(int gap, RuledRecord record) {
        int row = record.row();
        Ruling judgement = record.ruling()
                .or(() -> shared(partition, gap, row).map(Ruling::undecided).orElse(Ruling.FORBIDDEN));
        report.add(skipped(skip(gap), judgement, gap, row, record.count(), records.firstRead(row)));
    }

    private Anomaly skipped(AnomalyKind kind, Judgement ruling, int gap, int row, int count, long read) {
        String more = count == 1 ? "" : " and " + (count - 1) + " more";
        String text = partition.describeGap(gap) + " of " + partition.name() + ", skipping value "
                + partition.value(row) + " at offset " + records.offset(row) + more + ", which "
                + (read == Records.NONE ? "the log still had afterwards" : partition.at(read) + " read");
        return partition
                .anomaly(
                        kind, ruling, records.offset(row), row, () -> text, read, gaps.before(gap), gaps.completed(gap))
                .withContext(gaps.before(gap), gaps.completed(gap));
    }

    /** The consumer has received these records before, so its skip does not show that they are missing from the log. */
    private void skippedRetry(SkippedRetry skip) {
        Absence absence =
                Absence.between(partition.history().fetchedAfterEvent(skip.process(), skip.event()), skip.event());
        Rewind rewind =
                new Rewind(skip.furthest(), skip.furthestEvent(), skip.offset(), Records.NONE, skip.event(), true);
        Supplier<Ruling> lostPosition = () -> ofRewind(skip.process(), rewind)
                .or(() -> partition.resetToEnd(skip.from(), skip.offset(), skip.abortEvent(), skip.event()));
        partition
                .strictest(
                        skip.from(),
                        skip.to(),
                        partition::isConsistent,
                        row -> partition.skip(row, lostPosition, skip.offset(), absence))
                .ifPresent(skipped -> {
                    int row = skipped.row();
                    String text = partition.clients().consumer(skip.process()) + " aborted its reads from offset "
                            + skip.from() + " of " + partition.name() + " on (" + partition.at(skip.abortEvent())
                            + ") and then read " + skip.offset() + " (" + partition.at(skip.event())
                            + "), skipping value " + partition.value(row) + " at offset " + records.offset(row);
                    report.add(partition
                            .anomaly(
                                    AnomalyKind.POLL_SKIP,
                                    skipped.ruling(),
                                    records.offset(row),
                                    row,
                                    () -> text,
                                    skip.abortEvent(),
                                    skip.event())
                            .withContext(skip.abortEvent(), skip.event()));
                });
    }

    /**
     * Reports a gap in a history without sends as undecided. Its offsets may be transaction markers, compacted records
     * or lost records.
     */
    private void unknownIn(int gap) {
        if (partition.index().replicas().logs().stream()
                .anyMatch(log -> log.start() <= gaps.from(gap) + 1 && gaps.to(gap) <= log.highWatermark())) {
            return; // a replica's log shows what the offsets hold
        }
        if (records.hasAnyBetween(gaps.from(gap) + 1, gaps.to(gap))) {
            return;
        }
        report.add(partition.anomaly(
                skip(gap),
                Ruling.undecided(
                        "the history has no sends, so this may be a transaction marker, a deleted record or a lost"
                                + " record; add the producer's log or a dump of a replica"),
                gaps.from(gap) + 1,
                Records.NONE,
                () -> partition.describeGap(gap) + " of " + partition.name()
                        + ", and the offsets in between are unknown",
                gaps.before(gap),
                gaps.completed(gap)));
    }

    private void regression(PartitionIndex.PollRegression step) {
        boolean consequence = partition.hasViolation(step.row());
        if (step.withinPoll()) {
            report.add(regression(AnomalyKind.INT_NONMONOTONIC_POLL, Ruling.FORBIDDEN, step, "", " within one poll")
                    .consequenceIf(consequence));
            return;
        }
        Rewind rewind = new Rewind(
                step.previousOffset() + 1, step.previousEvent(), step.offset(), step.row(), step.event(), true);
        String first = " (" + partition.at(step.previousEvent()) + ")";
        report.add(regression(AnomalyKind.NONMONOTONIC_POLL, ofRewind(step.process(), rewind), step, first, "")
                .consequenceIf(consequence));
    }

    /** Rules on a reader that went back from the position at which a poll had left it. */
    private Ruling ofRewind(long process, Rewind step) {
        Ruling lostPosition = partition
                .positions()
                .ofPolledPosition(process, step.position(), step.positionEvent(), step.detectedEvent());
        return partition.rewind(lostPosition, step);
    }

    /** A topic that a fault deleted has no log to truncate, whatever its consumers conclude from its successor. */
    private void truncation(PartitionIndex.TruncatedRead read) {
        if (partition.history().faults().topicDeletionEvent(partition.name()) < read.event()) {
            return;
        }
        boolean located = read.divergentOffset() != Event.UNKNOWN_OFFSET;
        if (!located
                && records.rowsAt(read.lastOffset())
                        .intStream()
                        .anyMatch(row ->
                                partition.evidence().survived(row) && records.firstRead(row) <= read.lastEvent())) {
            return; // only markers or aborted records beyond it were truncated
        }
        String text = partition.clients().consumer(read.process())
                + (read.inherited() ? " resumed after its group had read offset " : " read offset ") + read.lastOffset()
                + " of " + partition.name() + partition.servedBy(read.process(), read.lastOffset(), read.lastEvent())
                + " (" + partition.at(read.lastEvent()) + ") and then found the log truncated"
                + (located ? " to offset " + read.divergentOffset() : "") + " (" + partition.at(read.event()) + ")";
        long offset = located ? read.divergentOffset() : read.lastOffset();
        Ruling lostPosition = read.inherited()
                ? partition.positions().ofPosition(read.lastOffset() + 1, read.lastEvent(), read.event())
                : partition
                        .positions()
                        .ofPolledPosition(read.process(), read.lastOffset() + 1, read.lastEvent(), read.event());
        Rewind rewind = new Rewind(read.lastOffset() + 1, read.lastEvent(), offset, Records.NONE, read.event(), true);
        Ruling ruling = located ? partition.rewind(lostPosition, rewind) : lostPosition;
        report.add(partition
                .anomaly(
                        AnomalyKind.NONMONOTONIC_POLL,
                        ruling,
                        offset,
                        Records.NONE,
                        () -> text,
                        read.lastEvent(),
                        read.event())
                .upTo(Math.max(offset, read.lastOffset()))
                .ofClient(partition.clients().consumer(read.process())));
    }

    private Anomaly regression(
            AnomalyKind kind, Judgement ruling, PartitionIndex.PollRegression step, String first, String then) {
        String text = partition.clients().consumer(step.process()) + " read offset " + step.previousOffset() + " of "
                + partition.name() + partition.servedBy(step.process(), step.previousOffset(), step.previousEvent())
                + first + " and then offset " + step.offset()
                + partition.servedBy(step.process(), step.offset(), step.event()) + then + " ("
                + partition.at(step.event()) + ")";
        return partition
                .anomaly(kind, ruling, step.offset(), step.row(), () -> text, step.previousEvent(), step.event())
                .upTo(step.previousOffset())
                .ofClient(partition.clients().consumer(step.process()));
    }
}
