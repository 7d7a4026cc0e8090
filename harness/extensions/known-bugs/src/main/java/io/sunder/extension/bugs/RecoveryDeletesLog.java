package io.sunder.extension.bugs;

import static io.sunder.histories.verdict.AnomalyKind.INCOMPLETE_LEADER;
import static io.sunder.histories.verdict.AnomalyKind.UNSAFE_TRUNCATION;

import io.sunder.harness.diagnosis.KnownBug;
import io.sunder.harness.diagnosis.Recognizer;
import io.sunder.harness.diagnosis.evidence.BugOccurrence;
import io.sunder.harness.diagnosis.evidence.ViolatedRun;
import io.sunder.harness.diagnosis.evidence.Violation;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.timeline.ReplicaTimeline.ReplicaReport;
import io.sunder.histories.history.event.FaultEffects.Effect;
import java.util.List;
import java.util.stream.Stream;

/**
 * Recognizes {@code docs/findings/kafka-recovery-deletes-log.md} in the log of a partition. Kafka logs the same message
 * for a segment that is really corrupt, so the disk must have been failing.
 */
final class RecoveryDeletesLog implements Recognizer {
    @Override
    public KnownBug bug() {
        return new KnownBug(
                        "kafka-recovery-deletes-log",
                        "Log recovery treats an I/O error as corruption, and deletes an intact segment and all later ones.",
                        "4.0.0..4.4.0",
                        UNSAFE_TRUNCATION,
                        INCOMPLETE_LEADER)
                .and(KnownBug.LOST_RECORDS);
    }

    @Override
    public Stream<BugOccurrence> explain(Violation violation, ViolatedRun run) {

        List<ReplicaReport> reports = run.history().cluster().replicas().of(violation.subject());
        return deletions(violation.subject(), run.history()).map(cut -> {
            // A faulty step does not show when its offset was written, so some replica must have reached it.
            long lastOffset = violation.step().isEmpty()
                    ? Long.MAX_VALUE
                    : reports.stream()
                            .filter(seen -> seen.time() <= cut.time())
                            .mapToLong(ReplicaReport::logEnd)
                            .reduce(cut.truncatedTo(), Math::max);
            return run.truncation(cut, violation, lastOffset);
        });
    }

    /** Returns the truncations of a log in which recovery deleted segments while the disk was failing. */
    static Stream<ReplicaReport> deletions(String partition, HistoryIndex history) {
        return history.cluster().replicas().of(partition).stream()
                .filter(ReplicaReport::inRecovery)
                .filter(cut -> history.cluster().nodes().faults().stream()
                        .anyMatch(fault -> fault.effects().on(cut.broker(), Effect.EXIT)
                                && !fault.effects().any(Effect.PARTITION)
                                && fault.activeBetween(cut.time(), cut.time())));
    }
}
