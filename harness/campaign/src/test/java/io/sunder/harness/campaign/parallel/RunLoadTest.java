package io.sunder.harness.campaign.parallel;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.runtime.Machine;
import io.sunder.harness.scenario.ScenarioFile;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunLoadTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            workload: {name: log, rate: 200}                       | false | 2   | 16  | 2
            seed: 1                                                | false | 2   | 16  | 1
            workload: {name: log, rate: 200}                       | false | 8   | 64  | 8
            seed: 1                                                | false | 8   | 64  | 4
            seed: 1                                                | false | 128 | 512 | 16
            seed: 1                                                | false | 8   | 7   | 2
            seed: 1                                                | false | 1   | 1   | 1
            seed: 1                                                | true  | 2   | 16  | 1
            seed: 1                                                | true  | 16  | 64  | 3
            max-unavailable: 5s                                    | false | 4   | 64  | 1
            brokers: 7                                             | false | 8   | 64  | 4
            workload: {name: log, rate: 1000}                      | false | 8   | 64  | 2
            workload: {name: log, rate: 0}                         | false | 8   | 64  | 1
            workload: {name: log, rate: 100, record-size: 40000}   | false | 8   | 64  | 2
            topics: [{name: a, partitions: 200}]                   | false | 8   | 64  | 2
            workload: {name: log, client: ./my-client}             | false | 64  | 512 | 1
            jvm: {options: [-Dcom.sun.management.jmxremote.port=1]} | false | 64  | 512 | 1
            """)
    void theMachineAndTheScenarioDecideHowManyRunsFit(String text, boolean compared, int cores, long gib, int runs) {
        RunSettings settings = new RunSettings(
                ScenarioFile.parse("s", "name: s\n" + text),
                Path.of("store"),
                new LinkEngine.Auto(),
                RunSettings.DEFAULT_READY_TIMEOUT);

        assertThat((int) (1 / RunLoad.share(settings, compared, new Machine(cores, gib << 30))))
                .isEqualTo(runs);
    }
}
