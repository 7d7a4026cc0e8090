package io.sunder.extension.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.slf4j.event.Level;

/** Simulates a workload whose Java client is older than Sunder's own. */
@Tag("features")
@Execution(ExecutionMode.SAME_THREAD)
class OtherJavaClientsIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path store;

    private ReplayPass.Run simulate(String workload) {
        return new ReplayPass("clients", store, List.of()).run("""
                name: old-client
                topics: [{name: orders, partitions: 3, config: {min.insync.replicas: 2}}]
                workload: {name: group, client: "java:3.6.2", rate: 20, producers: 1, %s}
                time-limit: 6s
                min-acknowledged: 10
                """.formatted(workload), Level.INFO);
    }

    @Test
    void aSettingThatTheClientLacksIsNamed() {
        Verdict verdict = simulate("group-protocols: [classic], producer: {metadata.recovery.strategy: none}")
                .verdict()
                .orElseThrow();

        assertThat(verdict.outcome()).as(verdict::toPrettyJson).isEqualTo(Outcome.UNKNOWN);
        assertThat(verdict.toPrettyJson()).contains("no setting 'metadata.recovery.strategy'");
    }

    @Test
    void aGroupProtocolThatTheClientLacksIsRefused() {
        ReplayPass.Run run = simulate("group-protocols: [consumer]");

        assertThat(run.verdict()).isEmpty();
        assertThat(run.failure().toString()).contains("3.7 or later");
    }
}
