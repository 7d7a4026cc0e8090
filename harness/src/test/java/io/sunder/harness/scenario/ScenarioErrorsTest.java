package io.sunder.harness.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.sunder.harness.yaml.ScenarioException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the error messages for invalid scenario files. */
class ScenarioErrorsTest {
    private static List<String> mistakes(String text) {
        return assertThrows(ScenarioException.class, () -> ScenarioFile.parse("s.yaml", "name: x\n" + text))
                .getMessage()
                .lines()
                .map(String::strip)
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            faults: [{at: 1s, kil: 1}]                    | kill
            faults: [{at: 1s, kil: 1, restart-after: 2s}] | kill
            faults: [{at: 1s, kill: 1, restart-afer: 2s}] | restart-after
            workload: {name: txns}                        | txn
            nemesis: {kinds: [paus]}                      | pause
            """)
    void aTypoGetsASuggestionInsteadOfAList(String text, String meant) {
        assertThat(mistakes(text)).singleElement().asString().endsWith("did you mean '" + meant + "'?");
    }

    @Test
    void allErrorsAreReportedTogetherInFileOrder() {
        List<String> messages = mistakes("""
                faults:
                  - {at: 1s, kil: 1}
                  - {at: 2s, kill: 1}
                  - {at: soon, kill: 1}
                workload: {name: txns}
                sed: 3
                """);

        assertThat(messages).map(line -> line.split(":", -1)[1]).containsExactly("3", "5", "6", "7");
    }

    @Test
    void aFollowUpErrorIsNotReported() {
        assertThat(mistakes("brokrs: 5\nfaults: [{at: 1s, kill: 5}]")).hasSize(1);
        assertThat(mistakes("brokers: five\nfaults: [{at: 1s, kill: 5}]")).hasSize(1);
        assertThat(mistakes("faults: [{id: a, at: 1s, kil: 1}, {after: a, kill: 2}]"))
                .hasSize(1);
    }
}
