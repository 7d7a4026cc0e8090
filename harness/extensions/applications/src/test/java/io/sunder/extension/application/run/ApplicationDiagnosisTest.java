package io.sunder.extension.application.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.extension.application.workload.ApplicationSpec;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.link.trace.InstanceActivity.Snapshot;
import io.sunder.harness.run.Validation;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApplicationDiagnosisTest {
    private static final String YAML = """
            name: s
            workload: {name: application, command: x, instances: 2, reads: in, writes: out, guarantee: exactly-once%s}
            """;

    private static final Set<String> BOTH = Set.of("instance-1", "instance-2");
    private static final Map<String, Long> AT_START = Map.of("in-0", 0L, "in-1", 0L);

    private final Scenario scenario = ScenarioFile.parse("s.yaml", YAML.formatted(""));
    private final ApplicationDiagnosis diagnosis = new ApplicationDiagnosis(
            scenario, ApplicationSpec.of(scenario.workload()).orElseThrow(), () -> Set.of("in", "out", "other"));

    private static Snapshot fetching(Map<String, Long> offsets, String... named) {
        return new Snapshot(BOTH, BOTH, BOTH, Set.of(named), Set.of(), offsets, Map.of(), false);
    }

    private static Snapshot writing(String topic) {
        return new Snapshot(BOTH, BOTH, BOTH, Set.of(topic), Set.of(topic), AT_START, Map.of("g", Set.of("in")), false);
    }

    @Test
    void anInstanceThatIsNoConsumerMayBeAStandby() {
        Set<String> first = Set.of("instance-1");
        Snapshot withStandby = new Snapshot(first, first, first, Set.of(), Set.of(), AT_START, Map.of(), false);
        assertThat(diagnosis.notReading(withStandby)).isEmpty();
        assertThat(diagnosis.mayBeStarting(withStandby)).contains("instance-2 neither fetches nor is in a group");
        assertThat(diagnosis.mayBeStarting(fetching(AT_START))).isEmpty();
    }

    @Test
    void otherTopicsAreNamedEvenIfTheyDoNotExist() {
        assertThat(diagnosis
                        .notReading(fetching(Map.of("in-0", 0L, "other-0", 0L), "other", "typo"))
                        .orElseThrow())
                .contains("does not read in-1; it reads other; it looks for typo, which is not among the 'topics'");
    }

    @Test
    void aFetchPastTheStartShowsConsumption() {
        assertThat(diagnosis.notConsuming(fetching(AT_START))).isPresent();
        assertThat(diagnosis.notConsuming(fetching(Map.of("other-0", 5L)))).isPresent();
        assertThat(diagnosis.notConsuming(fetching(Map.of("in-1", 1L)))).isEmpty();
    }

    @Test
    void anotherOutputTopicIsNamed() {
        assertThat(diagnosis
                        .notWriting(diagnosis.application().outputs().get(0), writing("other"))
                        .orElseThrow())
                .contains("commits offsets, but has not written out; it writes other");
        assertThat(diagnosis.notWriting(diagnosis.application().outputs().get(0), writing("out")))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            ~~                         | trace-limit-mb: 0 | remove 'trace-limit-mb: 0'
            ~, directory: /no/such~    | ~~                | /no/such does not exist
            ~, input: {file: no.txt}~  | ~~                | no.txt: there is no such file
            """)
    void aRunThatCannotWorkIsRejectedBeforeItStarts(String setting, String key, String error) {
        String text = YAML.formatted(setting) + key;
        RunSettings settings = new RunSettings(
                ScenarioFile.parse("s.yaml", text),
                Path.of("store"),
                new LinkEngine.Auto(),
                RunSettings.DEFAULT_READY_TIMEOUT);

        assertThatThrownBy(() -> Validation.require(settings))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining(error);
    }
}
