package io.sunder.harness.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.io.console.Console;
import io.sunder.harness.run.phase.RunListener;
import io.sunder.harness.run.phase.RunListener.LiveRun;
import io.sunder.harness.run.plan.Interruption;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.HistoryReader;
import io.sunder.histories.history.read.HistoryReader.HistoryVisitor;
import io.sunder.histories.history.read.OpenOperation;
import io.sunder.histories.history.read.PartitionIds;
import io.sunder.histories.history.read.ValueIds;
import io.sunder.histories.verdict.Verdict.Outcome;
import io.sunder.workloads.time.Clock;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Tests a run whose topic is deleted by another client. */
@ResourceLock("Kafka clients of this JVM")
@Tag("integration")
class GoneTopicIT {
    private static final String SCENARIO = """
            name: gone-topic
            target: target-broker
            topics:
              - {name: orders, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2}}
              - {name: audit, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2}}
            workload: {name: log, rate: 50}
            recovery-limit: 60s
            """;

    @TempDir
    private Path store;

    /** Deletes a topic once enough records are written, and then lets the run continue briefly. */
    private static final class Deletion implements RunListener {
        private static final Duration AFTERWARDS = Duration.ofSeconds(3);

        private @Nullable LiveRun run;
        private @Nullable Duration deleted;

        @Override
        public void started(LiveRun live) {
            run = live;
        }

        @Override
        public boolean isOver(Duration elapsed) {
            LiveRun live = run;
            Duration at = deleted;
            if (at == null && live != null && live.progress().acknowledged() > 100) {
                delete(live);
                deleted = elapsed;
            }
            return at != null && elapsed.minus(at).compareTo(AFTERWARDS) >= 0;
        }

        /** Returns how long the run continued after the deletion, given the time of its last event. */
        Duration until(long lastRow) {
            return Duration.ofNanos(lastRow).minus(Objects.requireNonNull(deleted));
        }

        private static void delete(LiveRun live) {
            try (Admin admin = Admin.create(Map.of(
                    AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, live.cluster().bootstrapServers()))) {
                admin.deleteTopics(List.of("orders")).all().get();
            } catch (InterruptedException | ExecutionException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    @Test
    void isReportedAsMissingAndOtherTopicsAreReadToTheEnd() throws InterruptedException {
        Scenario scenario = ScenarioFile.parse("gone-topic", SCENARIO);
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        Console console = new Console(new PrintStream(printed, true, StandardCharsets.UTF_8), false, false, 80);
        RunSettings settings = new RunSettings(scenario, store, new LinkEngine.Auto(), Duration.ofSeconds(60));
        Deletion deletion = new Deletion();
        RunResult result = new ScenarioRunner(
                        settings, console, new Interruption(), Clock.system(), new RunResultListener() {})
                .execute(Instant.now(), deletion);

        String output = printed.toString(StandardCharsets.UTF_8);
        Rows rows = new Rows();
        HistoryReader.read(result.directory().history(), new PartitionIds(), new ValueIds(), rows);
        assertEquals(
                List.of("{\"orders-0\":{\"exists\":false}}", "{\"orders-1\":{\"exists\":false}}"), rows.gone, output);
        assertTrue(output.contains("read complete except for deleted partitions: audit-0 "), output);
        assertTrue(rows.replicasReadFully, output);
        assertNotEquals(Outcome.VALID, result.verdict().outcome(), output);
        assertTrue(
                deletion.until(rows.lastTime).compareTo(scenario.limits().recovery()) < 0,
                "the run waited for the deleted topic: " + output);
    }

    /**
     * Collects the observer's reports of missing partitions, the full replica reads, and the time of the last event.
     */
    private static final class Rows implements HistoryVisitor {
        final List<String> gone = new ArrayList<>();
        boolean replicasReadFully;
        long lastTime;

        @Override
        public void invoked(Event event, OpenOperation operation) {
            // Only a full read requests one log at a time.
            replicasReadFully |= event.kind() == OperationKind.REPLICA_READ && event.partitionCount() == 1;
            lastTime = event.time();
        }

        @Override
        public void completed(Event event, OpenOperation operation) {
            lastTime = event.time();
        }

        @Override
        public void crashed(Event event) {
            lastTime = event.time();
        }

        @Override
        public void nemesis(Event event) {
            lastTime = event.time();
        }

        @Override
        public void observed(Event event) {
            lastTime = event.time();
            event.value()
                    .map(Object::toString)
                    .filter(value -> value.contains("exists"))
                    .ifPresent(gone::add);
        }
    }
}
