package io.sunder.extension.bugs;

import static io.sunder.histories.verdict.AnomalyKind.WRONG_EPOCH_END;

import io.sunder.harness.diagnosis.KnownBug;
import io.sunder.harness.diagnosis.Recognizer;
import io.sunder.harness.diagnosis.evidence.BugOccurrence;
import io.sunder.harness.diagnosis.evidence.ViolatedRun;
import io.sunder.harness.diagnosis.evidence.Violation;
import io.sunder.histories.check.timeline.ReplicaTimeline;
import io.sunder.histories.history.event.LoggedChange.CompletedMove;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** Recognizes KAFKA-20961. A future log learns leader epochs only from records, so it lacks one that has none. */
final class EpochLostInMove implements Recognizer {
    @Override
    public KnownBug bug() {
        return new KnownBug(
                "KAFKA-20961",
                "A leader that replaces its log with a future log forgets the leader epochs that have no records.",
                "..4.4.0",
                WRONG_EPOCH_END);
    }

    @Override
    public Stream<BugOccurrence> explain(Violation violation, ViolatedRun run) {

        ReplicaTimeline replicas = run.history().cluster().replicas();
        long nanos = violation.step().orElseThrow().timeNanos();
        return replicas.changes(violation.subject(), CompletedMove.class).stream()
                .filter(move -> move.time() <= nanos && isInEmptyEpoch(move, replicas, violation.subject(), nanos))
                .map(move -> BugOccurrence.at(
                        violation, OptionalInt.of(move.broker()), run.firstEventFrom(move.time()) - 1));
    }

    /** Returns whether a broker that still led at a time had completed a move before it appended a record. */
    private static boolean isInEmptyEpoch(CompletedMove move, ReplicaTimeline replicas, String partition, long nanos) {
        return replicas.roles(partition).stream()
                .filter(role -> role.broker() == move.broker() && role.time() <= nanos)
                .reduce((earlier, later) -> later)
                .filter(role -> role.leads() && role.time() <= move.time() && role.logEnd() == move.logEnd())
                .isPresent();
    }
}
