package io.sunder.harness.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.docker.ImageRequest;
import io.sunder.harness.docker.Images.EngineKind;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioLibrary;
import io.sunder.harness.yaml.ScenarioException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContainerPlanTest {
    private static ImageRequest request(String scenario, LinkEngine engine) {
        String text = ScenarioLibrary.text(scenario).orElse("name: " + scenario);
        return ContainerPlan.request(new RunSettings(
                ScenarioFile.parse(scenario, text), text, Path.of("store"), engine, RunSettings.DEFAULT_READY_TIMEOUT));
    }

    @ParameterizedTest
    @CsvSource({"acks-1-leader-lost, false", "quickstart, true"})
    void faultsOnBytesLeaveTheEngineOpen(String scenario, boolean liveCounters) {
        ImageRequest request = request(scenario, new LinkEngine.Auto());

        assertThat(request.engine()).isEmpty();
        assertThat(request.liveCounters()).isEqualTo(liveCounters);
    }

    @Test
    void faultsOnFramesSelectTheEmbeddedEngine() {
        assertThat(request("produce-response-lost", new LinkEngine.Auto()).engine())
                .isEqualTo(Optional.of(EngineKind.EMBEDDED));
    }

    @Test
    void aScenarioWithoutFaultsGetsTheEmbeddedEngineUnlessToxiproxyWasRequested() {
        assertThat(request("no-faults", new LinkEngine.Auto()).engine()).contains(EngineKind.EMBEDDED);
        assertThat(request("no-faults", new LinkEngine.Container()).engine()).contains(EngineKind.TOXIPROXY);
    }

    @Test
    void faultsOnFramesAreRefusedIfToxiproxyWasRequested() {
        assertThatThrownBy(() -> request("alter-partition-held", new LinkEngine.Container()))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining("cannot be run in containers: a fault acts on Kafka frames");
    }
}
