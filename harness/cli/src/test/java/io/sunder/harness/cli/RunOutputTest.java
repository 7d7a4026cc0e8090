package io.sunder.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.runner.RunResult;
import io.sunder.harness.scenario.ExpectedVerdict;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.verdict.AnomalyKind;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunOutputTest {
    @TempDir
    private Path folder;

    private String ofLostWrite(String verdict, AnomalyKind... anomalies) {
        RunResult run = RunResult.of(
                RunDirectory.of(folder), HistoryCheck.examine(Path.of("../../histories/examples/lost-write.jsonl")));
        return RunOutput.describeExpectation(
                RunSummary.of(new RunKey("s", 1), new ExpectedVerdict(verdict, Set.of(anomalies)), run));
    }

    @Test
    void anExpectationIsMetOnlyByItsAnomalies() {
        assertThat(ofLostWrite("invalid")).contains("is meant to have this verdict");
        assertThat(ofLostWrite("invalid", AnomalyKind.LOST_WRITE)).contains("is meant to have this verdict");
        assertThat(ofLostWrite("invalid", AnomalyKind.DUPLICATE))
                .isEqualTo("only duplicate, but the violations are lost-write 1");
        assertThat(ofLostWrite("unknown")).isEqualTo("unknown, but the verdict is invalid");
    }
}
