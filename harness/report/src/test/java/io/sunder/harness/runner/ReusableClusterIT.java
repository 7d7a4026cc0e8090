package io.sunder.harness.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.harness.cluster.evidence.ReplicaDump;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.phase.RunListener;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Tests that consecutive runs on a reused cluster each get their own complete evidence. */
@ResourceLock("Kafka clients of this JVM")
@Tag("scenarios")
class ReusableClusterIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    private Path store;

    @Test
    void theNextRunGetsItsTopicWhileTheOneBeforeIsRead() throws InterruptedException, IOException {
        RunDirectory first = RunDirectory.create(store, "first", Instant.now());
        RunSettings settings = new RunSettings(on("first"), "", store, new LinkEngine.Embedded(), TIMEOUT);
        try (ReusableCluster cluster = new ReusableCluster(settings, new OngoingRuns(), first)) {
            Path data = cluster.nodes().resolve("broker-1/data");
            Path log = data.resolveSibling("server.log");
            CheckedHistory before = cluster.execute(on("first"), first, new UntilServed() {
                @Override
                public void healed() {
                    cluster.prepare(on("second"));
                }

                @Override
                public List<String> conclude() {
                    // Make the current run read that log line first.
                    await().atMost(TIMEOUT).until(() -> Files.readString(log).contains("Leader second-0 starts"));
                    return List.of();
                }
            });
            assertEquals(Outcome.VALID, before.verdict().outcome());
            cluster.copyInto(first, before);
            assertThat(first.report()).exists();
            assertThat(ReplicaDump.files(first.path()).get("first-0")).hasSize(3);

            CheckedHistory after = cluster.execute(
                    on("second"), RunDirectory.create(store, "second", Instant.now()), new UntilServed());
            assertEquals(Outcome.VALID, after.verdict().outcome());
            assertThat(after.history().cluster().replicas().elections("second-0"))
                    .anyMatch(leader -> leader.epoch() == 0);
            await().atMost(TIMEOUT).until(() -> !Files.exists(data.resolve("first-0")));
        }
    }

    @Test
    void theNextTopicWaitsWhileAllBrokersAreFenced() throws InterruptedException {
        Scenario fenced = on("first", """
                {when: {acked: 10}, hold: {links: controller, api: BrokerHeartbeat, message: request, count: all}}""");
        RunDirectory first = RunDirectory.create(store, "first", Instant.now());
        RunSettings settings = new RunSettings(fenced, "", store, new LinkEngine.Embedded(), TIMEOUT);
        try (ReusableCluster cluster = new ReusableCluster(settings, new OngoingRuns(), first)) {
            cluster.execute(fenced, first, new UntilServed() {
                @Override
                public void started(LiveRun live) {
                    super.started(live);
                    await().atMost(TIMEOUT)
                            .until(() -> live.observer()
                                    .partition("first-0")
                                    .filter(state -> state.leader().isEmpty())
                                    .isPresent());
                    cluster.prepare(on("second"));
                    // Give the controller time to reject the request.
                    await().during(Duration.ofSeconds(1))
                            .until(() -> live.roles().leader("first-0").isEmpty());
                }
            });
            CheckedHistory after = cluster.execute(
                    on("second"), RunDirectory.create(store, "second", Instant.now()), new UntilServed());
            assertEquals(Outcome.VALID, after.verdict().outcome());
        }
    }

    private static Scenario on(String topic) {
        return on(topic, "");
    }

    private static Scenario on(String topic, String faults) {
        return ScenarioFile.parse(topic, """
                name: standing
                target: target-broker
                topics: [{name: %s, partitions: 1, replicas: [[1, 2, 3]]}]
                workload: {name: log, rate: 50}
                min-acknowledged: 10
                faults: [%s]
                """.formatted(topic, faults));
    }

    private static class UntilServed implements RunListener {
        @Override
        public void started(LiveRun live) {
            await().atMost(TIMEOUT).until(() -> live.progress().acknowledged() >= 10);
        }

        @Override
        public boolean isOver(Duration elapsed) {
            return true;
        }
    }
}
