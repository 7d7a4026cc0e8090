package io.sunder.harness.campaign.runs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.trust.TrustPolicy;
import io.sunder.harness.runner.RunResult;
import io.sunder.harness.scenario.ExpectedVerdict;
import io.sunder.harness.scenario.Overrides;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalySelector;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SavedRunTest {
    @TempDir
    private Path store;

    private Path first = Path.of("");
    private Path second = Path.of("");

    @BeforeEach
    void makeTwoRuns() throws IOException {
        first = SavedRuns.create(store, "20261202T000001.000Z");
        second = SavedRuns.create(store, "20261202T000002.000Z");
        link("latest", Path.of("s/20261202T000001.000Z"));
        link("s/latest", Path.of("20261202T000001.000Z"));
    }

    private void link(String name, Path target) throws IOException {
        Files.deleteIfExists(store.resolve(name));
        Files.createSymbolicLink(store.resolve(name), target);
    }

    @Test
    void latestIsResolvedWhenTheRunIsOpened() throws IOException {
        SavedRun run = SavedRun.open("latest", store);
        link("latest", Path.of("s/20261202T000002.000Z"));

        assertEquals(first, run.directory());
        assertEquals(second, SavedRun.open("latest", store).directory());
    }

    @Test
    void aRunIsNamedByItsDirectoryOrItsScenario() {
        assertEquals(first, SavedRun.open("s", store).directory());
        assertEquals(second, SavedRun.open("s/20261202T000002.000Z", store).directory());
        assertEquals(
                second, SavedRun.open(second.toString(), Path.of("elsewhere")).directory());
    }

    @Test
    void itsAnomaliesAreThoseOfItsHistory() {
        SavedRun run = SavedRun.open("latest", store);

        assertEquals(Outcome.INVALID, run.outcome());
        assertEquals(List.of(AnomalyKind.LOST_WRITE), run.anomalies());
    }

    @Test
    void aLossIsReproducedByAnyViolationOfDurabilityButNotByAnAllowedOne() {
        SavedRun run = SavedRun.open("latest", store);
        AnomalySelector durability = AnomalySelector.named("durability").orElseThrow();
        RunResult vanished = new RunResult(
                RunDirectory.of(first),
                HistoryCheck.check(Path.of("../../histories/examples/vanished-read.jsonl")),
                List.of(),
                List.of(),
                Optional.empty());

        assertEquals(List.of(durability), run.select(List.of()));
        assertTrue(
                run.symptom(durability).isShownBy(RunSummary.of(new RunKey("s", 1), ExpectedVerdict.VALID, vanished)));
        assertFalse(run.symptom(durability).isShownBy(Results.allowedLoss("s", 1)));
    }

    @Test
    void aLossThatOnlyTheRequirementsForbidDoesNotReproduceABrokenPromise() {
        RunResult result = RunResult.of(RunDirectory.of(first), HistoryCheck.examine(Results.ALLOWED_LOSS));
        RunSummary allowed = RunSummary.of(new RunKey("s", 1), ExpectedVerdict.VALID, result);

        assertTrue(Symptom.of(AnomalyKind.LOST_WRITE).isShownBy(allowed));
        assertFalse(
                SavedRun.open("latest", store).symptom(AnomalyKind.LOST_WRITE).isShownBy(allowed));
    }

    @Test
    void aMissingOrIncompleteRunIsRefusedWithAReason() throws IOException {
        Path broken = Files.createDirectories(store.resolve("s/broken"));
        Files.writeString(broken.resolve("scenario.yaml"), "name: s");

        assertTrue(message("s/broken").contains("was aborted"), message("s/broken"));
        assertTrue(message("nothing").contains("no such run"), message("nothing"));
    }

    private Optional<Scenario> written(String text, Overrides overrides) throws IOException {
        Files.writeString(first.resolve("scenario.yaml"), text);
        return SavedRun.open("latest", store).written(TrustPolicy.strict(), overrides);
    }

    @Test
    void aWrittenFileIsShrunkWithItsCommentsButWithoutItsCommandLine() throws IOException {
        String file = "name: s # mine\nfaults: [{at: 1s, kill: 2}]\n";

        Scenario scenario = written("# as run by: sunder run /home/me/s.yaml\n" + file, Overrides.NONE)
                .orElseThrow();

        assertEquals(file, ScenarioWriter.file(scenario));
    }

    @Test
    void thePartsOfAFileWithASecretAreNotListed() throws IOException {
        Overrides secret = Overrides.NONE.properties("--property", Map.of("ssl.key.password", "hunter2"));

        assertEquals(Optional.empty(), written("name: s\nproperties: {ssl.key.password: \"[hidden]\"}\n", secret));
    }

    @Test
    void aGeneratedScenarioHasNoWrittenFile() throws IOException {
        String inFull = ScenarioWriter.text(SavedRun.open("latest", store).scenario(true));

        assertEquals(Optional.empty(), written("# a hunt\n" + inFull, Overrides.NONE));
        assertEquals(Optional.empty(), written("name: s\nnemesis: {kinds: kill}", Overrides.NONE));
    }

    private String message(String run) {
        return String.valueOf(assertThrows(ScenarioException.class, () -> SavedRun.open(run, store))
                .getMessage());
    }
}
