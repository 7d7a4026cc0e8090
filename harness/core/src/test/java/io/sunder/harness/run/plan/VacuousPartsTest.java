package io.sunder.harness.run.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VacuousPartsTest {
    /** Returns the lines of the refusal after its heading. {@code P} stands for a partition. */
    private static List<String> refusal(String yaml, boolean ownClients) {
        Scenario scenario = ScenarioFile.parse("s.yaml", yaml.replaceAll("\\bP\\b", "orders-0"));
        try {
            VacuousParts.refuse(scenario, scenario.target(), ownClients);
            return List.of();
        } catch (ScenarioException e) {
            return e.getMessage().lines().skip(1).toList();
        }
    }

    private static List<String> problems(String settings, String fault) {
        return refusal(settings + "\nfaults: [{at: 1s, " + fault + "}]", false);
    }

    private static List<String> problemsOfSteps(String steps) {
        return refusal(
                "nodes: {old: leader(P), other: not(old), slow: isr-follower(P)}\nfaults: [" + steps + "]", false);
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
    void refusesAStepThatTestsNothing(String steps, String problem) {
        assertThat(problemsOfSteps(steps)).singleElement().asString().contains(problem);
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
        assertThat(problemsOfSteps(steps)).isEmpty();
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
    void anIdNeedsAClientThatHasIt(String workload, String id, int problems) {
        String fault = "hold: {links: client, api: Produce, message: request, " + id + "}";

        assertThat(problems("workload: {" + workload + "}", fault)).hasSize(problems);
    }

    @Test
    void aCoordinatorNeedsAnIdOfTheWorkloadAndNodesHaveTheirOwnClientIds() {
        assertThat(problems("workload: {name: txn}", "kill: txn-coordinator(pay)"))
                .hasSize(1);
        assertThat(problems("workload: {name: txn}\nnodes: {other: not(txn-coordinator(pay))}", "kill: other"))
                .hasSize(1);
        assertThat(problems("", "hold: {from: 3, to: 1, api: Fetch, message: request, client-id: broker-3-fetcher-0}"))
                .isEmpty();
    }

    @Test
    void theUsersClientsHaveIdsOfTheirOwn() {
        assertThat(refusal("workload: {name: txn}\nfaults: [{at: 1s, kill: txn-coordinator(pay)}]", true))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            workload: {producer: {spring.kafka.producer.acks: 1}} | spring.*
            workload: {consumer: {schema.registry.url: x}}        | schema.registry.url
            topics: [{name: t, config: {confluent.tier: x}}]      | confluent.*
            """)
    void anUnknownSettingMustBeDeclared(String yaml, String declaration) {
        assertThat(refusal(yaml, true)).hasSize(1);
        assertThat(refusal(yaml + "\nunchecked-settings: [" + declaration + "]", true))
                .isEmpty();
    }
}
