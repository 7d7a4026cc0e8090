package io.sunder.harness.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sunder.harness.io.console.Console;
import io.sunder.harness.run.observe.Observer;
import io.sunder.harness.run.phase.RunListener;
import io.sunder.harness.run.plan.Interruption;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.workloads.time.Clock;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** The ISR cannot shrink without a controller, so the partitions of a hung broker appear fully replicated. */
@ResourceLock("Kafka clients of this JVM")
@Tag("integration")
class SilentReplicaIT {
    private static final String SCENARIO = """
            name: silent-replica
            target: target-broker
            topics: [{name: orders, partitions: 1, replicas: [[1, 2, 3]]}]
            workload: {name: log, rate: 20}
            """;

    @Test
    void isDistinguishedFromAResponsiveReplica(@TempDir Path store) throws InterruptedException {
        RunSettings settings = new RunSettings(
                ScenarioFile.parse("silent-replica", SCENARIO), store, new LinkEngine.Auto(), Duration.ofSeconds(60));
        new ScenarioRunner(settings, Console.silent(), new Interruption(), Clock.system(), new RunResultListener() {})
                .execute(Instant.now(), new RunListener() {
                    @Override
                    public void started(LiveRun live) {
                        Observer observer = live.observer();
                        await().atMost(Duration.ofSeconds(30))
                                .until(() -> observer.view().partitions().values().stream()
                                        .anyMatch(said -> said.reporters().contains(3)));
                        live.cluster().node(101).pause();
                        live.cluster().node(3).pause();
                        await().atMost(Duration.ofSeconds(30))
                                .untilAsserted(() -> assertThat(observer.unresponsiveIsrMembers("orders-0"))
                                        .containsExactly(3));
                        live.cluster().node(3).resume();
                        await().atMost(Duration.ofSeconds(30))
                                .until(() -> observer.unresponsiveIsrMembers("orders-0")
                                                .isEmpty()
                                        && observer.isRecovered("orders-0"));
                    }

                    @Override
                    public boolean isOver(Duration elapsed) {
                        return true;
                    }
                });
    }
}
