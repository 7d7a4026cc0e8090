package io.sunder.extension.bugs;

import static io.sunder.histories.verdict.AnomalyKind.COMMITTED_TRUNCATION;
import static io.sunder.histories.verdict.AnomalyKind.END_OFFSET_REGRESSION;
import static io.sunder.histories.verdict.AnomalyKind.G1A;
import static io.sunder.histories.verdict.AnomalyKind.GROUP_SKIP;
import static io.sunder.histories.verdict.AnomalyKind.HANGING_TRANSACTION;
import static io.sunder.histories.verdict.AnomalyKind.INT_POLL_SKIP;
import static io.sunder.histories.verdict.AnomalyKind.LOST_PROCESSING;
import static io.sunder.histories.verdict.AnomalyKind.LOST_WRITE;
import static io.sunder.histories.verdict.AnomalyKind.NO_PROGRESS;
import static io.sunder.histories.verdict.AnomalyKind.POLL_SKIP;
import static io.sunder.histories.verdict.AnomalyKind.REPLICA_DIVERGENCE;
import static io.sunder.histories.verdict.AnomalyKind.STALE_END_OFFSET;
import static io.sunder.histories.verdict.AnomalyKind.TORN_TXN;
import static io.sunder.histories.verdict.AnomalyKind.VANISHED_READ;

import io.sunder.harness.diagnosis.KnownBug;
import io.sunder.harness.diagnosis.Recognizer;
import io.sunder.harness.diagnosis.evidence.BugOccurrence;
import io.sunder.harness.diagnosis.evidence.ViolatedRun;
import io.sunder.harness.diagnosis.evidence.Violation;
import io.sunder.histories.check.timeline.EventIndex;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** Recognizes {@code docs/findings/kafka-marker-cleaned.md}. */
final class CleanedMarker implements Recognizer {
    @Override
    public KnownBug bug() {
        return new KnownBug(
                "kafka-marker-cleaned",
                "The log cleaner removes a transaction marker that a replica outside the ISR has not fetched.",
                "..4.4.0",
                REPLICA_DIVERGENCE,
                G1A,
                LOST_WRITE,
                VANISHED_READ,
                TORN_TXN,
                POLL_SKIP,
                INT_POLL_SKIP,
                GROUP_SKIP,
                LOST_PROCESSING,
                HANGING_TRANSACTION,
                NO_PROGRESS,
                END_OFFSET_REGRESSION,
                STALE_END_OFFSET,
                COMMITTED_TRUNCATION);
    }

    @Override
    public Stream<BugOccurrence> explain(Violation violation, ViolatedRun run) {

        return violation.lastEvent() == EventIndex.NEVER
                ? Stream.empty()
                : run.of(violation.subject(), MissedMarkers.class, MissedMarkers::new)
                        .of(violation)
                        .map(hole -> BugOccurrence.at(violation, OptionalInt.of(hole.follower()), hole.event()));
    }
}
