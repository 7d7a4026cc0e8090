package io.sunder.extension.assess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.cli.setup.InitCommand;
import io.sunder.harness.error.ScenarioException;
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
import picocli.CommandLine;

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

        String text = new AssessExtension()
                .scenario("mine", List.of(file), Optional.empty())
                .text();

        Scenario scenario = ScenarioFile.parse("mine", text);
        RunSettings settings = RuntimeChoice.NONE
                .on(Runtimes.forExactReplay())
                .settings(scenario, folder, RunSettings.DEFAULT_READY_TIMEOUT);
        assertThat(scenario.faults()).hasSize(faults);
        assertThat(scenario.requirements()).isEqualTo(Requirements.DEFAULT);
        assertThat(RequestComparison.beforeStart(settings)).as(text).hasSize(withoutEffect);
    }

    @ParameterizedTest
    @CsvSource({
        "KAFKA_MIN_IN_SYNC_REPLICAS=2, acks=all, set min.insync.replicas",
        "KAFKA_UNCLEAN_LEADER_ELECTION=true, acks=all, set unclean.leader.election.enable",
        "KAFKA_MIN_ISR=2, acks=all, set min.insync.replicas",
        "KAFKA_REPLICATION_FACTOR=3, acks=all, set default.replication.factor",
        "KAFKA_REPLICAS=3, ack=1, set acks"
    })
    void aScenarioThatLacksADecidingSettingIsRefusedUntilItIsEdited(
            String variable, String ofProducer, String advice, @TempDir Path folder) throws IOException {
        Path compose = Files.writeString(folder.resolve("compose.yaml"), COMPOSE.formatted(variable, ""));
        Path producer = Files.writeString(folder.resolve("producer.properties"), "linger.ms=5\n" + ofProducer);
        Path file = folder.resolve("mine.yaml");

        int code = new CommandLine(new InitCommand())
                .execute(file.toString(), "--from", compose.toString(), producer.toString());

        String text = Files.readString(file);
        assertThat(code).isEqualTo(ExitCode.UNKNOWN);
        assertThat(text).containsOnlyOnce("where Kafka reads it").contains(advice);
        assertThatThrownBy(() -> ScenarioFile.parse("mine", text))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining("resolve-before-running");
        String edited = text.replaceFirst("resolve-before-running:\n- .*\n", "");
        assertThat(ScenarioFile.parse("mine", edited).name()).isEqualTo("mine");
    }
}
