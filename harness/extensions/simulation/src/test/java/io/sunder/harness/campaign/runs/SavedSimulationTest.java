package io.sunder.harness.campaign.runs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.run.trust.TrustPolicy;
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioWriter;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how a saved run changes between real and simulated nodes. */
class SavedSimulationTest {
    private static final String SCHEDULE = ScenarioWriter.text(
                    ScenarioFile.parse("s", "name: s\nfaults: [{id: f1, at: 1s, kill: 2, restart-after: 2s}]"))
            + "run: {runtime: process}\n";

    @TempDir
    private Path store;

    private Path first = Path.of("");
    private Path second = Path.of("");

    @BeforeEach
    void makeTwoRuns() throws IOException {
        first = run("20261202T000001.000Z");
        second = run("20261202T000002.000Z");
        link("latest", Path.of("s/20261202T000001.000Z"));
        link("s/latest", Path.of("20261202T000001.000Z"));
    }

    private Path run(String name) throws IOException {
        Path folder = Files.createDirectories(store.resolve("s").resolve(name));
        Files.writeString(folder.resolve("schedule.yaml"), SCHEDULE);
        Path history = folder.resolve("history.jsonl.zst");
        try (OutputStream out = io.sunder.histories.history.Compression.of(history)
                .compress(new BufferedOutputStream(Files.newOutputStream(history)))) {
            Files.copy(Path.of("../../../histories/examples/lost-write.jsonl"), out);
        }
        return folder.toRealPath();
    }

    private void link(String name, Path target) throws IOException {
        Files.deleteIfExists(store.resolve(name));
        Files.createSymbolicLink(store.resolve(name), target);
    }

    @Test
    void realNodesRepeatASimulatedRunWithoutTheFaultsThatOnlyASimulationCanInject() throws IOException {
        String scenario = ScenarioWriter.text(ScenarioFile.parse("s", """
                name: s
                faults:
                  - {id: slow, at: 1s, slow-disk: 1, for: 1s}
                  - {id: crash, at: 1s, kill: 2, restart-after: 2s}
                """));
        Files.writeString(first.resolve("scenario.yaml"), scenario);
        Files.writeString(first.resolve("schedule.yaml"), scenario + "run: {runtime: simulation}\n");
        SavedRun simulated = SavedRun.open("latest", store);
        SavedRun real = simulated.on(Runtimes.named("process"));

        assertEquals(List.of(), simulated.omittedFaults());
        assertEquals(List.of("slow"), real.omittedFaults());
        for (boolean exact : List.of(true, false)) {
            assertEquals(
                    List.of("crash"),
                    real.scenario(exact).faults().stream().map(FaultSpec::id).toList());
        }
    }

    @Test
    void aRunOfANamedImageIsRepeatedOnlyInContainers() throws IOException {
        Files.writeString(first.resolve("schedule.yaml"), SCHEDULE.replace("process", "docker, kafka: 'fork:1'"));
        Files.writeString(second.resolve("schedule.yaml"), SCHEDULE.replace("process", "docker"));
        SavedRun fork = SavedRun.open(
                first.toString(), store, new TrustPolicy(TrustPolicy.strict().seal(), true, notice -> {}));
        ClusterRuntime simulation = Runtimes.forExactReplay();

        assertEquals(fork, fork.on(fork.runtime()));
        assertThrows(ScenarioException.class, () -> fork.on(simulation));
        assertEquals(
                simulation,
                SavedRun.open(second.toString(), store).on(simulation).runtime());
    }
}
