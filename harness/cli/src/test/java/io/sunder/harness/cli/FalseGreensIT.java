package io.sunder.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sunder.harness.cli.SunderProcess.Ended;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.report.RunReporter;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.harness.runner.ReusableCluster;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.scenario.ScenarioFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs on an existing cluster that must not pass, and must leave nothing behind and delete nothing of others. */
@Tag("scenarios")
class FalseGreensIT {
    private static final Duration LIMIT = Duration.ofMinutes(5);

    @TempDir
    private static Path clusterDirectory;

    private static ReusableCluster cluster;
    private static Admin admin;

    @TempDir
    private Path directory;

    @BeforeAll
    static void startBroker() {
        String text = "{name: one, target: target-broker, brokers: 1, topics: [{name: unused, replication-factor: 1}]}";
        cluster = new ReusableCluster(
                new RunSettings(ScenarioFile.parse("one", text), clusterDirectory, new LinkEngine.Embedded(), LIMIT),
                new OngoingRuns(RunReporter::new),
                RunDirectory.create(clusterDirectory, "first", Instant.now()));
        admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
    }

    @AfterAll
    static void stopBroker() {
        admin.close(Duration.ZERO);
        cluster.close();
    }

    private void scenario(String topic, String timeLimit, String fault) throws IOException {
        Files.writeString(
                directory.resolve("a.yaml"), """
                name: a
                target: bootstrap:%s
                brokers: 1
                topics: [{name: %s, partitions: 1, replication-factor: 1}]
                time-limit: %s
                recovery-limit: 15s
                min-acknowledged: 1
                workload: {producers: 1, consumers: 1, rate: 40}
                faults: [%s]
                """.formatted(cluster.bootstrapServers(), topic, timeLimit, fault));
    }

    @Test
    void aHealWithoutEffectIsRetriedAndMakesTheRunUnknown() throws Exception {
        scenario("unhealed", "3s", "{at: 1s, for: 1s, run: touch on, witness: test -e on, heal: echo >>heals}");

        Ended ended = SunderProcess.run(directory, LIMIT, "run", "a.yaml", "--trust", "--verbose");

        assertThat(ended.exitCode()).as(ended.output()).isEqualTo(ExitCode.UNKNOWN);
        assertThat(ended.output().replaceAll("\\s+", " ")).contains("it is still active", "undo 'touch on' manually");
        assertThat(Files.readAllLines(directory.resolve("heals"))).hasSizeGreaterThan(1);
        await().atMost(LIMIT).until(() -> !admin.listTopics().names().get().contains("unhealed"));
    }

    @Test
    void aHealNeedsNoTemporaryDirectory() throws Exception {
        scenario("no-tmp", "3s", "{at: 1s, for: 1s, run: mv tmp gone && touch on, witness: test -e on, heal: rm on}");
        List<String> command = new ArrayList<>(SunderProcess.command(List.of("run", "a.yaml", "--trust")));
        command.add(1, "-Djava.io.tmpdir=" + Files.createDirectory(directory.resolve("tmp")));

        Process sunder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("output").toFile())
                .start();
        try {
            assertThat(sunder.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        } finally {
            sunder.destroyForcibly();
        }

        assertThat(directory.resolve("gone")).exists();
        assertThat(directory.resolve("on"))
                .as(Files.readString(directory.resolve("output")))
                .doesNotExist();
    }

    @Test
    void aTopicThatWasRecreatedByAnotherUserIsKept() throws Exception {
        scenario(
                "reused",
                "3s",
                "{at: 1s, for: 1s, witness: test -e on, heal: rm on,"
                        + " run: 'touch on; for i in $(seq 600); do test -e replaced || sleep 0.2; done'}");

        try (SunderProcess sunder = SunderProcess.start(directory, "run", "a.yaml", "--trust")) {
            await().atMost(LIMIT).until(() -> Files.exists(directory.resolve("on")));
            admin.deleteTopics(List.of("reused")).all().get();
            admin.createTopics(List.of(new NewTopic("reused", 1, (short) 1)))
                    .all()
                    .get();
            Files.createFile(directory.resolve("replaced"));

            assertThat(sunder.await(LIMIT).output()).contains("the topic reused was not deleted");
        }
        assertThat(admin.listTopics().names().get()).contains("reused");
    }

    @ParameterizedTest
    @ValueSource(strings = {"send", "poll"})
    void aClientThatIsStuckForGoodDoesNotPass(String request) throws Exception {
        scenario("stuck-" + request, "15s", "");
        String client = String.join(
                " ",
                ProcessHandle.current().info().command().orElse("java"),
                "-XX:TieredStopAtLevel=1 -cp '" + System.getProperty("java.class.path") + "'",
                StuckAdapter.class.getName(),
                request);
        Files.writeString(directory.resolve("client.sh"), "exec " + client);

        Ended ended = SunderProcess.run(directory, LIMIT, "run", "a.yaml", "--trust", "--client", "sh client.sh");

        assertThat(ended.exitCode()).as(ended.output()).isIn(ExitCode.UNKNOWN, ExitCode.INVALID);
        assertThat(ended.output()).contains("no progress after recovery");
    }
}
