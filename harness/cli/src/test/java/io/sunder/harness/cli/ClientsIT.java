package io.sunder.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.sunder.harness.cli.SunderProcess.Ended;
import io.sunder.harness.report.RunReporter;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.plan.ClientChoice;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.ScheduleFile;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.harness.runner.ReusableCluster;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioLibrary;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.ClientSuspicion;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import io.sunder.workloads.adapter.AdapterCheck;
import io.sunder.workloads.adapter.AdapterCheck.StepResult;
import io.sunder.workloads.time.Clock;
import io.sunder.workloads.workload.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the documented adapters against one Kafka cluster. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("clients")
public class ClientsIT {
    public static final Path EXAMPLES = Path.of(System.getProperty("sunder.home"), "docs/examples")
            .toAbsolutePath()
            .normalize();

    /** The scenario's own faults cause a retry only by chance, so this fault forces one. */
    private static final String LOST_ANSWER = """
            faults:
              - {id: answer-lost, when: {acked: 20}, drop: {from: client, to: leader(orders-0), api: Produce, message: response, count: 3}, for: 6s}
            """;

    /** Passes each send to the library after a random delay, as a library does that retries each send on its own. */
    private static final String DELAYED_SEND = """
            import random
            def later(send, *fields, **named): threading.Timer(random.random() / 5, send, fields, named).start()

            """;

    @TempDir
    private static Path folder;

    private Optional<ReusableCluster> cluster = Optional.empty();

    /** Returns the path of a program that {@code .ci/clients} installed. */
    public static String installed(String name) {
        String home = System.getenv("SUNDER_CLIENTS");
        assumeTrue(home != null, "export SUNDER_CLIENTS=$(.ci/clients) to test clients in Python and Go");
        return Path.of(home, "bin", name).toString();
    }

    private static String command(String client) {
        if (client.endsWith(".py")) {
            return "'" + installed("python") + "' '"
                    + EXAMPLES.resolve("clients").resolve(client) + "'";
        }
        return "'" + installed(client) + "'";
    }

    private ReusableCluster cluster() {
        if (cluster.isEmpty()) {
            String text = "name: clients";
            cluster = Optional.of(new ReusableCluster(
                    ScheduleFile.replaySettings(
                            Map.of("ready-timeout", "3m"), ScenarioFile.parse("clients", text), folder),
                    new OngoingRuns(RunReporter::new),
                    RunDirectory.create(folder, "cluster", Instant.now())));
        }
        return cluster.get();
    }

    @AfterAll
    void stop() {
        cluster.ifPresent(ReusableCluster::close);
    }

    @ParameterizedTest
    @ValueSource(strings = {"librdkafka.py", "kafka_python.py", "franz-go"})
    void anAdapterPassesEveryStep(String client) throws InterruptedException {
        Path logs = folder.resolve(client);
        try (AdapterCheck check = new AdapterCheck(
                ClientChoice.command(command(client)),
                logs,
                () -> cluster().bootstrapServers(),
                client.replaceAll("[^a-z]", ""),
                Clock.system())) {
            for (AdapterCheck.CheckStep step : check.steps()) {
                assertEquals(new StepResult(StepResult.Status.PASSED, ""), check.attempt(step), step.claim());
            }
        }
    }

    @Test
    void theCheckNamesAnAdaptersMistake() throws IOException, InterruptedException {
        Ended check = check(variant(
                "wrong.py", source -> source.replace("{\"offset\": m.offset()}", "{\"offset\": m.offset() + 1}")));
        assertThat(check.output()).contains("FAILED  sends records", "expected 0, got 1", "ready for no workload");
        assertEquals(1, check.exitCode());
    }

    /** Writes a variant of the librdkafka adapter, and returns its command. */
    private static String variant(String name, UnaryOperator<String> change) throws IOException {
        String source = Files.readString(EXAMPLES.resolve("clients/librdkafka.py"));
        return command(
                Files.writeString(folder.resolve(name), change.apply(source)).toString());
    }

    private Ended check(String command) throws IOException, InterruptedException {
        return SunderProcess.run(
                folder,
                Duration.ofMinutes(3),
                "check",
                "client",
                command,
                "--bootstrap-server=" + cluster().bootstrapServers());
    }

    @Test
    void anAdapterNeedNotImplementGroupsButMustNotBreakThem() throws IOException, InterruptedException {
        Ended logOnly = check(variant(
                "log-only.py", source -> source.replaceAll("case \"(subscribe|init-transactions)\"", "case \"none\"")));
        assertThat(logOnly.output())
                .contains("not implemented ('subscribe'", "not implemented ('init-transactions'")
                .endsWith("ready for the workloads: log\n");
        assertEquals(0, logOnly.exitCode());

        Ended broken = check(variant("broken.py", source -> source.replace("r[\"topics\"]", "r[\"topic\"]")));
        assertThat(broken.output()).contains("FAILED  joins a group");
        assertEquals(1, broken.exitCode());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLibraryThatReordersOverlappingSendsIsSuspectedUnlessItSaysSo(boolean ordered)
            throws IOException, InterruptedException {
        String name = "ordered-" + ordered;
        String adapter = variant(
                name + ".py",
                source -> source.replace(
                                "{\"library\"", "{\"ordered-sends\": " + (ordered ? "True" : "False") + ", \"library\"")
                        .replace("producer.produce(", "later(producer.produce, ")
                        .replace("def deliver", DELAYED_SEND + "def deliver"));

        Verdict verdict = play(
                "{name: %s, topics: [{name: %<s}], time-limit: 8s, min-acknowledged: 20}".formatted(name),
                adapter,
                true);

        assertEquals(ordered ? Outcome.INVALID : Outcome.VALID, verdict.outcome(), verdict.toPrettyJson());
        assertThat(verdict.count(AnomalyKind.NONMONOTONIC_SEND)).isPositive();
        assertEquals(ordered, ClientSuspicion.of(verdict).isPresent());
        assertThat(verdict.provenance().orElseThrow().client().describe()).startsWith("librdkafka 2.");
    }

    @ParameterizedTest
    @CsvSource({"librdkafka.py,true", "librdkafka.py,false", "franz-go,true", "franz-go,false"})
    void commonFaultsCauseDuplicatesOnlyWithoutIdempotence(String client, boolean idempotent)
            throws InterruptedException {
        String text = ScenarioLibrary.text("common-faults")
                .orElseThrow()
                .replace("faults:\n", LOST_ANSWER)
                .replace("min-acknowledged: 1000", "min-acknowledged: 100")
                .replace("time-limit: 42s", "time-limit: 37s")
                .replace("orders", client.replaceAll("[^a-z]", "") + idempotent);
        Verdict verdict = play(text, command(client), idempotent);
        assertEquals(Outcome.VALID, verdict.outcome(), verdict.toPrettyJson());
        assertEquals(
                !idempotent,
                verdict.findings().stream().anyMatch(found -> found.kind() == AnomalyKind.DUPLICATE),
                verdict.toPrettyJson());
    }

    @Test
    void aProgramThatDiesIsReplacedAndMakesTheRunUnknown() throws InterruptedException {
        Verdict verdict = play(
                "{name: dies, topics: [{name: dies}], time-limit: 5s}",
                "sed -u 6q | " + command("franz-go") + "; exit 9",
                true);
        assertEquals(Outcome.UNKNOWN, verdict.outcome(), verdict.toPrettyJson());
        assertThat(verdict.unknown()).map(UnknownReason::kind).contains(UnknownReason.Kind.CLIENT_FAILED);
        assertThat(folder.resolve("dies/latest/clients").toFile().list()).hasSizeGreaterThan(4);
    }

    /** No send may time out: librdkafka then takes a new epoch, and can write a record twice (see the track record). */
    private Verdict play(String text, String client, boolean idempotent) throws InterruptedException {
        Scenario written = ScenarioFile.parse("test", text);
        Scenario scenario = written.document()
                .withWorkload(written.workload()
                        .with(Workload.CLIENT, client)
                        .with(Workload.RATE, 50)
                        .with(Workload.PRODUCERS, 2)
                        .with(Workload.CONSUMERS, 1)
                        .with(
                                Workload.PRODUCER,
                                Map.of(
                                        "enable.idempotence",
                                        String.valueOf(idempotent),
                                        "delivery.timeout.ms",
                                        "120000")))
                .compile();
        RunSettings settings = ScheduleFile.replaySettings(Map.of("ready-timeout", "3m"), scenario, folder);
        return new OngoingRuns(RunReporter::new)
                .execute(settings, created -> {})
                .verdict();
    }
}
