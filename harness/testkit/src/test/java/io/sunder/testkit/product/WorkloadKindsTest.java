package io.sunder.testkit.product;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioDocument;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.harness.scenario.WorkloadParser;
import io.sunder.workloads.workload.ApplicationWorkload;
import io.sunder.workloads.workload.ClientGroups;
import io.sunder.workloads.workload.Setting;
import io.sunder.workloads.workload.Workload;
import io.sunder.workloads.workload.WorkloadSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the workloads of the core and of all extensions. */
class WorkloadKindsTest {
    static Stream<Arguments> settings() {
        return WorkloadParser.ALL.stream()
                .filter(workload -> !(workload instanceof ApplicationWorkload)) // see ApplicationParserTest
                .flatMap(workload -> workload.settings().stream().map(setting -> Arguments.of(workload, setting)));
    }

    /** Covers every registered workload, including new ones. */
    @ParameterizedTest(name = "{0}: {1}")
    @MethodSource("settings")
    void everySettingIsReadBackAsItWasWritten(Workload workload, Setting<?> setting) {
        WorkloadSettings standard = WorkloadSettings.of(workload);
        Scenario scenario = ScenarioDocument.parse("s.yaml", "name: x\nexpect: invalid")
                .withWorkload(withAnother(standard, setting))
                .compile();
        assertEquals(withAnother(standard, setting), scenario.workload());
        assertNotEquals(standard, scenario.workload());
        assertEquals(scenario, ScenarioFile.parse("written", ScenarioWriter.text(scenario)));
    }

    private static <T> WorkloadSettings withAnother(WorkloadSettings settings, Setting<T> setting) {
        return settings.with(setting, setting.read(new Setting.Source() {
            @Override
            public String text() {
                return "python3 'my adapter.py'";
            }

            @Override
            public int number(int least, int most) {
                return most;
            }

            @Override
            public Duration duration() {
                return Duration.ofMillis(1500);
            }

            @Override
            public String keyword(String kind, List<String> known) {
                return known.get(0);
            }

            @Override
            public List<String> keywords(String kind, List<String> known) {
                return known;
            }

            @Override
            public Map<String, String> producerProperties() {
                return Map.of("linger.ms", "7");
            }

            @Override
            public Map<String, String> consumerProperties() {
                return Map.of("fetch.min.bytes", "7", "group.id", "mine");
            }

            @Override
            public ClientGroups clientGroups() {
                return new ClientGroups(new TreeMap<>(Map.of("east", Map.of("producers", 1))));
            }
        }));
    }

    @Test
    void theErrorForAnUnknownWorkloadListsThoseOfExtensions() {
        assertThatThrownBy(() -> ScenarioFile.parse("s.yaml", "name: x\nworkload: {name: queue}"))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining("log, txn, group, share, follower-read or application was expected");
    }
}
