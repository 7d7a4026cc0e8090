package io.sunder.harness.cli.warning;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.run.plan.VacuousParts;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioLibrary;
import io.sunder.histories.verdict.Warning;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the warnings on the whole library. */
class LibraryWarningsTest {
    private static List<Warning> warnings(Scenario scenario) {
        VacuousParts.refuse(scenario, scenario.target(), false);
        return ScenarioWarnings.of(scenario, scenario.target());
    }

    @Test
    void theLibraryGetsNone() {
        assertThat(ScenarioLibrary.names())
                .flatMap(name -> warnings(
                        ScenarioFile.parse(name, ScenarioLibrary.text(name).orElseThrow())))
                .isEmpty();
    }
}
