package io.sunder.extension.bugs;

import static io.sunder.histories.verdict.AnomalyKind.INT_POLL_SKIP;
import static io.sunder.histories.verdict.AnomalyKind.LOST_WRITE;
import static io.sunder.histories.verdict.AnomalyKind.REPLICA_DIVERGENCE;
import static io.sunder.histories.verdict.AnomalyKind.TORN_TXN;
import static io.sunder.histories.verdict.AnomalyKind.VANISHED_READ;

import io.sunder.harness.diagnosis.KnownBug;
import io.sunder.harness.diagnosis.Recognizer;
import io.sunder.harness.diagnosis.evidence.BugOccurrence;
import io.sunder.harness.diagnosis.evidence.ViolatedPartition;
import io.sunder.harness.diagnosis.evidence.ViolatedRun;
import io.sunder.harness.diagnosis.evidence.Violation;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.history.read.Event;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Recognizes {@code docs/findings/kafka-deleted-key-returns.md}, if the removal kept to {@code delete.retention.ms}.
 */
final class CleanedTombstone implements Recognizer {
    @Override
    public KnownBug bug() {
        return new KnownBug(
                "kafka-deleted-key-returns",
                "The log cleaner removes a tombstone that a replica outside the ISR has not fetched.",
                "..4.4.0",
                REPLICA_DIVERGENCE,
                LOST_WRITE,
                VANISHED_READ,
                TORN_TXN,
                INT_POLL_SKIP);
    }

    @Override
    public Stream<BugOccurrence> explain(Violation violation, ViolatedRun run) {

        ViolatedPartition partition = run.partition(violation.subject());
        int row = partition.rowOf(violation);
        return partition.traced().holes().stream()
                .filter(hole -> row != Records.NONE && hole.contains(violation.offset()))
                .filter(hole -> tombstoneTimes(partition, row, violation.offset())
                        .anyMatch(sentNanos -> hole.timeNanos() - sentNanos >= partition.tombstoneNanos()))
                .map(hole -> BugOccurrence.ofReplica(
                        hole.follower(), violation.subject(), hole.firstOffset(), hole.lastOffset(), hole.event()));
    }

    /** Returns when the tombstones were sent that are a record itself, or later ones of its key. */
    private static LongStream tombstoneTimes(ViolatedPartition partition, int row, long offset) {
        Records records = partition.records();
        return IntStream.range(0, records.size())
                .filter(other ->
                        partition.index().sendAttributes().isTombstone(other) && partition.haveOneKey(row, other))
                .filter(other -> records.offset(other) == Event.UNKNOWN_OFFSET || records.offset(other) >= offset)
                .mapToLong(other -> partition.history().times().earliestNanos(records.invoked(other)));
    }
}
