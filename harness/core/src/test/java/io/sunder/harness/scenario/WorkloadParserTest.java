package io.sunder.harness.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.error.ScenarioException;
import io.sunder.workloads.workload.Workload;
import io.sunder.workloads.workload.WorkloadSettings;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkloadParserTest {
    @Test
    void aScenarioWithoutAWorkloadHasTheLogWithItsDefaults() {
        Scenario least = ScenarioFile.parse("s.yaml", "name: x");
        assertEquals("log", least.workload().kind().name());
        assertEquals(4, least.workload().get(Workload.PRODUCERS));
        assertEquals(least.workload(), workload("{producers: 4}"));
        assertEquals(3, workload("{producers: 3}").get(Workload.PRODUCERS));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {name: log, transactors: 2}                          | unknown key 'transactors'
            {name: group, sends: 2}                              | unknown key 'sends'
            {name: txn, sends: 0}                                | 0 is out of range
            {name: queue}                                        | log, txn, group, share or follower-read was expected
            {record-keys: -1}                                    | -1 is out of range
            {misbehave: commit-ahead}                            | unknown key 'misbehave'
            {name: group, misbehave: process-twice}              | commit-ahead or forget-commit was expected
            {name: txn, misbehave: forget-commit}                | process-twice or skip-processing was expected
            {name: txn, misbehave: process-twice}                | 'expect: invalid' was expected
            {producer-acks: []}                                  | at least one item was expected
            {producer-acks: [2]}                                 | '2' is not a valid acks; 0, 1 or all was expected
            {producer: {ackss: all}}                             | not a setting of Kafka's producer; did you mean 'acks'?
            {producer: {acks: 7}}                                | Invalid value 7 for configuration acks
            {consumer: {isolation.level: read_comitted}}         | Invalid value read_comitted for configuration isolation.level
            {producer: {transactional.id: t}}                    | cannot be set in a scenario
            {producer-acks: [1], producer: {acks: all}}          | conflicts with 'acks' in 'producer'
            {name: txn, consumer: {enable.auto.commit: true}}    | 'enable.auto.commit' needs the workload group
            {name: group, commit-metadata: 9, consumer: {enable.auto.commit: true}}          | need explicit commits
            {name: group, group-protocols: [classic], consumer: {group.protocol: consumer}}  | conflicts with 'group.protocol'
            """)
    void rejectsInvalidSettings(String workload, String problem) {
        ScenarioException refused = assertThrows(ScenarioException.class, () -> workload(workload));
        assertTrue(refused.getMessage().contains(problem), refused.getMessage());
    }

    @Test
    void racksAreAssignedRoundRobinWithARackAwareSelector() {
        Scenario scenario = ScenarioFile.parse(
                "s.yaml", "name: x\nbrokers: 3\nracks: [a, b]\nproperties: {broker.rack@3: z, num.io.threads: 3}");
        assertEquals(
                Map.of(
                        "broker.rack@1",
                        "a",
                        "broker.rack@2",
                        "b",
                        "broker.rack@3",
                        "z",
                        "replica.selector.class",
                        "org.apache.kafka.common.replica.RackAwareReplicaSelector",
                        "num.io.threads",
                        "3"),
                scenario.cluster().properties());
        assertEquals(List.of("a", "b", "z"), Racks.of(scenario));
        assertEquals(List.of("", "", ""), Racks.of(ScenarioFile.parse("s.yaml", "name: x")));
    }

    private static WorkloadSettings workload(String text) {
        return ScenarioFile.parse("s.yaml", "name: x\nworkload: " + text).workload();
    }
}
