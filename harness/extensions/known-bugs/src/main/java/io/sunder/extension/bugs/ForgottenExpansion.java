package io.sunder.extension.bugs;

import static io.sunder.histories.verdict.AnomalyKind.INCOMPLETE_ISR_MEMBER;
import static io.sunder.histories.verdict.AnomalyKind.PREMATURE_COMMIT;
import static io.sunder.histories.verdict.AnomalyKind.PREMATURE_ISR_JOIN;
import static io.sunder.histories.verdict.AnomalyKind.REPLICA_DIVERGENCE;

import io.sunder.harness.diagnosis.KnownBug;
import io.sunder.harness.diagnosis.Recognizer;
import io.sunder.harness.diagnosis.evidence.BugOccurrence;
import io.sunder.harness.diagnosis.evidence.ViolatedRun;
import io.sunder.harness.diagnosis.evidence.Violation;
import io.sunder.histories.check.timeline.ReplicaTimeline;
import io.sunder.histories.history.event.LoggedChange.AppliedState;
import java.util.stream.Stream;

/** Recognizes {@code docs/findings/kafka-forgotten-expansion.md}. */
final class ForgottenExpansion implements Recognizer {
    @Override
    public KnownBug bug() {
        return new KnownBug(
                        "kafka-forgotten-expansion",
                        "A late metadata record makes a leader forget a pending ISR expansion, so it commits records without the new member.",
                        "..4.4.0",
                        REPLICA_DIVERGENCE,
                        INCOMPLETE_ISR_MEMBER,
                        PREMATURE_COMMIT,
                        PREMATURE_ISR_JOIN)
                .and(KnownBug.LOST_RECORDS);
    }

    @Override
    public Stream<BugOccurrence> explain(Violation violation, ViolatedRun run) {

        ReplicaTimeline replicas = run.history().cluster().replicas();
        // The faulty step of a join is the proposal, which precedes the commit.
        return replicas.changes(violation.subject(), AppliedState.class).isEmpty()
                ? Stream.empty()
                : run.search(ForgottenExpansions.class, trace -> ForgottenExpansions.in(trace, replicas))
                        .of(violation.subject(), violation.step().isPresent());
    }
}
