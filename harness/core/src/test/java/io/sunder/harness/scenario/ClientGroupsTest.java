package io.sunder.harness.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.error.ScenarioException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClientGroupsTest {
    private static final String GROUPS = "client-groups: {east: {producers: 1}, site-2: {producers: 2, consumers: 1}}";

    private static Scenario scenario(String workload, String fault) {
        return ScenarioFile.parse("s", "{workload: {" + workload + "}, faults: [{at: 1s, for: 1s, " + fault + "}]}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cut: client-group(east)-to-1",
                "delay: {from: [client-group(east), client-group(site-2)], to: any, latency: 5ms}",
                "halves: [1, controller, client-group(east)]",
                "halves: {side: [1, client-group(east)], links: client, direction: in}",
                "isolate: client-group(east)"
            })
    void aFaultKeepsItsGroupsWhenItIsWritten(String fault) {
        Scenario scenario = scenario(GROUPS, fault);

        assertThat(scenario.faults().getFirst().fault().yaml().toString()).contains("client-group(east)");
        assertThat(scenario.inFull().compile()).isEqualTo(scenario);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cut: client-group(west)-to-1                            | are [east, site-2]
            halves: [1, client-group(west)]                         | are [east, site-2]
            cut: {from: [client-group(east), 2], to: 1}             | is not a client group
            cut: {from: 1, to: client-group(east)}                  | can be the 'from' of a link fault
            kill: client-group(east)                                | can be the 'from' of a link fault
            halves: {side: [1, client-group(east)], links: fetch}   | excludes the links of the client groups
            """)
    void aGroupIsRefusedWhereItMeansNothing(String fault, String message) {
        assertThatThrownBy(() -> scenario(GROUPS, fault))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            client-groups: {a: {}}                                       | the group has no client
            client-groups: {a: {producers: 3}, b: {producers: 2}}        | have 5 producers, but the workload has 4
            client-groups: {a: {transactors: 1}}                         | have 1 transactors, but the workload has 0
            client-groups: {East: {producers: 1}}                        | is not a valid name
            client-groups: {a: {producers: 1}}, producer: {client.id: x} | conflicts with 'client.id'
            client-groups: {a: {consumers: 1}}, consumer: {bootstrap.servers: b} | would bypass
            """)
    void aGroupNeedsItsClients(String workload, String message) {
        assertThatThrownBy(() -> scenario(workload, "kill: 1"))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining(message);
    }
}
