package io.sunder.harness.cli.warning;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.broker.Target;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScenarioWarningsTest {
    /** {@code P} and {@code Q} stand for two partitions. */
    private static String named(String text) {
        return text.replaceAll("\\bP\\b", "orders-0").replaceAll("\\bQ\\b", "orders-1");
    }

    private static List<String> warnings(String settings, String... faults) {
        String schedule =
                Stream.of(faults).map(fault -> "{at: 1s, " + fault + "}").collect(Collectors.joining(", "));
        return warnings(ScenarioFile.parse("s.yaml", named("name: x\n" + settings + "\nfaults: [" + schedule + "]")));
    }

    private static List<String> warnings(Scenario scenario) {
        return ScenarioWarnings.of(scenario, Target.parse(scenario.target()));
    }

    private static List<String> warningsOfSteps(String steps) {
        return warnings(ScenarioFile.parse(
                "s.yaml",
                named("nodes: {old: leader(P), other: not(old), slow: isr-follower(P)}\nfaults: [" + steps + "]")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {kill: leader(P), for: 5s}, {wait: {leader: old}}     | first use of this name
            {kill: leader(P), for: 5s}, {wait: {in-isr: old}}     | first use of this name
            {kill: old, for: 5s}, {wait: {in-isr: slow}}          | first use of this name
            {wait: 1s}, {isolate: old}                            | healed as soon as it is injected
            {at: 1s, pause: 2, for: 1s}, {kill: old}              | healed as soon as it is injected
            {wait: 1s}, {at: 5s, isolate: old}                    | healed as soon as it is injected
            """)
    void warnsOfAStepThatTestsNothing(String steps, String warning) {
        assertThat(warningsOfSteps(steps)).singleElement().asString().contains(warning);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{kill: old, for: 5s}, {wait: {leader: old}}",
                "{kill: other, for: 5s}, {wait: {leader: old}}",
                "{wait: {leader: old}}, {kill: leader(P), for: 5s}, {wait: {in-isr: old}}",
                "{when: {event: {is: election, leader: old}}, pause: 2, for: 1s}, {wait: {leader: old}}",
                "{kill: old}, {wait: {leader: slow}}",
                "{wait: 1s}, {isolate: old, for: 2s}",
                "{wait: 1s}, {kill: old, until: recovered}",
                "{wait: 1s}, {elect: {partition: P, leader: slow}}",
                "{wait: 1s}, {rolling-restart: brokers}",
                "{at: 9s, pause: 2, for: 1s}, {at: 1s, pause: 3, for: 1s}, {kill: old}",
                "{at: 1s, kill: old}"
            })
    void acceptsStepsThatTestSomething(String steps) {
        assertThat(warningsOfSteps(steps)).isEmpty();
    }

    @Test
    void remoteStorageNeedsATieredTopicToBeTested() {
        String enabled = "properties: {remote.log.storage.system.enable: true}";

        assertThat(warnings(enabled)).singleElement().asString().contains("no topic is tiered");
        assertThat(warnings(enabled + "\ntopics: [{name: t, config: {remote.storage.enable: true}}]"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            stall: {from: leader(P), to: follower(P)}           | stall: {from: follower(P), to: leader(P), direction: response}
            cut: leader(P)-to-followers(P)                      | cut: {from: followers(P), to: leader(P), direction: response}
            cut: {from: last-in-isr(P), to: not(leader(P))}     | cut: {from: not(leader(P)), to: leader(P), direction: response}
            cut: {from: leader(P), to: [2, 3]}                  | cut: {from: [2, 3], to: leader(P), direction: response}
            cut: {from: 1, to: isr-follower(P), direction: response} | cut: {from: isr-follower(P), to: leader(P), direction: request}
            cut: {from: followers(P), to: followers(P)}         | cut: {from: followers(P), to: leader(P)}
            cut: {from: client, to: follower(P)}                | cut: {from: client, to: leader(P)}
            cut: {from: controller, to: leader(P)}              | cut: {from: leader(P), to: controller, direction: response}
            hold: {from: leader(P), to: follower(P), api: Fetch, message: response, partition: P} | hold: {from: follower(P), to: leader(P), message: response, api: Fetch, nth: 1, count: 1, partition: P}
            """)
    void aMisdirectedFaultGetsAFormWithoutAWarning(String fault, String meant) {
        assertThat(warnings("", fault)).singleElement().asString().endsWith("'" + named(meant) + "'");
        assertThat(warnings("", meant)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cut: 1-to-2",
                "cut: {from: leader(P), to: leader(Q)}",
                "cut: {from: leader(P), to: coordinator(sunder)}",
                "cut: {from: leader(P), to: [follower(P), controller]}",
                "cut: {from: [leader(P), follower(P)], to: [leader(P), follower(P)]}",
                "cut: {from: client, to: not(leader(P))}",
                "cut: {links: fetch, node: follower(P)}",
                "hold: {from: leader(P), to: follower(P), api: WriteTxnMarkers, message: request}",
                "hold: {from: leader(P), to: follower(P), api: Fetch, message: request, partition: Q}"
            })
    void aPlausibleFaultGetsNone(String fault) {
        assertThat(warnings("", fault)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                                                            | follower(P)        | follower(P)        | 1
                                                            | follower(P)        | isr-follower(P)    | 1
                                                            | not(leader(P))     | not(leader(P))     | 1
            controllers: 3                                  | standby-controller | standby-controller | 1
            controllers: 2                                  | standby-controller | standby-controller | 0
            topics: [{name: orders, replication-factor: 2}] | follower(P)        | follower(P)        | 0
            topics: [{name: orders, partitions: 2}]         | follower(P)        | follower(Q)        | 0
                                                            | leader(P)          | leader(P)          | 0
                                                            | any                | any                | 0
                                                            | minority           | minority           | 1
            nodes: {slow: follower(P)}                      | slow               | slow               | 0
            """)
    void aRoleThatTwoFaultsDrawNeedsAName(String settings, String first, String second, int warnings) {
        assertThat(warnings(settings == null ? "" : settings, "pause: " + first, "kill: " + second))
                .hasSize(warnings)
                .allMatch(warning -> warning.contains("nodes:"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            name: txn, transactors: 1            | transactional-id: sunder-transactor-0        | 0
            name: txn, transactors: 1            | transactional-id: sunder-transactor-1        | 1
            name: txn                            | transactional-id: sunder-transactor-0-1      | 1
            name: txn, commits-per-id: 2         | transactional-id: sunder-transactor-0-1      | 0
            name: txn, epochs-left: 9            | transactional-id: sunder-transactor-0        | 1
            name: txn, epochs-left: 9            | transactional-id: sunder-transactor-0-orders | 0
            name: txn, offset-committers: 1      | transactional-id: sunder-committer-0         | 0
            name: log                            | transactional-id: sunder-transactor-0        | 1
            name: log                            | client-id: sunder-producer-1                 | 0
            name: log                            | client-id: sunder-producer-0                 | 1
            name: log                            | client-id: producer-1                        | 1
            name: group                          | client-id: sunder-consumer-5                 | 1
            name: group                          | client-id: sunder-member-5                   | 0
            name: log, producer: {client.id: me} | client-id: me                                | 0
            name: log, producer: {client.id: me} | client-id: sunder-producer-1                 | 1
            """)
    void anIdNeedsAClientThatHasIt(String workload, String id, int warnings) {
        String fault = "hold: {links: client, api: Produce, message: request, " + id + "}";

        assertThat(warnings("workload: {" + workload + "}", fault)).hasSize(warnings);
    }

    @Test
    void aCoordinatorNeedsAnIdOfTheWorkloadAndNodesHaveTheirOwnClientIds() {
        assertThat(warnings("workload: {name: txn}", "kill: txn-coordinator(pay)"))
                .hasSize(1);
        assertThat(warnings("workload: {name: txn}\nnodes: {other: not(txn-coordinator(pay))}", "kill: other"))
                .hasSize(1);
        assertThat(warnings("", "hold: {from: 3, to: 1, api: Fetch, message: request, client-id: broker-3-fetcher-0}"))
                .isEmpty();
    }

    @Test
    void theRestOfTheScenarioCanMakeAFaultPlausible() {
        String outgoing = "cut: {from: leader(P), to: followers(P)}";

        assertThat(warnings("target: redpanda", outgoing)).isEmpty();
        assertThat(warnings("racks: [a, b, c]", "cut: {from: client, to: follower(P)}"))
                .isEmpty();
        assertThat(warnings("", outgoing, "cut: {from: followers(P), to: leader(P)}"))
                .isEmpty();
        assertThat(warnings("", "cut: {from: followers(P), to: followers(P)}", "kill: leader(P)"))
                .isEmpty();
        assertThat(warnings("", outgoing, "kill: leader(P)")).hasSize(1);
    }
}
