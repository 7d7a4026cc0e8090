package io.sunder.harness.run.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioLibrary;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares what the library, and the faults of the extensions, request with what they get. */
class LibraryRequestsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            config: {topic: orders, set: {cleanup.policy: compact}}                 | 1
            config: {topic: orders, set: {cleanup.policy: compact}}, optional: true | 0
            config: {topic: orders, set: {cleanup.policy: compact}}}, {at: 2s, clean: {topic: orders} | 0
            config: {topic: orders, set: {segment.ms: 100}}                         | 0
            """)
    void aFaultCanAskForACleanup(String fault, int topics) {
        var scenario = ScenarioFile.parse("s.yaml", "faults: [{at: 1s, for: 5s, " + fault + "}]");

        assertThat(RequestedCleanup.topics(new TopicContracts(scenario, RunHeader.EffectiveSettings.UNKNOWN)))
                .hasSize(topics);
    }

    @Test
    void everySettingOfTheLibraryIsInEffect() {
        assertThat(ScenarioLibrary.names()).allSatisfy(name -> {
            String text = ScenarioLibrary.text(name).orElseThrow();
            RunSettings settings =
                    ScheduleFile.replaySettings(Map.of(), ScenarioFile.parse(name, text), Path.of("store"));
            assertThat(RequestComparison.beforeStart(settings)).isEmpty();
        });
    }
}
