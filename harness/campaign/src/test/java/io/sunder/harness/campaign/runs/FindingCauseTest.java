package io.sunder.harness.campaign.runs;

import static io.sunder.harness.campaign.runs.Results.violation;
import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.diagnosis.Fact;
import io.sunder.harness.diagnosis.Signature;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FindingCauseTest {
    private static final String FATAL = "ERROR Encountered fatal fault: Error starting LogManager"
            + " (ProcessTerminatingFaultHandler) | java.lang.IllegalStateException: ";

    /** Kafka 3.7.0 exits with this error. */
    private static String duplicateDirectories(String partition, String disk, String otherDisk) {
        return FATAL + "Duplicate log directories for " + partition + " are found in both data/" + disk + "/"
                + partition + " and data/" + otherDisk + "/" + partition
                + ". It is likely because log directory failure ha...";
    }

    private static String failedDirectories(String directories) {
        return "ERROR Shutdown broker because all log dirs in " + directories + " have failed (LogManager)";
    }

    private static ViolationGroup exit(String error) {
        return new ViolationGroup(
                new Signature(AnomalyKind.NODE_EXIT, Set.of(), Optional.of(error)), Map.of("broker-2", 1L));
    }

    private static List<FindingCause> causes(ViolationGroup... groups) {
        return FindingCause.allOf(Results.found("s", 1, groups));
    }

    private static List<FindingCause> causesOfExits(String... errors) {
        return causes(Stream.of(errors).map(FindingCauseTest::exit).toArray(ViolationGroup[]::new));
    }

    @Test
    void errorsThatDifferInPartitionOrDirectoryHaveOneShortCause() {
        assertThat(causesOfExits(
                        duplicateDirectories("orders-0", "disk-a", "disk-b"),
                        duplicateDirectories("orders-copy-1", "disk-b", "disk-a"),
                        duplicateDirectories("__consumer_offsets-12", "disk-a", "disk-b")))
                .singleElement()
                .asString()
                .contains("IllegalStateException", "Duplicate log directories")
                .hasSizeLessThan(100);
        assertThat(causesOfExits(
                        failedDirectories("data/disk-a, data/disk-b"), failedDirectories("data/disk-b, data/disk-a")))
                .hasSize(1);
    }

    @Test
    void errorsThatDifferInAnIdHaveOneCause() {
        assertThat(causesOfExits(Stream.of("7", "1042", "q1Sh-9_ISia_zwGINzRvyQ", "xKtbVwPaQceLmZrTuYhdnA")
                        .map(id -> FATAL + "Topic " + id + " has no image")
                        .toArray(String[]::new)))
                .hasSize(1);
    }

    @Test
    void differentErrorsHaveDifferentCauses() {
        assertThat(causesOfExits(
                        duplicateDirectories("orders-0", "disk-a", "disk-b"),
                        failedDirectories("data/disk-a, data/disk-b"),
                        FATAL + "Found directory data/disk-a/orders-0 without a topic",
                        "java.lang.NullPointerException: no leader",
                        "java.lang.IllegalStateException: no leader",
                        "org.apache.kafka.common.errors.OffsetOutOfRangeException: no leader",
                        "org.apache.kafka.common.errors.UnknownTopicOrPartitionException: no leader",
                        "org.apache.kafka.common.errors.NotLeaderOrFollowerException: no leader"))
                .hasSize(8);
    }

    @Test
    void theErrorOfAStallSeparatesCauses() {
        assertThat(Stream.of(
                                Results.stalled("s", 1, true, "a.b.OddException: epoch 5 of orders-0"),
                                Results.stalled("s", 2, true, "a.b.OddException: epoch 6 of payments-1"),
                                Results.stalled("s", 3, true, "UNSTABLE_OFFSET_COMMIT"),
                                Results.stalled("s", 4, true, "COORDINATOR_LOAD_IN_PROGRESS"),
                                Results.stalled("s", 5, false, "UNSTABLE_OFFSET_COMMIT"))
                        .map(run -> FindingCause.ofCluster(run).orElseThrow())
                        .distinct())
                .hasSize(4);
    }

    @Test
    void theErrorOfAStallBelongsOnlyToAViolationOfAvailability() {
        List<ViolationGroup> groups =
                List.of(violation(AnomalyKind.DUPLICATE, "orders-0"), violation(AnomalyKind.NO_PROGRESS, "orders-1"));
        Liveness stalled = new Liveness(0, false, true, true, Optional.of("OddException"));
        RunSummary run = RunSummary.of(new RunKey("s", 1), Results.outcome(Outcome.INVALID, "", stalled, groups), "");

        assertThat(FindingCause.allOf(run))
                .map(FindingCause::name)
                .containsExactly("duplicate", "no-progress with OddException");
    }

    @Test
    void aStallBelongsToTheExitOfANodeButALossDoesNot() {
        ViolationGroup exit = exit(failedDirectories("data/disk-a"));

        assertThat(causes(violation(AnomalyKind.NO_PROGRESS, "orders-0"), exit)).isEqualTo(causes(exit));
        assertThat(causes(violation(AnomalyKind.LOST_WRITE, "orders-0"), exit)).hasSize(2);
    }

    @Test
    void consequencesInAllTopicsBelongToTheFirstInvariant() {
        ViolationGroup loss = violation(AnomalyKind.LOST_WRITE, "payments-1");
        ViolationGroup commit = violation(AnomalyKind.PREMATURE_COMMIT, "orders-0");
        ViolationGroup truncation = violation(AnomalyKind.UNSAFE_TRUNCATION, "orders-2");

        assertThat(causes(loss, commit, truncation)).map(FindingCause::name).containsExactly("premature-commit");
        assertThat(causes(loss, truncation, commit)).map(FindingCause::name).containsExactly("unsafe-truncation");
    }

    private static ViolationGroup allowed(AnomalyKind anomaly) {
        return new ViolationGroup(new Signature(anomaly, Set.of(Fact.ALLOWED_BY_SETTINGS)), Map.of("orders-0", 1L));
    }

    @Test
    void anAllowedLossExplainsItsAllowedConsequencesButNoForbiddenOnes() {
        ViolationGroup loss = allowed(AnomalyKind.VANISHED_READ);

        assertThat(causes(loss, allowed(AnomalyKind.NONMONOTONIC_POLL), allowed(AnomalyKind.COMMITTED_TRUNCATION)))
                .isEqualTo(causes(loss));
        assertThat(causes(loss, violation(AnomalyKind.NONMONOTONIC_POLL, "orders-0")))
                .hasSize(2);
    }

    @Test
    void aKnownBugExplainsNoOtherFinding() {
        ViolationGroup known = new ViolationGroup(
                new Signature(
                        AnomalyKind.PREMATURE_COMMIT, Set.of(), Optional.empty(), List.of("KAFKA-1"), Optional.empty()),
                Map.of("orders-0", 1L));

        assertThat(causes(violation(AnomalyKind.LOST_WRITE, "orders-0"), known))
                .map(FindingCause::name)
                .containsExactly("lost-write", "KAFKA-1");
    }
}
