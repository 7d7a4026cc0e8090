package io.sunder.histories.check.invariant;

import static io.sunder.histories.trace.TraceBuilder.batch;
import static io.sunder.histories.verdict.AnomalyKind.MISSED_TRUNCATION;
import static io.sunder.histories.verdict.AnomalyKind.PREMATURE_COMMIT;
import static io.sunder.histories.verdict.AnomalyKind.PREMATURE_ISR_JOIN;
import static io.sunder.histories.verdict.AnomalyKind.UNSAFE_TRUNCATION;
import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.histories.history.Guarantee;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The invariants of a partition resume when it has recovered from a violation, and not before. */
class PartitionRecoveryTest extends TracedRun {
    @BeforeEach
    void start() {
        trace.state(1, 0, 1, 2, 3);
        commitTen(2, 3);
    }

    private List<AnomalyKind> violations() {
        return verdict().violations().stream()
                .flatMap(found -> found.examples().stream().map(example -> found.kind()))
                .toList();
    }

    private String replication() {
        return verdict().guarantees().of(Guarantee.REPLICATION).describe();
    }

    private void truncateAndRefetch(int follower) {
        trace.fetched(trace.fetch(follower, 1, 0, 0, -1), 10, batch(0, 9, 0));
    }

    private void confirmTen(int... followers) {
        for (int follower : followers) {
            trace.fetched(trace.fetch(follower, 1, 10, 0, 0), 10);
        }
    }

    @Test
    void anotherReplicaIsCheckedAfterTheFirstHasRecovered() {
        truncateAndRefetch(2);
        confirmTen(2, 3);
        assertThat(violations()).containsExactly(UNSAFE_TRUNCATION);
        assertThat(replication()).doesNotContain("did not resume");

        confirmTen(2, 3);
        trace.state(1, 0, 1, 2);
        trace.fetched(trace.fetch(2, 1, 10, 0, 0), 10, batch(10, 19, 0));
        trace.fetched(trace.fetch(2, 1, 20, 0, 0), 20);
        trace.alter(1, 0, 1, 2, 3);
        trace.state(1, 0, 1, 2, 3);

        assertThat(violations()).containsExactlyInAnyOrder(UNSAFE_TRUNCATION, PREMATURE_ISR_JOIN);
    }

    @Test
    void aReplicaThatHasLeftTheIsrNeedNotReturn() {
        trace.fetch(2, 1, 0, 0, -1);
        trace.state(1, 0, 1, 3);
        confirmTen(3, 3);
        reportHighWatermark(1, 0, 20);

        assertThat(violations()).containsExactlyInAnyOrder(UNSAFE_TRUNCATION, PREMATURE_COMMIT);
    }

    @Test
    void theConsequencesOfAViolationAreNotReported() {
        trace.fetch(2, 1, 0, 0, -1);
        confirmTen(3, 3);
        trace.state(2, 1, 2, 3);
        trace.diverged(trace.fetch(3, 2, 10, 1, 0), 0, 0, 0);
        trace.fetch(3, 2, 0, 1, -1);
        assertThat(violations()).containsExactly(UNSAFE_TRUNCATION);
        assertThat(replication()).contains("the check of orders-0 did not resume");

        trace.fetched(trace.fetch(3, 2, 0, 1, -1), 0);
        trace.diverged(trace.fetch(1, 2, 10, 1, 0), 0, 0, 0);
        trace.fetched(trace.fetch(1, 2, 0, 1, -1), 0);
        trace.state(2, 1, 1, 2, 3);
        assertThat(violations()).containsExactly(UNSAFE_TRUNCATION);
        assertThat(replication()).doesNotContain("did not resume");
    }

    @Test
    void anEligibleLeaderReplicaCanStillBeAffected() {
        trace.fetch(2, 1, 0, 0, -1);
        trace.metadata(new MetadataChange.Partition(
                "orders-0", 1, 0, 1, List.of(1, 2, 3), List.of(1, 3), List.of(2), List.of(), false, Optional.empty()));
        confirmTen(3, 3);

        assertThat(replication()).contains("did not resume");
    }

    @Test
    void aFollowerThatNeverTruncatesIsReportedOnce() {
        trace.state(1, 1, 1, 3);
        for (int i = 0; i < 20; i++) {
            trace.diverged(trace.fetch(2, 1, 15, 1, 0), 10, 0, 10);
            trace.fetched(trace.fetch(3, 1, 10, 1, 0), 10);
        }

        assertThat(violations()).containsExactly(MISSED_TRUNCATION);
    }

    @Test
    void aViolationThatKeepsRecurringEndsTheCheckAndSaysSo() {
        for (int i = 0; i < 30; i++) {
            truncateAndRefetch(2);
            confirmTen(2, 3, 2, 3);
        }

        assertThat(violations()).hasSize(PartitionViolations.MAX_REPETITIONS).containsOnly(UNSAFE_TRUNCATION);
        assertThat(replication()).contains("did not resume");
    }
}
