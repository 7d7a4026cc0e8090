package io.sunder.harness.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.workloads.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OverridesTest {
    private static Scenario parse(String keys, Overrides overrides) {
        return overrides.parse("s.yaml", "name: s\n" + keys);
    }

    private static Overrides brokers(int count) {
        return Overrides.NONE.set("--brokers", "brokers", count);
    }

    private static Overrides timeLimit(int seconds) {
        return Overrides.NONE.set("--time-limit", "time-limit", Duration.ofSeconds(seconds));
    }

    private static Overrides property(String name, String value) {
        return Overrides.NONE.properties("--property", Map.of(name, value));
    }

    @Test
    void theRacksGoToTheBrokersOfTheOption() {
        assertThat(Racks.of(parse("racks: [a, b, c]", brokers(5)))).containsExactly("a", "b", "c", "a", "b");
        assertThat(parse("racks: [a, b, c]", brokers(2)).cluster().properties()).doesNotContainKey("broker.rack@3");
    }

    @Test
    void anOverriddenRateIsCheckedButAPlugInsSettingStaysDeclared() {
        Overrides both = property("a.b", "1").set("--rate", "workload.rate", 7);

        assertThat(parse("unchecked-settings: [rate, a.b, c]", both)
                        .limits()
                        .unchecked()
                        .patterns())
                .containsExactly("a.b", "c");
    }

    @Test
    void theResultIsThatOfAnEditedFile() {
        String combined = "properties: {process.roles: 'broker,controller'}\n";
        String waiting = "faults: [{when: {acked: 5}, kill: 1}]\n";

        assertThat(parse(combined, brokers(5))).isEqualTo(parse(combined + "brokers: 5", Overrides.NONE));
        assertThat(parse("", property("process.roles", "broker,controller")))
                .isEqualTo(parse(combined, Overrides.NONE));
        assertThat(parse(waiting, timeLimit(600))).isEqualTo(parse(waiting + "time-limit: 10m", Overrides.NONE));
        assertThat(parse("", Overrides.NONE.set("--rate", "workload.rate", 7))
                        .workload()
                        .get(Workload.RATE))
                .isEqualTo(7);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            log.roll.ms             | log.roll.hours          | log.roll.hours
            log.retention.minutes   | log.retention.hours     | log.retention.hours
            log.roll.ms@2           | log.roll.hours@broker-2 | log.roll.hours@2
            num.io.threads@broker-2 | num.io.threads@2        | num.io.threads@2
            """)
    void aPropertyReplacesOneThatWouldWin(String written, String override, String remaining) {
        assertThat(parse("properties: {" + written + ": 500}", property(override, "1"))
                        .cluster()
                        .properties())
                .isEqualTo(Map.of(remaining, "1"));
    }

    @Test
    void aPropertyOfOneNodeLeavesTheOthersAlone() {
        assertThat(parse("properties: {num.io.threads: 5}", property("num.io.threads@2", "1"))
                        .cluster()
                        .properties())
                .isEqualTo(Map.of("num.io.threads", "5", "num.io.threads@2", "1"));
    }

    @Test
    void aLoginIsOverriddenAndStaysWithExistingClusters() {
        String existing = "target: {bootstrap: 'a:1', client: {sasl.mechanism: PLAIN}}";

        assertThat(parse(existing, property("sasl.mechanism", "GSSAPI"))
                        .cluster()
                        .properties())
                .isEqualTo(Map.of("sasl.mechanism", "GSSAPI"));
        assertThat(parse(existing, Overrides.NONE.target("--target", "bootstrap:b:2")))
                .isEqualTo(parse(existing.replace("a:1", "b:2"), Overrides.NONE));
        assertThat(parse(existing, Overrides.NONE.target("--target", "kafka"))
                        .cluster()
                        .properties())
                .isEmpty();
    }

    @Test
    void defectsAreAddedToThoseOfTheScenario() {
        Overrides defects = Overrides.NONE.defects("--defect", List.of("B", "C"));

        assertThat(parse("properties: {sunder.defect: 'A, B'}", defects)
                        .cluster()
                        .properties())
                .isEqualTo(Map.of("sunder.defect", "A,B,C"));
    }

    @Test
    void aNemesisReplacesTheFaultsAndKeepsTheInterval() {
        Scenario scenario = parse(
                "faults: [{at: 1s, kill: 1}]\nnemesis: {kinds: link, interval: 2s}",
                Overrides.NONE.nemesis("--nemesis", List.of("kill")));

        assertThat(scenario).isEqualTo(parse("nemesis: {kinds: kill, interval: 2s}", Overrides.NONE));
    }

    @Test
    void requirementsAddUpAndAnAssumedSettingWinsUnderEitherName() {
        Overrides overrides = Overrides.NONE
                .require("--require", List.of("contract"))
                .assume("--contract", Map.of("min-insync-replicas", "1"));

        assertThat(parse("require: order\ncontract: {min.insync.replicas: 2, acks: all}", overrides)
                        .requirements()
                        .words())
                .containsExactlyInAnyOrder("contract", "order", "min-insync-replicas=1", "acks=all");
    }

    @Test
    void anAliasKeepsItsValue() {
        Scenario scenario = parse(
                "workload: {producer: &shared {client.id: a}, consumer: *shared}",
                Overrides.NONE.set("producer", "workload.producer.client.id", "b"));

        assertThat(scenario.workload().get(Workload.PRODUCER)).containsEntry("client.id", "b");
        assertThat(scenario.workload().get(Workload.CONSUMER)).containsEntry("client.id", "a");
    }

    @Test
    void anInvalidValueNamesItsOption() {
        assertThatThrownBy(() -> parse("brokers: 3", brokers(100)))
                .hasMessage("--brokers: scenario.brokers: 100 is out of range; 1 to 99 was expected");
    }

    @Test
    void anErrorOfTheFileKeepsItsPositionAndBlamesNoOption() {
        assertThatThrownBy(() -> parse("workload: {producers: few}", brokers(5).set("--rate", "workload.rate", 7)))
                .hasMessageStartingWith("s.yaml:2:23: scenario.workload.producers: 'few'")
                .hasMessageNotContaining("--");
        assertThatThrownBy(() -> parse("properties: [a]", property("a", "1")))
                .hasMessageStartingWith("s.yaml:2:13: scenario.properties: ");
        assertThatThrownBy(() -> parse("brokers: 3\nbrokers: 4", brokers(5))).hasMessageContaining("appears twice");
    }

    @Test
    void aTimeLimitDropsNoFault() {
        String faults = "faults: [{at: 1s, kill: 1, for: 1s}, {at: 9s, kill: 2}]";

        assertThat(parse(faults, timeLimit(10)).faults())
                .extracting(FaultSpec::id)
                .containsExactly("f1", "f2");
        assertThatThrownBy(() -> parse(faults, timeLimit(9).set("--seed", "seed", 2)))
                .isInstanceOf(ScenarioException.class)
                .hasMessageStartingWith("--time-limit: does not fit")
                .hasMessageContaining("s.yaml:2:43: scenario.faults[1].at: ")
                .hasMessageNotContaining("--seed");
    }
}
