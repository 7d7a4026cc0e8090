package io.sunder.testkit.planted;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.cli.SunderProcess;
import io.sunder.harness.cli.SunderProcess.Ended;
import io.sunder.histories.Histories;
import io.sunder.histories.verdict.Verdict;
import io.sunder.testkit.history.JsonHistory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Simulates two scenarios that resemble a hunt on the built-in broker, and plants each kind of violation at hundreds of
 * places in their histories. {@code -Dsunder.planted.runs=DIRECTORY} uses the saved runs in a directory instead.
 */
@Tag("planted")
class PlantedViolationsIT {
    private static final List<String> SCENARIOS = List.of("planted-acks-all.yaml", "planted-mixed-acks.yaml");
    private static final int PLACES_PER_PARTITION = Integer.getInteger("sunder.planted.places", 10);
    private static final int MIN_PLANTED = 20;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @Test
    void reportsEveryPlantThatTheEvidenceForbids() throws IOException, InterruptedException {
        List<PlantedRun> runs = new ArrayList<>();
        for (Path file : histories()) {
            PlantedRun run = new PlantedRun(file.toString(), JsonHistory.read(file), JsonHistory::check);
            Verdict control = run.control();
            assertThat(control.violations())
                    .withFailMessage(() -> file + " has violations without a plant:\n" + Histories.describe(control))
                    .isEmpty();
            runs.add(run);
        }

        SoftAssertions softly = new SoftAssertions();
        System.out.println(Tally.HEADING);
        for (PlantKind kind : PlantKind.ALL) {
            Tally tally = new Tally(
                    kind.description(),
                    runs.stream()
                            .flatMap(run -> run.plant(kind, PLACES_PER_PARTITION, new Random(1)).stream())
                            .toList());
            System.out.println(tally.row());
            softly.assertThat(tally.forbidden()).as(kind.description()).isGreaterThanOrEqualTo(MIN_PLANTED);
            softly.assertThat(tally.missed()).as(kind.description()).isEmpty();
        }
        softly.assertAll();
    }

    private List<Path> histories() throws IOException, InterruptedException {
        String saved = System.getProperty("sunder.planted.runs", "");
        if (saved.isEmpty()) {
            for (String scenario : SCENARIOS) {
                record(scenario);
            }
        }
        try (Stream<Path> files = Files.walk(saved.isEmpty() ? folder : Path.of(saved))) {
            return files.filter(file -> file.endsWith("history.jsonl.zst"))
                    .sorted()
                    .toList();
        }
    }

    private void record(String scenario) throws IOException, InterruptedException {
        try (InputStream in = getClass().getResourceAsStream(scenario)) {
            Files.copy(in, folder.resolve(scenario));
        }
        Ended ended = SunderProcess.run(
                folder, Duration.ofMinutes(5), "run", scenario, "--runtime=simulation", "--seed=1", "--store=runs");
        // An unknown verdict, as after a slow recovery, does not make the evidence less useful.
        assertThat(ended.exitCode())
                .as(ended.output())
                .isIn(Verdict.Outcome.VALID.exitCode(), Verdict.Outcome.UNKNOWN.exitCode());
    }
}
