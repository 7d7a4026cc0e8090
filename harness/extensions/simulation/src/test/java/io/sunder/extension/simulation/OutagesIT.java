package io.sunder.extension.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.scenario.ScenarioLibrary;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.event.Level;

/** Simulates faults that stay active. */
@Tag("features")
@Execution(ExecutionMode.SAME_THREAD)
class OutagesIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path store;

    private Verdict simulate(String scenario) {
        ReplayPass.Run run = new ReplayPass("outages", store, List.of()).run(scenario, Level.INFO);
        assertThat(run.failure()).isEmpty();
        return run.verdict().orElseThrow();
    }

    private Verdict simulateCut(String settings, String... faults) {
        return simulate("""
                name: cut
                topics: [{name: orders, partitions: 3, config: {min.insync.replicas: 2}}]
                workload: {name: group, rate: 30}
                after-last-heal: 1s
                min-acknowledged: 30
                """
                + settings
                + Stream.of(faults)
                        .map(fault -> "\n  - {when: {acked: 30}, for: 1s, until: recovered, " + fault + "}")
                        .collect(Collectors.joining("", "\nfaults:", "\n")));
    }

    @Test
    void kafkaRecoversAroundABrokerAndTheActiveController() {
        Verdict verdict = simulateCut(
                "controllers: 3",
                "isolate: {node: leader(orders-0), clients: true}",
                "isolate: {node: controller, links: quorum}");

        assertThat(verdict.outcome()).as(verdict::toPrettyJson).isEqualTo(Outcome.VALID);
    }

    @Test
    void aControllerThatDoesNotResignKeepsTheBrokersFromRecovering() {
        Verdict verdict = simulateCut(
                "target: kafka:3.6.2\ncontrollers: 3",
                "kill: leader(orders-0)",
                "isolate: {node: controller, links: quorum}");

        assertThat(verdict.violations())
                .as(verdict::toPrettyJson)
                .anyMatch(found -> found.kind() == AnomalyKind.NO_PROGRESS);
    }

    @Test
    void theOtherVotersMustElectALeaderAlthoughNoClientNeedsOne() {
        Verdict verdict = simulateCut(
                "controllers: 3\nrecovery-limit: 5s\nproperties: {controller.quorum.fetch.timeout.ms: 600000}",
                "isolate: {node: controller, links: quorum}");

        assertThat(verdict.outcome()).as(verdict::toPrettyJson).isEqualTo(Outcome.UNKNOWN);
    }

    @Test
    void aReassignmentCompletesBeforeItsHeal() {
        Verdict verdict = simulate("""
                name: move
                brokers: 4
                topics: [{name: orders, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}]
                workload: {name: log, rate: 30}
                after-last-heal: 100ms
                min-acknowledged: 30
                faults:
                  - {at: 1s, kill: 4, restart-after: 2s}
                  - {id: move, at: 2s, reassign: {partition: orders-0, to: [1, 2, 4]}, for: 100ms, until: recovered}
                """);

        assertThat(verdict.outcome()).as(verdict::toPrettyJson).isEqualTo(Outcome.VALID);
        assertThat(verdict.toPrettyJson()).contains("orders-0 moved from [1, 2, 3] to [1, 2, 4]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"isolate: 1", "cut: {links: fetch}", "isolate: {node: [1, 2], clients: true}"})
    void aCutWithoutAPromiseIsUnknown(String fault) {
        Verdict verdict = simulateCut("", fault);

        assertThat(verdict.outcome()).as(verdict::toPrettyJson).isEqualTo(Outcome.UNKNOWN);
        assertThat(verdict.unknownMessages()).anyMatch(reason -> reason.contains("promises no recovery"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"broker-outage", "log-dir-outage", "old-metadata-version"})
    void kafkaSurvives(String name) {
        Verdict verdict = simulate(ScenarioLibrary.text(name).orElseThrow());

        assertThat(verdict.outcome()).as(verdict::toPrettyJson).isEqualTo(Outcome.VALID);
    }
}
