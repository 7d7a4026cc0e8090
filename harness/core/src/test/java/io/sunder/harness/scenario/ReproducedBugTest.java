package io.sunder.harness.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReproducedBugTest {
    private static final Verdict LOST_WRITE = HistoryCheck.check(Path.of("../../histories/examples/lost-write.jsonl"));

    private static String scenario(String keys) {
        return "name: s\nreproduces: {ticket: KAFKA-1, releases: [4.4.0], " + keys + "}\n";
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            anomalies: [lost-write], step: acknowledged            | ''
            anomalies: [lost-write], step: ., error: offset . is   | ''
            anomalies: [lost-write, duplicate], step: acknowledged | no duplicate
            anomalies: [], step: acknowledged                      | also lost-write
            anomalies: [lost-write], step: missed epoch            | no step 'missed epoch'
            anomalies: [lost-write], step: ., error: full index    | no error 'full index'
            """)
    void aRunMustHaveTheAnomaliesAndTheirCause(String keys, String differences, @TempDir Path directory)
            throws IOException {
        Path log = Files.writeString(directory.resolve("server.log"), "started\nERROR offset 7 is invalid\n");
        ReproducedBug bug =
                ReproducedBug.of(ScenarioDocument.parse("s", scenario(keys))).orElseThrow();

        assertThat(String.join("; ", bug.differences(LOST_WRITE, List.of(log)))).isEqualTo(differences);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            anomalies: [lost-write]           | the key 'step' is missing
            anomalies: [lost], step: x        | unknown guarantee or anomaly
            anomalies: [duplicate], step: "(" | is not a regular expression
            """)
    void anIncompleteDescriptionIsRejected(String keys, String message) {
        assertThatThrownBy(() -> ScenarioFile.parse("s", scenario(keys))).hasMessageContaining(message);
    }

    @Test
    void theDescriptionDoesNotMakeACampaignAcceptTheBug() {
        assertThat(ScenarioFile.parse("s", scenario("anomalies: [lost-write], step: x")))
                .isEqualTo(ScenarioFile.parse("s", "name: s"));
    }
}
