package io.sunder.harness.campaign.shrink;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the result of shrinking in simulation. */
class ShrunkSimulationTest {

    @Test
    void theCommandHasTheRuntimeButNoImage() {
        assertEquals(
                "sunder run s.yaml --runtime simulation",
                ShrinkReport.command(Path.of("s.yaml"), Map.of("runtime", "simulation", "kafka", "my/kafka:7")));
    }
}
