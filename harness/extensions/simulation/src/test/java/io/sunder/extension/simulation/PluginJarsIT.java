package io.sunder.extension.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.report.RunReporter;
import io.sunder.harness.run.plan.Interruption;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.runner.RunResult;
import io.sunder.harness.runner.ScenarioRunner;
import io.sunder.harness.runtime.ImageSettings;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.Verdict;
import io.sunder.simulator.SimulatorJdk;
import io.sunder.workloads.time.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs brokers with a replica selector from a jar of the scenario. */
@Tag("features")
class PluginJarsIT {
    private static final String SCENARIO = """
            jvm: {jars: [selector.jar]}
            properties: {replica.selector.class: Selector}
            racks: [a, b, c]
            workload: {name: follower-read, rate: 50}
            time-limit: 8s
            """;

    private static final String SELECTOR = """
            import java.util.Optional;
            import org.apache.kafka.common.TopicPartition;
            import org.apache.kafka.common.replica.*;

            public class Selector extends RackAwareReplicaSelector {
                public Optional<ReplicaView> select(TopicPartition partition, ClientMetadata client, PartitionView view) {
                    return %s;
                }
            }
            """;

    @TempDir
    private Path directory;

    /** A worker keeps its class loaders, so the second run would use the first selector if both shared one. */
    @Test
    void eachRunUsesTheCurrentContentOfItsJar() throws Exception {
        assumeTrue(SimulatorJdk.find().isPresent(), SimulatorJdk::advice);

        build("super.select(partition, client, view)");
        RunResult byRack = run("simulation");
        build("Optional.of(view.leader())");
        RunResult onlyLeaders = run("simulation");

        assertThat(byRack.verdict().outcome()).as(byRack.verdict()::toJson).isEqualTo(Verdict.Outcome.VALID);
        assertThat(onlyLeaders.verdict().unknown())
                .map(UnknownReason::kind)
                .containsExactly(UnknownReason.Kind.WORKLOAD_NOT_EXERCISED);
        assertThat(ScenarioFile.text(byRack.directory().scenario()))
                .contains(directory.resolve("selector.jar").toString());
    }

    @Test
    void processesLoadTheJar() throws Exception {
        build("super.select(partition, client, view)");
        RunResult run = run("process");

        assertThat(run.verdict().outcome()).as(run.verdict()::toJson).isEqualTo(Verdict.Outcome.VALID);
    }

    @Test
    void aJarThatIsMissingOrDamagedIsRefused() throws IOException {
        assertThatThrownBy(() -> run("process"))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining("selector.jar");
        Files.writeString(directory.resolve("selector.jar"), "an error page");
        assertThatThrownBy(() -> run("process"))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining("selector.jar");
    }

    private void build(String choice) throws IOException {
        Path source = Files.writeString(directory.resolve("Selector.java"), SELECTOR.formatted(choice));
        execute(
                "javac",
                "--release",
                "17",
                "-proc:none",
                "-cp",
                System.getProperty("java.class.path"),
                source.toString());
        execute(
                "jar",
                "cf",
                directory.resolve("selector.jar").toString(),
                "-C",
                directory.toString(),
                "Selector.class");
    }

    private static void execute(String tool, String... arguments) {
        assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments))
                .isZero();
    }

    private RunResult run(String runtime) throws IOException, InterruptedException {
        Path file = Files.writeString(directory.resolve("selector.yaml"), SCENARIO);
        RunSettings settings = new RunSettings(
                ScenarioFile.parse(file.toString(), SCENARIO),
                directory.resolve("store"),
                new LinkEngine.Auto(),
                RunSettings.DEFAULT_READY_TIMEOUT,
                Runtimes.named(runtime),
                ImageSettings.none());
        return new ScenarioRunner(settings, Console.silent(), new Interruption(), Clock.system(), new RunReporter())
                .execute(Instant.now());
    }
}
