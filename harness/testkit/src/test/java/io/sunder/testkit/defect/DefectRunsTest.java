package io.sunder.testkit.defect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.campaign.runs.DefectCatalogue.PlantedDefect;
import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.campaign.runs.Results;
import io.sunder.harness.campaign.runs.Results.Status;
import io.sunder.harness.campaign.runs.RunExecutor;
import io.sunder.harness.report.RunReporter;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.harness.scenario.Scenario;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DefectRunsTest {
    @TempDir
    private Path store;

    @Test
    void runsEachDefectTwiceAndKeepsOnlyWrongRuns() throws InterruptedException {
        // This broker loses writes only with KIP-101.
        RunExecutor executor = (attempt, created) -> {
            Scenario scenario = attempt.settings().scenario();
            boolean lost = "KIP-101".equals(scenario.cluster().properties().get("sunder.defect"));
            RunDirectory run = RunDirectory.create(attempt.settings().store(), scenario.name(), Instant.EPOCH);
            return Results.of("s", 1, lost ? Status.INVALID : Status.VALID, lost ? Map.of("lost-write", 1L) : Map.of())
                    .movedTo(run.path().toString());
        };
        List<PlantedDefect> defects = Stream.of("NO-SCENARIO", "KIP-101", "RP-3003")
                .map(id -> new PlantedDefect(id, "", "lost-write", Optional.empty(), "", ""))
                .toList();
        List<DefectResult> reported = new ArrayList<>();

        List<DefectResult> results = new DefectRuns(
                        new ParallelRunner(new OngoingRuns(RunReporter::new), executor, System::nanoTime), store)
                .run(defects, 2, reported::add);

        assertEquals(results, reported);
        assertEquals(
                List.of(false, true, false),
                results.stream().map(DefectResult::passed).toList());
        assertTrue(Files.exists(store.resolve("with/defect-rp-3003")));
        assertFalse(Files.exists(store.resolve("with/defect-kip-101")));
        assertFalse(Files.exists(store.resolve("without/defect-rp-3003")));
    }
}
