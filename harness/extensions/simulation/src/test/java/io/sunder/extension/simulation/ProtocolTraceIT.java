package io.sunder.extension.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.run.RecordedTraces;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.runner.replay.SimulationRecord;
import io.sunder.histories.trace.TraceFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.event.Level;

/** Records the traffic of real brokers in simulation, across the crash of a leader. */
@Execution(ExecutionMode.SAME_THREAD)
class ProtocolTraceIT {
    private static final String SCENARIO = """
            name: traced
            target: %s
            controllers: %d
            topics: [{name: orders, partitions: 1, replication-factor: 3}]
            workload: {%s, rate: 20}
            time-limit: 9s
            min-acknowledged: 10
            faults:
              - {at: 2s, kill: leader(orders-0), restart-after: 3s}
            """;

    @TempDir
    Path store;

    private Path simulate(String scenario) {
        ReplayPass.Run run = new ReplayPass("trace", store, List.of()).run(scenario, Level.INFO);
        assertThat(run.failure()).isEmpty();
        return run.directory().path();
    }

    private void assertRecordsTransactions(String target) {
        assertThat(RecordedTraces.assertComplete(simulate(SCENARIO.formatted(target, 1, "name: txn, transactors: 2"))))
                .contains("Produce", "Fetch", "ListOffsets", "AlterPartition", "BrokerHeartbeat", "BrokerRegistration")
                .contains("InitProducerId", "AddPartitionsToTxn", "EndTxn", "WriteTxnMarkers");
    }

    @Tag("integration")
    @Test
    void recordsReplicationAndTransactions() {
        assertRecordsTransactions("kafka");
    }

    @Tag("integration")
    @Test
    void recordsTheReplicationOfTheBuiltInBroker() {
        assertThat(RecordedTraces.assertComplete(simulate(SCENARIO.formatted("target-broker", 1, "name: log"))))
                .contains("Produce", "Fetch", "ListOffsets", "AlterPartition", "BrokerHeartbeat", "BrokerRegistration")
                .contains("InitProducerId");
    }

    @Tag("scenarios")
    @ParameterizedTest
    @ValueSource(strings = {"kafka:3.9.1", "kafka:4.1.1"})
    void recordsOlderVersions(String target) {
        assertRecordsTransactions(target);
    }

    @Tag("integration")
    @Test
    void recordingChangesNoStepOfARunWithGroupsAndAChangeOfController() throws IOException {
        String scenario = SCENARIO.formatted("kafka", 3, "name: group, stay: 3s")
                + "  - {at: 2s, kill: controller, restart-after: 3s}\n";

        Path with = simulate(scenario);
        Path without = simulate(scenario + "trace-limit-mb: 0\n");

        assertThat(RecordedTraces.assertComplete(with)).contains("OffsetCommit", "OffsetFetch", "Heartbeat");
        assertThat(TraceFile.of(RunDirectory.of(without).history()).summary().describe())
                .isEqualTo("no trace: the scenario's trace-limit-mb is 0");
        assertThat(SimulationRecord.read(with).orElseThrow().totals())
                .isEqualTo(SimulationRecord.read(without).orElseThrow().totals());
    }
}
