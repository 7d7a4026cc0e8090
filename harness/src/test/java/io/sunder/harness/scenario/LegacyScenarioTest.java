package io.sunder.harness.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.sunder.harness.yaml.ScenarioException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LegacyScenarioTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            topics: [{name: t, %s: true}]                                         | given         | existing
            %s: [{id: f1, kind: kill}]                                            | never-struck  | not-injected
            faults: [{at: 1s, run: a, heal: b, witness: c, %s: [crash]}]          | does          | effects
            faults: [{at: 1s, run: {command: a, heal: b, witness: c, %s: []}}]    | does          | effects
            faults: [{at: 1s, run: a, heal: b, witness: c, effects: [%s]}]        | ends, stills  | crash, pause
            faults: [{at: 1s, run: a, heal: b, witness: c, effects: [%s]}]        | takes, damages | data-loss, corruption
            faults: [{at: 1s, run: a, heal: b, witness: c, effects: [%s]}]        | shuts-down, deafens | shutdown, controller-partition
            """)
    void anOldNameIsReadLikeTheCurrentOneAndIsNotWritten(String template, String old, String current) {
        Scenario scenario = parse(template.replace("%s", old));

        assertEquals(parse(template.replace("%s", current)), scenario);
        assertFalse(ScenarioWriter.text(scenario).contains(old));
    }

    @Test
    void aKeyUnderBothItsNamesIsRejected() {
        assertThrows(ScenarioException.class, () -> parse("topics: [{name: t, given: true, existing: false}]"));
    }

    private static Scenario parse(String entry) {
        return ScenarioFile.parse("old.yaml", "name: x\n" + entry);
    }
}
