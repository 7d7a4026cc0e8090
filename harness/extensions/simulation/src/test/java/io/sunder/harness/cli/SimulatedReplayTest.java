package io.sunder.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.campaign.runs.Proportion;
import io.sunder.harness.campaign.runs.Reproduction;
import io.sunder.harness.campaign.runs.Results;
import io.sunder.harness.campaign.runs.Results.Status;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.SavedRun;
import io.sunder.harness.campaign.runs.Symptom;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.report.ReportFile;
import io.sunder.harness.report.RunReporter;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.run.trust.TrustPolicy;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.harness.runner.replay.ReplayComparison;
import io.sunder.harness.runner.replay.SimulationRecord;
import io.sunder.harness.runner.replay.SimulationTotals;
import io.sunder.harness.scenario.Overrides;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.history.Compression;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Verdict;
import io.sunder.simulator.kernel.StepTrace;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replays and confirms a hand-made simulated run, without a simulator. */
class SimulatedReplayTest {
    private static final String SCENARIO = "name: s\nseed: 7\nfaults: [{id: f1, at: 1s, kill: 2, restart-after: 2s}]\n";
    private static final Symptom LOST = Symptom.of(AnomalyKind.LOST_WRITE);

    @TempDir
    private Path store;

    private Path original = Path.of("");

    @BeforeEach
    void makeOriginal() throws IOException {
        original = simulatedRun("aaaa", "history", "1", "first", "second");
    }

    /** Writes a run directory whose steps are writes with these contents. */
    private Path simulatedRun(String traceHash, String historyHash, String kafkaBuild, String... writes)
            throws IOException {
        RunDirectory run = RunDirectory.create(store, "s", Instant.EPOCH);
        Files.writeString(run.scenario(), SCENARIO);
        Files.writeString(run.schedule(), SCENARIO.replace("at: 1s", "at: 1004ms") + "run: {runtime: simulation}\n");
        try (OutputStream out = Compression.of(run.history())
                .compress(new BufferedOutputStream(Files.newOutputStream(run.history())))) {
            Files.copy(Path.of("../../../histories/examples/lost-write.jsonl"), out);
        }
        try (StepTrace trace = new StepTrace(Files.newOutputStream(run.path().resolve(SimulationRecord.STEPS)))) {
            for (String data : writes) {
                trace.sent(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 9092),
                        data.getBytes(StandardCharsets.UTF_8));
            }
        }
        new SimulationRecord(
                        7,
                        new SimulationTotals(traceHash, writes.length, 1_000, 1_500),
                        historyHash,
                        new TreeMap<>(Map.of("kafka", kafkaBuild, "jdk", "25")))
                .write(run.path());
        return run.path();
    }

    private SavedRun openModified() {
        Overrides overrides = Overrides.NONE.properties("--property", Map.of("num.io.threads", "3"));
        return SavedRun.open(original.toString(), store, TrustPolicy.strict(), overrides);
    }

    private SavedRun open() {
        return SavedRun.open(original.toString(), store);
    }

    private Reproduction replayAs(Path replay, Status status) throws InterruptedException {
        SavedRun saved = open();
        Reproduction reproduction = new Reproduction(
                saved.outcome(),
                saved.select(List.of()).stream().map(saved::symptom).toList(),
                false);
        reproduction.expectExactly(original);
        RunSummary result = Results.of("s", 7, status, status == Status.INVALID ? Map.of("lost-write", 1L) : Map.of())
                .movedTo(replay.toString());
        reproduction.replay(
                new ParallelRunner(new OngoingRuns(RunReporter::new), (attempt, created) -> result, System::nanoTime),
                saved.plan(saved.exactScenario().orElseThrow(), store));
        return reproduction;
    }

    private String report() throws IOException {
        return Files.readString(ReportFile.upToDate(RunDirectory.of(original).history()));
    }

    @Test
    void onlyTheUnchangedScenarioFileInSimulationIsExact() {
        assertThat(open().exactScenario()).contains(ScenarioFile.parse("s", SCENARIO));
        assertThat(open().on(Runtimes.named("process")).exactScenario()).isEmpty();
        assertThat(openModified().exactScenario()).isEmpty();
    }

    @Test
    void aForeignScenarioFileNeedsTrustAlthoughTheScheduleIsHarmless() throws IOException {
        Files.writeString(original.resolve("scenario.yaml"), SCENARIO + "target: kafka-home:/opt/other\n");

        assertThatThrownBy(this::open).hasMessageContaining("--trust");
    }

    @Test
    void anExactReplayExitsWithItsVerdict() throws IOException, InterruptedException {
        Reproduction exact = replayAs(simulatedRun("aaaa", "history", "2", "first", "second"), Status.INVALID);

        assertThat(ExitCode.of(ReplayCommand.decide(open(), List.of(exact), 1, false)))
                .isEqualTo(ExitCode.INVALID);
        assertThat(exact.json(original, 1).toString()).contains("\"exact\":true");
    }

    @Test
    void theScheduleOfARunThatLeftStepsUndoneCannotPass() throws IOException, InterruptedException {
        SavedRun whole = open();
        Verdict vacuous = HistoryCheck.check(Path.of("../../../histories/examples/vacuous-fault.jsonl"));
        SavedRun undone = new SavedRun(original, whole.schedule(), vacuous, whole.simulated(), false);
        List<Reproduction> valid =
                List.of(replayAs(simulatedRun("aaaa", "history", "1", "first", "second"), Status.VALID));

        assertThat(ExitCode.of(ReplayCommand.decide(whole, valid, 1, true))).isEqualTo(ExitCode.VALID);
        assertThat(ExitCode.of(ReplayCommand.decide(undone, valid, 1, false))).isEqualTo(ExitCode.VALID);
        assertThat(ExitCode.of(ReplayCommand.decide(undone, valid, 1, true))).isEqualTo(ExitCode.UNKNOWN);
    }

    @Test
    void theOutputEndsWithTheResultOfTheExitCode() throws IOException, InterruptedException {
        assertThat(output(replayAs(simulatedRun("aaaa", "history", "1", "first", "second"), Status.INVALID)))
                .containsSubsequence("INVALID  1 of 1 replay was exact", "not yet tried", "next ", " explain ");
        assertThat(output(replayAs(simulatedRun("bbbb", "other", "1", "first", "different"), Status.INVALID)))
                .containsSubsequence("UNKNOWN  0 of 1 replay", "replayed  DIVERGED");
    }

    @Test
    void aRunSaysAfterItsVerdictThatItsReplayHasDiverged() throws IOException {
        ReplayComparison.of(original, simulatedRun("bbbb", "other", "1", "first", "different"))
                .write(original);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Console console = new Console(new PrintStream(bytes, true, StandardCharsets.UTF_8), false, false, 80);

        RunOutput.printSequel(
                console.withVerbosity(Console.Verbosity.QUIET),
                RunDirectory.of(original),
                HistoryCheck.check(Path.of("../../../histories/examples/lost-write.jsonl")));

        assertThat(bytes.toString(StandardCharsets.UTF_8)).startsWith("replayed  DIVERGED");
    }

    private String output(Reproduction reproduction) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Console console = new Console(new PrintStream(bytes, true, StandardCharsets.UTF_8), false, false, 80);
        ReplayOutput.print(
                open(), reproduction, ReplayCommand.decide(open(), List.of(reproduction), 1, false), console);
        return bytes.toString(StandardCharsets.UTF_8);
    }

    @Test
    void aDivergedReplayNamesTheStepAndTheBuildAndIsNeitherValidNorInvalid() throws IOException, InterruptedException {
        for (Status status : List.of(Status.VALID, Status.INVALID)) {
            Reproduction diverged = replayAs(simulatedRun("bbbb", "other", "2", "first", "different"), status);

            assertThat(ExitCode.of(ReplayCommand.decide(open(), List.of(diverged), 1, false)))
                    .isEqualTo(ExitCode.UNKNOWN);
            assertThat(diverged.json(original, 1).toString())
                    .contains(
                            "original: step 2 ",
                            "sends 6 bytes",
                            "sends 9 bytes",
                            "the build of kafka was 1, and is now 2")
                    .doesNotContain("build of jdk");
        }
    }

    @Test
    void theSameStepsWithAnotherHistoryAreNotExact() throws IOException {
        assertThat(ReplayComparison.of(original, simulatedRun("aaaa", "other", "1", "first", "second"))
                        .exact())
                .isFalse();
    }

    @Test
    void aDamagedRecordIsNotExact() throws IOException {
        Files.writeString(original.resolve(SimulationRecord.FILE), "{");

        assertThat(ReplayComparison.of(original, original).exact()).isFalse();
        assertThat(report()).contains("simulation.json is damaged");
    }

    @Test
    void theReportSaysWhetherRealNodesHaveConfirmedTheFinding() throws IOException {
        open().recordConfirmation(LOST, new Proportion(1, 1));
        openModified().on(Runtimes.named("process")).recordConfirmation(LOST, new Proportion(1, 1));
        assertThat(report()).contains("seed 7, trace hash aaaa, network latency 1.5 ms", "not yet tried on real nodes");

        open().on(Runtimes.named("process")).recordConfirmation(LOST, new Proportion(0, 2));
        assertThat(report()).contains("not confirmed on processes: shown in 0 of 2");

        open().on(Runtimes.named("process")).recordConfirmation(LOST, new Proportion(1, 3));
        assertThat(report()).contains("confirmed on processes in 1 of 5").doesNotContain("not confirmed");
    }
}
