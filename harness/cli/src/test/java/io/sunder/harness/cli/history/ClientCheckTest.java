package io.sunder.harness.cli.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.decision.Decision;
import io.sunder.harness.decision.Result;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.report.RunReporter;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.workloads.adapter.AdapterCheck.CheckStep;
import io.sunder.workloads.adapter.AdapterCheck.StepResult;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientCheckTest {
    @ParameterizedTest
    @CsvSource({
        "PASSED, PASSED, PASSED",
        "PASSED, NOT_IMPLEMENTED, PASSED",
        "PASSED, FAILED, FAILED",
        "NOT_IMPLEMENTED, NOT_IMPLEMENTED, UNKNOWN"
    })
    void passesOnlyIfAStepPassedAndNoneFailed(String first, String second, Result result) throws InterruptedException {
        List<CheckStep> steps = Stream.of(first, second)
                .map(status -> new CheckStep("log", status, List.of(), () -> {}))
                .toList();
        ClientCheck check = new ClientCheck(Path.of("logs"), new OngoingRuns(RunReporter::new), Console.silent());

        Decision decision =
                Decision.of(check.runSteps(steps, step -> new StepResult(StepResult.Status.valueOf(step.claim()), "")));

        assertThat(decision.result()).isEqualTo(result);
    }
}
