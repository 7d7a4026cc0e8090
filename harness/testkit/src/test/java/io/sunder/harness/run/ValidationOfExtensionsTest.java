package io.sunder.harness.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.harness.broker.Capability;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioCapabilities;
import io.sunder.harness.scenario.ScenarioFile;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what the faults and parts of extensions require of a cluster. */
public class ValidationOfExtensionsTest {
    /** Validates a scenario for the most suitable runtime. */
    public static void require(Scenario scenario) {
        Validation.require(
                scenario,
                ScenarioCapabilities.of(
                        scenario, EnumSet.of(Capability.SIMULATED_MACHINES, Capability.HOST_PROCESSES)));
    }

    private static Scenario scenario(String target, String rest) {
        return ScenarioFile.parse("s", "{name: s, target: " + target + ", " + rest + "}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            kfake         | faults: [{at: 1s, lose-unflushed: 1}]  | needs 'lose-unflushed' among the target's faults
            target-broker | faults: [{at: 1s, tear-files: 1}]      | needs the log files of Apache Kafka
            kafka         | faults: [{at: 1s, move-replicas: 1}]   | needs several log directories
            kafka         | faults: [{at: 1s, fail-log-dir: {nodes: 1, log-dir: a}}] | needs several log directories
            target-broker | workload: {name: txn, epochs-left: 1}  | 'epochs-left' needs two brokers of Apache Kafka
            kafka         | workload: {name: txn, epochs-left: 1}, properties: {transactional.id.expiration.ms: 900} | 'epochs-left' needs
            target-broker | workload: {name: application, command: x, reads: a, writes: b, guarantee: exactly-once} | the workload application needs consumer groups
            kafka         | require: [atomicity], workload: {name: application, command: x, reads: a, writes: b, guarantee: exactly-once} | of an application are not recorded
            """)
    void missingCapabilitiesAreNamedInTheError(String target, String rest, String message) {
        assertThatThrownBy(() -> require(scenario(target, rest))).hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            process    | faults: [{at: 1s, power-loss: 1}]               | (power-loss) needs a simulation
            process    | faults: [{at: 1s, remote-store-error: 1}]       | needs a tiered topic
            docker     | nemesis: {kinds: [threads]}                     | its nemesis 'threads' needs a simulation
            simulation | faults: [{at: 1s, run: a, heal: b, witness: c}] | use --runtime process or docker
            """)
    void aMissingRuntimeOrRemoteStoreIsNamedAndCannotBeAdapted(String runtime, String rest, String message) {
        Scenario scenario = scenario("kafka", rest);
        assertThatThrownBy(() -> Validation.require(
                        scenario,
                        ScenarioCapabilities.of(
                                scenario, Runtimes.named(runtime).capabilities())))
                .hasMessageContaining(message)
                .hasMessageNotContaining("--adapt");
        assertEquals(scenario, Adaptation.of(scenario, note -> {}));
    }

    @Test
    void partsAdaptTheirOwnSettings() {
        Scenario scenario = scenario("kfake", "workload: {name: txn, epochs-left: 1, metadata-rate: 5}");
        assertThatThrownBy(() -> require(scenario)).hasMessageContainingAll("metadata-rate", "epochs-left", "--adapt");
        List<String> notes = new ArrayList<>();
        require(Adaptation.of(scenario, notes::add));
        assertThat(notes).containsExactly("without its metadata-rate", "without its epochs-left");
    }
}
