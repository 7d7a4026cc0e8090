package io.sunder.harness.campaign.shrink;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.campaign.runs.JobIdentity;
import io.sunder.harness.campaign.runs.Results;
import io.sunder.harness.campaign.runs.RunStore;
import io.sunder.harness.campaign.runs.Symptom;
import io.sunder.harness.campaign.runs.TimeBudget;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.runtime.ImageSettings;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.histories.verdict.AnomalyKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShrinkDirectoryTest {
    @TempDir
    private Path path;

    private ShrinkDirectory directory() {
        return new ShrinkDirectory(path);
    }

    @Test
    void refusesAnotherTaskUnlessItIsFresh() {
        directory().open(task("run a"), false);
        directory().open(task("run a"), false);
        String message = assertThrows(UsageException.class, () -> directory().open(task("run b"), false))
                .getMessage();
        assertTrue(message.contains("was run a"), message);
        directory().open(task("run b"), true);
        directory().open(task("run b"), false);
    }

    @Test
    void writesAScenarioThatCanBeRun() throws IOException {
        Scenario scenario = ScenarioFile.parse("s", "name: s\nfaults: [{at: 1s, kill: 1}]");
        directory().open(task("run a"), false);
        directory().writeScenario(ShrinkDirectory.text(scenario.inFull().compile(), "lost-write\nno settings"));

        String text = Files.readString(directory().scenario());

        assertTrue(text.startsWith("# lost-write\n# no settings\nname: s\n") && !text.contains("expect"), text);
        assertEquals(scenario, ScenarioFile.parse("file", text));
    }

    @Test
    void writesAHistoryThatShowsTheAnomaly() throws IOException {
        directory().open(task("run a"), false);
        Path run = Files.createDirectories(path.resolve("run"));
        Path history = run.resolve("history.jsonl.zst");
        try (var out = io.sunder.histories.history.Compression.of(history).compress(Files.newOutputStream(history))) {
            Files.copy(Path.of("../../histories/examples/lost-write.jsonl"), out);
        }

        Path small = directory().writeHistory(run, AnomalyKind.LOST_WRITE);

        assertEquals(directory().path().resolve("history.jsonl"), small);
        assertTrue(io.sunder.histories.check.HistoryCheck.check(small).count(AnomalyKind.LOST_WRITE) > 0);
    }

    @Test
    void keepsOnlyTheRunsOfTheTwoSmallestScenarios() throws InterruptedException {
        Path store = new RunStore(path).root();

        assertTrue(Files.isDirectory(shrinkWithRunsIn(store).run().orElseThrow()));
        assertEquals(2, store.resolve("s").toFile().list((parent, name) -> RunDirectory.isName(name)).length);
    }

    /** The runs may have been downloaded, and the result's run is both read and changed. */
    @Test
    void ignoresARunOutsideItsStore(@TempDir Path elsewhere) throws InterruptedException {
        assertEquals(Optional.empty(), shrinkWithRunsIn(elsewhere).run());
    }

    private ShrinkResult shrinkWithRunsIn(Path store) throws InterruptedException {
        Scenario scenario = ScenarioFile.parse("s", "name: s\nfaults: [{at: 1s, kill: 1}]");
        Rerun alwaysLoses = candidate -> Optional.of(Results.invalid("s", 1)
                .movedTo(RunDirectory.create(store, "s", Instant.now()).path().toString()));
        TimeBudget budget = new TimeBudget(TimeBudget.UNLIMITED);
        return new Shrinker(alwaysLoses, Symptom.of(AnomalyKind.LOST_WRITE), 3, path, budget, new ShrinkListener() {})
                .shrink(scenario, scenario, List.of());
    }

    @Test
    void theCommandHasOnlyNonDefaultOptions() {
        assertEquals(
                "sunder run s.yaml",
                ShrinkReport.command(
                        Path.of("s.yaml"),
                        Map.of("runtime", Runtimes.byDefault().name(), "toxiproxy", "auto", "ready-timeout", "60s")));
        String runtime = Runtimes.isDefault(Runtimes.named("docker")) ? "" : " --runtime docker";
        assertEquals(
                "sunder run s.yaml" + runtime + " --toxiproxy container --image kafka=my/kafka:7",
                ShrinkReport.command(
                        Path.of("s.yaml"),
                        Map.of("runtime", "docker", "toxiproxy", "container", "kafka", "my/kafka:7")));
    }

    private static JobIdentity task(String run) {
        return new JobIdentity(
                "kafka:4.4.0", "1", "process", "Auto", ImageSettings.none(), Map.of("run", run), Map.of());
    }
}
