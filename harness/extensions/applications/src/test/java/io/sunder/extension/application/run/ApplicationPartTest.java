package io.sunder.extension.application.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.run.plan.Mismatch;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioCapabilities;
import io.sunder.harness.scenario.ScenarioFile;
import java.util.List;
import org.junit.jupiter.api.Test;

class ApplicationPartTest {
    private static List<Mismatch> validate(String launch, String port) {
        Scenario scenario = ScenarioFile.parse(
                "s.yaml",
                "{name: s, workload: {name: application, " + launch
                        + ", writes: b, guarantee: exactly-once, input: {value: '{id}', send: {url: 'http://localhost:"
                        + port + "/a'}}}}");
        return new ApplicationPart().validate(scenario, ScenarioCapabilities.of(scenario));
    }

    @Test
    void inputCannotBeSentToAFixedPortOfAnImage() {
        assertThatThrownBy(() -> validate("image: shop", "8080")).hasMessageContaining("only at ${SUNDER_PORT}");
        assertThat(validate("image: shop", "${SUNDER_PORT}")).isEmpty();
        assertThat(validate("command: shop", "8080")).isEmpty();
    }
}
