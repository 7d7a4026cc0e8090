package io.sunder.harness.campaign.shrink;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.harness.run.plan.Runtimes;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the result of shrinking in simulation. */
class ShrunkSimulationTest {

    @Test
    void theCommandHasOnlyNonDefaultOptions() {
        assertEquals(
                "sunder run s.yaml",
                ShrinkReport.command(
                        Path.of("s.yaml"),
                        Map.of("runtime", Runtimes.byDefault().name(), "toxiproxy", "auto", "ready-timeout", "60s")));
        assertEquals(
                "sunder run s.yaml --runtime simulation",
                ShrinkReport.command(Path.of("s.yaml"), Map.of("runtime", "simulation", "kafka", "my/kafka:7")));
        String runtime = Runtimes.isDefault(Runtimes.named("docker")) ? "" : " --runtime docker";
        assertEquals(
                "sunder run s.yaml" + runtime + " --toxiproxy container --image kafka=my/kafka:7",
                ShrinkReport.command(
                        Path.of("s.yaml"),
                        Map.of("runtime", "docker", "toxiproxy", "container", "kafka", "my/kafka:7")));
    }
}
