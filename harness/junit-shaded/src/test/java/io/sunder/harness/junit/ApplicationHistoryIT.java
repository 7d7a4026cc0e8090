package io.sunder.harness.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.histories.Histories;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Verdict;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Uses the checker of the extension applications, which the jar that users get must have as a service. */
@Tag("ci")
class ApplicationHistoryIT {
    @Test
    void theResultsOfAnApplicationAreChecked() {
        Verdict verdict = Histories.check(Path.of(
                "../testkit/src/test/resources/io/sunder/testkit/corpus/recorded/careless-application.jsonl.zst"));

        assertThat(verdict.application()).isPresent();
        assertThat(verdict.violations()).extracting(Findings::kind).contains(AnomalyKind.LOST_RESULT);
    }
}
