package io.sunder.harness.campaign.runs;

import static io.sunder.harness.campaign.runs.SavedRuns.SCHEDULE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.run.trust.TrustPolicy;
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.harness.scenario.Overrides;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how a saved run changes between real and simulated nodes. */
class SavedSimulationTest {
    @TempDir
    private Path store;

    private Path first = Path.of("");
    private Path second = Path.of("");

    @BeforeEach
    void makeTwoRuns() throws IOException {
        first = SavedRuns.create(store, "20261202T000001.000Z");
        second = SavedRuns.create(store, "20261202T000002.000Z");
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
        SavedRun simulated = SavedRun.open(first.toString(), store);
        SavedRun real = simulated.on(Runtimes.named("process"));

        assertEquals(List.of(), simulated.omittedFaults());
        assertEquals(List.of("slow"), real.omittedFaults());
        assertEquals(List.of(false, true), List.of(simulated.omitsRequiredFault(), real.omitsRequiredFault()));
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
                first.toString(),
                store,
                new TrustPolicy(TrustPolicy.strict().seal(), true, notice -> {}),
                Overrides.NONE);
        ClusterRuntime simulation = Runtimes.forExactReplay();

        assertEquals(fork, fork.on(fork.runtime()));
        assertThrows(ScenarioException.class, () -> fork.on(simulation));
        assertEquals(
                simulation,
                SavedRun.open(second.toString(), store).on(simulation).runtime());
    }
}
