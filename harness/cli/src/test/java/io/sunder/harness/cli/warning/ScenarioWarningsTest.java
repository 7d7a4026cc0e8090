package io.sunder.harness.cli.warning;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.histories.verdict.Warning;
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
        return ScenarioWarnings.of(scenario, scenario.target()).stream()
                .map(Warning::text)
                .toList();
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
