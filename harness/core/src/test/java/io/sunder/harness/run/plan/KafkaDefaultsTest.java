package io.sunder.harness.run.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.histories.history.Provenance.ChangedSetting;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code defaults: kafka}. */
class KafkaDefaultsTest {
    private static Scenario scenario(String yaml) {
        return RunProvenanceTest.settings(yaml).scenario();
    }

    @ParameterizedTest
    @ValueSource(strings = {"log", "group", "txn", "share"})
    void onlyWhatEveryRunNeedsDiffersFromKafkasDefaults(String workload) {
        String yaml = "workload: {name: " + workload + "}\n";

        assertThat(RunProvenanceTest.provenance(yaml).settings())
                .filteredOn(setting -> setting.name().endsWith(".ms"))
                .hasSizeGreaterThan(20);
        assertThat(RunProvenanceTest.provenance(yaml + "defaults: kafka").settings())
                .filteredOn(setting -> !setting.inScenario())
                .map(ChangedSetting::name)
                .isSubsetOf(
                        "auto.create.topics.enable",
                        "log.cleaner.dedupe.buffer.size",
                        "allow.auto.create.topics",
                        "auto.offset.reset",
                        "enable.auto.commit",
                        "isolation.level",
                        "enable.idempotence",
                        "share.acknowledgement.mode");
    }

    @Test
    void theScenariosOwnTimeoutsTakePrecedence() {
        String yaml = """
                defaults: kafka
                properties: {replica.lag.time.max.ms: 7000}
                workload: {producer: {max.block.ms: 1}}
                """;

        assertThat(RunProvenanceTest.provenance(yaml).settings())
                .filteredOn(setting -> setting.name().endsWith(".ms"))
                .extracting(ChangedSetting::describe)
                .containsExactly(
                        "broker replica.lag.time.max.ms=7000 (Kafka: 30000)", "producer max.block.ms=1 (Kafka: 60000)");
    }

    @Test
    void theConsumerProtocolGetsNoSessionTimeoutBecauseItRejectsOne() {
        Scenario scenario = scenario("defaults: kafka\nworkload: {name: group, consumer: {group.protocol: consumer}}");

        assertThat(RunWorkload.settings(scenario, Map.of()).consumerProperties())
                .containsEntry("request.timeout.ms", "30000")
                .doesNotContainKeys("session.timeout.ms", "heartbeat.interval.ms");
    }

    @Test
    void theHarnessWaitsLongerThanKafkasTimeouts() {
        Scenario scenario = scenario("defaults: kafka");

        assertThat(RunWorkload.drainTimeout(scenario)).isGreaterThan(Duration.ofMinutes(2));
        assertThat(RunWorkload.stallLimit(scenario)).isGreaterThan(Duration.ofMinutes(2 + 5));
        assertThat(scenario.limits().recovery()).isGreaterThan(Duration.ofMinutes(5));
        assertThat(scenario("defaults: kafka\nrecovery-limit: 9s").limits().recovery())
                .hasSeconds(9);
    }

    @Test
    void targetsWithoutKafkasPropertiesGetNone() {
        for (String target : new String[] {"redpanda", "bootstrap:host:9092"}) {
            RunSettings settings = RunProvenanceTest.settings("defaults: kafka\ntarget: " + target);

            assertThat(settings.cluster().properties()).isEmpty();
        }
    }

    @Test
    void theKeyIsSavedAndValidated() {
        Scenario scenario = scenario("defaults: kafka");

        assertThat(ScenarioFile.parse("saved.yaml", ScenarioWriter.text(scenario)))
                .isEqualTo(scenario);
        assertThatThrownBy(() -> scenario("defaults: kafak")).hasMessageContaining("kafka");
    }
}
