package io.sunder.harness.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.workloads.client.Clock;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Without a controller nobody leaves the ISR, so a broker that hangs leaves its partitions looking whole. */
@ResourceLock("Kafka clients of this JVM")
class SilentReplicaIT {
    private static final String SCENARIO = """
            name: silent-replica
            target: target-broker
            topics: [{name: orders, partitions: 1, replicas: [[1, 2, 3]]}]
            workload: {name: log, rate: 20}
            """;

    @Test
    void isToldFromOneThatIsBack(@TempDir Path store) throws InterruptedException {
        RunSettings settings = new RunSettings(
                ScenarioFile.parse("silent-replica", SCENARIO),
                SCENARIO,
                store,
                new LinkEngine.Fitting(),
                Duration.ofSeconds(60));
        new ScenarioRun(settings, OngoingRuns.silent(), new Interruption(), Clock.system())
                .execute(Instant.now(), new Script() {
                    @Override
                    public void begun(LiveRun live) {
                        Observer observer = live.observer();
                        await().atMost(Duration.ofSeconds(30))
                                .until(() -> observer.view().partitions().values().stream()
                                        .anyMatch(said -> said.by().contains(3)));
                        live.cluster().pause(101);
                        live.cluster().pause(3);
                        await().atMost(Duration.ofSeconds(30))
                                .untilAsserted(() -> assertThat(observer.silentInSync("orders-0"))
                                        .containsExactly(3));
                        live.cluster().resume(3);
                        await().atMost(Duration.ofSeconds(30))
                                .until(() ->
                                        observer.silentInSync("orders-0").isEmpty() && observer.isWhole("orders-0"));
                    }

                    @Override
                    public boolean isOver(Duration elapsed) {
                        return true;
                    }
                });
    }
}
