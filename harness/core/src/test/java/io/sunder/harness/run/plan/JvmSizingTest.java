package io.sunder.harness.run.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.scenario.ScenarioFile;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JvmSizingTest {
    private static JvmSizing of(String keys) {
        return new JvmSizing(ScenarioFile.parse("s.yaml", "name: x\n" + keys));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            time-limit: 40s                              | ''
            topics: [{name: orders, partitions: 1000}]   | -Xmx512m
            workload: {max-record-size: 1000000}         | -Xmx512m
            time-limit: 1h                               | -Xmx512m -XX:TieredStopAtLevel=4
            jvm: {heap-mb: 256}                          | -Xmx256m
            jvm: {heap-mb: 900, options: [-XX:+UseG1GC]} | -Xmx900m -XX:-UseSerialGC -XX:+UseG1GC
            """)
    void theOptionsOfNodesFollowTheScenario(String keys, String options) {
        assertThat(String.join(" ", of(keys).nodeOptions())).isEqualTo(options);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {wait: {acked: 9}}              | false
            {wait: {acked: 9}, within: 10m} | true
            {wait: 1m}                      | true
            """)
    void manyStepsMakeARunLongOnlyIfTheySaySo(String step, boolean isLong) {
        JvmSizing sizing = of("faults: " + Collections.nCopies(30, step));

        assertThat(sizing.nodeOptions().contains("-XX:TieredStopAtLevel=4")).isEqualTo(isLong);
    }

    @Test
    void aWorkerHasTheAdditionalHeapOfEveryNodeAndOfTheClients() {
        assertThat(of("time-limit: 40s").workerOptions()).isEmpty();
        assertThat(of("jvm: {heap-mb: 356}").workerOptions()).containsExactly("-Xmx1524m");
    }
}
