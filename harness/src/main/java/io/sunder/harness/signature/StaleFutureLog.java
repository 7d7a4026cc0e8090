package io.sunder.harness.signature;

import static io.sunder.histories.verdict.AnomalyKind.INCOMPLETE_ISR_MEMBER;
import static io.sunder.histories.verdict.AnomalyKind.INCOMPLETE_LEADER;
import static io.sunder.histories.verdict.AnomalyKind.REPLICA_DIVERGENCE;
import static io.sunder.histories.verdict.AnomalyKind.UNSAFE_TRUNCATION;

import io.sunder.histories.check.timeline.ReplicaTimeline.TruncatedBy;
import java.util.stream.Stream;

/** Recognizes {@code docs/findings/kafka-stale-future-log.md}. */
final class StaleFutureLog implements Recognizer {
    @Override
    public KnownBug bug() {
        return new KnownBug(
                        "kafka-stale-future-log",
                        "A restarted broker replaces its log with the future log of an unfinished move, although that is shorter.",
                        "..4.4.0",
                        REPLICA_DIVERGENCE,
                        INCOMPLETE_ISR_MEMBER,
                        UNSAFE_TRUNCATION,
                        INCOMPLETE_LEADER)
                .and(KnownBug.LOST_RECORDS);
    }

    @Override
    public Stream<BugOccurrence> explain(Violation violation, ViolatedRun run) {

        return run.history().cluster().replicas().of(violation.subject()).stream()
                .filter(cut -> cut.truncatedBy() == TruncatedBy.FUTURE_LOG)
                .map(cut -> run.truncation(cut, violation, cut.logEnd() - 1));
    }
}
