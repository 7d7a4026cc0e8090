package io.sunder.harness.run.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioLibrary;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Compares what the whole library requests with what it gets. */
class LibraryRequestsTest {

    @Test
    void theLibraryGetsNoWarning() {
        assertThat(ScenarioLibrary.names()).allSatisfy(name -> {
            String text = ScenarioLibrary.text(name).orElseThrow();
            RunSettings settings =
                    ScheduleFile.replaySettings(Map.of(), ScenarioFile.parse(name, text), text, Path.of("store"));
            assertThat(RequestComparison.beforeStart(settings)).isEmpty();
        });
    }
}
