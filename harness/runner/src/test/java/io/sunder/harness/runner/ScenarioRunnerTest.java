package io.sunder.harness.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.decision.Criterion;
import io.sunder.harness.decision.Decision;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.plan.Interruption;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.UncheckedRun;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.history.Compression;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.workloads.time.Clock;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScenarioRunnerTest {
    @Test
    void theVerdictIsSavedAndDecidedBeforeTheReportIsRequested(@TempDir Path folder) throws IOException {
        RunDirectory run = RunDirectory.of(folder);
        try (OutputStream out = Compression.of(run.history())
                .compress(new BufferedOutputStream(Files.newOutputStream(run.history())))) {
            Files.copy(Path.of("../../histories/examples/lost-write.jsonl"), out);
        }
        Scenario scenario = ScenarioFile.parse("s", "name: s");
        RunSettings settings = new RunSettings(scenario, folder, new LinkEngine.Embedded(), Duration.ofMinutes(1));
        List<String> steps = new ArrayList<>();

        Interruption stop = new Interruption();
        stop.awaitingCheck(new UncheckedRun(run, () -> {}));
        stop.request();
        assertThat(run.verdict()).content().contains("provisional", "sunder check '" + run.history());

        RunResultListener listener = new RunResultListener() {
            @Override
            public void checked(CheckedHistory checked) {
                assertThat(run.verdict()).content().doesNotContain("provisional");
                steps.add("checked");
            }

            @Override
            public void decided(RunResult result, Decision decision) {
                steps.add(decision.result().name());
            }

            @Override
            public void concluded(CheckedHistory checked, RunResult result) {
                steps.add("concluded");
            }
        };

        new ScenarioRunner(settings, Console.silent(), stop, Clock.system(), listener)
                .conclude(run, HistoryCheck.examine(run.history()));

        assertThat(steps).containsExactly("checked", "FAILED", "concluded");
        stop.force();
        assertThat(run.verdict()).content().contains("lost-write").doesNotContain("provisional");
    }

    @Test
    void whatTheCallerRequiresDecides(@TempDir Path folder) {
        Scenario scenario = ScenarioFile.parse("s", "name: s");
        RunSettings settings = new RunSettings(scenario, folder, new LinkEngine.Embedded(), Duration.ofMinutes(1));
        List<String> results = new ArrayList<>();
        RunResultListener listener = new RunResultListener() {
            @Override
            public void checked(CheckedHistory checked) {}

            @Override
            public void decided(RunResult result, Decision decision) {
                results.add(decision.result().name());
            }

            @Override
            public void concluded(CheckedHistory checked, RunResult result) {}
        };

        new ScenarioRunner(settings, Console.silent(), new Interruption(), Clock.system(), listener)
                .requiring(_ -> List.of(new Criterion.Untested("a fault was omitted")))
                .conclude(
                        RunDirectory.of(folder),
                        HistoryCheck.examine(Path.of("../../histories/examples/healed-partition.jsonl")));

        assertThat(results).containsExactly("UNKNOWN");
    }

    @ParameterizedTest
    @CsvSource({
        "healed-partition, valid, true, true",
        "healed-partition, valid, false, false",
        "healed-partition, invalid, false, true",
        "legal-loss-acks-1, valid, false, true",
        "lost-write, valid, false, true"
    })
    void onlyACleanRunMayLackItsReport(
            String example, String expected, boolean ifClean, boolean reported, @TempDir Path folder) {
        Scenario scenario = ScenarioFile.parse("s", "name: s\nexpect: " + expected);
        RunSettings settings = new RunSettings(scenario, folder, new LinkEngine.Embedded(), Duration.ofMinutes(1));
        List<RunResult> reports = new ArrayList<>();
        RunResultListener listener = new RunResultListener() {
            @Override
            public void concluded(CheckedHistory checked, RunResult result) {
                reports.add(result);
            }
        };
        HistorySource history = HistorySource.of(Path.of("../../histories/examples", example + ".jsonl"));

        new ScenarioRunner(settings, Console.silent(), new Interruption(), Clock.system(), listener)
                .reportingIfClean(ifClean)
                .conclude(RunDirectory.of(folder), HistoryCheck.examine(history.requiring(Requirements.CONTRACT)));

        assertThat(reports).hasSize(reported ? 1 : 0);
    }

    @Test
    void aForcedStopClosesTheFilesBeforeItKillsTheCluster(@TempDir Path folder) {
        RunDirectory run = RunDirectory.of(folder);
        List<String> steps = new ArrayList<>();
        Interruption stop = new Interruption();
        stop.onForce(() -> steps.add("kill"));
        stop.awaitingCheck(new UncheckedRun(run, () -> steps.add("close")));

        stop.force();

        assertThat(steps).containsExactly("close", "kill");
        assertThat(run.verdict()).content().contains("provisional");
    }
}
