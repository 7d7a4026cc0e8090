package io.sunder.harness.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.sunder.harness.yaml.ScenarioException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the author of a wrong scenario file reads. */
class ScenarioMistakesTest {
    private static List<String> mistakes(String text) {
        return assertThrows(ScenarioException.class, () -> ScenarioFile.parse("s.yaml", "name: x\n" + text)).getMessage().lines().map(String::strip).toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            faults: [{at: 1s, kil: 1}]                    | kill
            faults: [{at: 1s, kil: 1, restart-after: 2s}] | kill
            faults: [{at: 1s, kill: 1, restart-afer: 2s}] | restart-after
            workload: {name: txns}                        | txn
            nemesis: {kinds: [paus]}                      | pause
            """)
    void aTypoGetsAQuestionAndNoList(String text, String meant) {
        assertThat(mistakes(text)).singleElement().asString().endsWith("did you mean '" + meant + "'?");
    }
}
