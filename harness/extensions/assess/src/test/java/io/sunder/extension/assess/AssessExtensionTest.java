package io.sunder.extension.assess;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.run.plan.RequestComparison;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.RuntimeChoice;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.histories.history.Requirements;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AssessExtensionTest {

    private static final String COMPOSE = """
            x-broker: &broker {environment: [KAFKA_PROCESS_ROLES=broker, KAFKA_DEFAULT_REPLICATION_FACTOR=3, %s]}
            services:
              controller: {environment: [KAFKA_PROCESS_ROLES=controller]}
              one: *broker
              two: *broker
              three: *broker
              setup: {command: 'kafka-topics --create --topic a %s'}
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            KAFKA_CONFLUENT_BALANCER_ENABLE=true      | --replication-factor 3                                | 2 | 0
            KAFKA_BROKER_SESSION_TIMEOUT_MS=7000      | --replication-factor 3 --config cleanup.policy=compact | 2 | 0
            KAFKA_MIN_INSYNC_REPLICAS=1               | --replication-factor 3 --config min.insync.replicas=2 | 2 | 0
            KAFKA_AUTO_CREATE_TOPICS_ENABLE=false     | --replication-factor 1                                | 1 | 0
            KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE=true | --replication-factor 3                                | 2 | 1
            """)
    void aNewScenarioHasFaultsAndChecksOnlyTheSettingsThatDecide(
            String variable, String topic, int faults, int withoutEffect, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("compose.yaml"), COMPOSE.formatted(variable, topic));

        String text = new AssessExtension().scenario("mine", List.of(file), Optional.empty());

        Scenario scenario = ScenarioFile.parse("mine", text);
        RunSettings settings = RuntimeChoice.NONE
                .on(Runtimes.forExactReplay())
                .settings(scenario, text, folder, RunSettings.DEFAULT_READY_TIMEOUT);
        assertThat(scenario.faults()).hasSize(faults);
        assertThat(scenario.requirements()).isEqualTo(Requirements.DEFAULT);
        assertThat(RequestComparison.beforeStart(settings)).as(text).hasSize(withoutEffect);
    }
}
