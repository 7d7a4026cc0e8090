package io.sunder.harness.run.phase;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.cluster.NeverReadyException;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.fault.nemesis.InjectedFault;
import io.sunder.harness.fault.nemesis.StartFaults;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.run.Validation;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.ScheduleFile;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import io.sunder.workloads.time.Clock;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FailedStartTest {
    private static final String TEXT = "{name: s, faults: [{at: start, cut: 3>101, for: 5s}]}";

    @TempDir
    private Path store;

    private RunSettings settings(Duration readyTimeout) {
        return new RunSettings(ScenarioFile.parse("s", TEXT), store, new LinkEngine.Auto(), readyTimeout);
    }

    @Test
    void isUnknownForThatReasonAloneAndShowsTheLog() {
        RunDirectory directory = RunDirectory.create(store, "s", Instant.EPOCH);
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        Console console = new Console(new PrintStream(printed, true, StandardCharsets.UTF_8), false, false, 80);

        new FailedStartException(
                        new NeverReadyException("broker-3 doesn't answer", "Unable to register"),
                        new StartFaults(List.of(), fault -> Optional.empty()))
                .record(settings(Duration.ofSeconds(60)), directory, console, Clock.system());

        Verdict verdict = HistoryCheck.examine(directory.history()).verdict();
        assertEquals(Outcome.UNKNOWN, verdict.outcome());
        assertEquals(List.of("broker-3 doesn't answer"), verdict.unknownMessages());
        assertTrue(printed.toString(StandardCharsets.UTF_8).contains("Unable to register"));
    }

    @Test
    void isReplayedWithItsFaultsAtTheStart() {
        RunSettings settings = settings(Duration.ofSeconds(60));
        FaultSpec planned = settings.scenario().faults().get(0);
        InjectedFault injected = new InjectedFault(
                "f1",
                "cut",
                Optional.empty(),
                Optional.of(planned.fault()),
                List.of("3>101"),
                Duration.ZERO,
                Optional.of(Duration.ZERO),
                Optional.of("refused"),
                Optional.empty());

        String schedule =
                new ScheduleFile(settings, key -> List.of()).text(List.of(injected), Duration.ofSeconds(9), Map.of());

        assertEquals(List.of(planned), ScenarioFile.parse("s", schedule).faults());
    }

    @Test
    void aFaultThatLeavesNoTimeToGetReadyIsTheUsersMistake() {
        Validation.require(settings(Duration.ofSeconds(6)));
        assertThrows(ScenarioException.class, () -> Validation.require(settings(Duration.ofSeconds(5))));
    }
}
