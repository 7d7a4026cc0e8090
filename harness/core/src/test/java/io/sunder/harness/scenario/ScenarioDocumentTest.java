package io.sunder.harness.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.io.yaml.YamlLayout;
import io.sunder.harness.io.yaml.YamlValue;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScenarioDocumentTest {

    private static final ScenarioDocument FILE = ScenarioDocument.parse("s.yaml", """
            # about the file
            name: s
            # about the topics
            topics:
            - name: a  # the first
              partitions: 2
            - {name: b, config: {segment.ms: 200}}
            faults:
              # about the kill
              - at: 1s
                kill: [1, 2]
              - {at: 2s, pause: 3, for: 1s}
            # the end
            """);

    @Test
    void anyKeyIsSetByItsPath() {
        ScenarioDocument edited = FILE.with("topics[0].config.min.insync.replicas", 2)
                .with("topics[1].config.segment.ms", 300)
                .with("faults[0].kill[1]", "leader(a-0)")
                .with("faults[1].for", Duration.ofMillis(1500))
                .with("properties.log.roll.ms@2", 7)
                .with("workload.producer.linger.ms", 5);

        assertThat(edited.text()).isEqualTo("""
                # about the file
                name: s
                # about the topics
                topics:
                - name: a  # the first
                  partitions: 2
                  config: {min.insync.replicas: 2}
                - {name: b, config: {segment.ms: 300}}
                faults:
                  # about the kill
                  - at: 1s
                    kill: [1, leader(a-0)]
                  - {at: 2s, pause: 3, for: 1.5s}
                properties: {log.roll.ms@2: 7}
                workload: {producer: {linger.ms: 5}}
                # the end
                """);
        assertThat(edited.compile()).isEqualTo(ScenarioFile.parse("s.yaml", edited.text()));
    }

    @Test
    void aValueIsRemovedWithItsCommentsAndWithAMappingThatIsLeftEmpty() {
        assertThat(FILE.without("faults[0]")
                        .without("topics[1].config.segment.ms")
                        .without("seed")
                        .text())
                .doesNotContain("kill", "config")
                .contains("- {name: b}\nfaults:\n  - {at: 2s");
    }

    @Test
    void theLayoutSurvivesTheRemovalOrReplacementOfAnyValue() {
        assertThat(FILE.root().andDescendants().skip(1).map(ScenarioDocument::pathOf))
                .isNotEmpty()
                .allSatisfy(path -> {
                    for (ScenarioDocument edited :
                            List.of(FILE.without(path), FILE.with(path, List.of(Map.of("k", 1))))) {
                        assertThat(edited.text()).endsWith("# the end\n");
                        assertThat(YamlLayout.inline(YamlValue.parse("s", edited.text())))
                                .isEqualTo(YamlLayout.inline(edited.root()));
                    }
                });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "a: b", "a #b", "[a], {b}", "*a", "- a", "a ", "a:", "'\"\\", "a\nb\u0085", "\uD83D\uDC22"})
    void anyTextIsReadBack(String text) {
        ScenarioDocument edited = FILE.with("about", text).with("topics[1].config.segment.ms", text);

        assertThat(ScenarioDocument.parse("s", edited.text()).scalars("about", "topics[1].config"))
                .map(YamlValue::text)
                .containsExactly(text, text);
    }

    @Test
    void anErrorKeepsItsPositionAfterEarlierLinesAreRemoved() {
        assertThatThrownBy(FILE.without("topics").withHeading("new").with("time-limit", "2s")::compile)
                .hasMessageStartingWith("s.yaml:12:10: scenario.faults[1].at: ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"name.first", "faults[2].for", "faults.for"})
    void aPathThatLeadsNowhereIsAnError(String path) {
        assertThatThrownBy(() -> FILE.with(path, 1))
                .isInstanceOf(ScenarioException.class)
                .hasMessageStartingWith("s.yaml:");
    }

    @Test
    void anEditOfAnAliasLeavesItsOtherUsesAlone() {
        ScenarioDocument shared = ScenarioDocument.parse("s.yaml", """
                # about the file
                topics: [{name: a, config: &c {segment.ms: 100, flush.ms: 5}}, {name: b, config: *c}] # both
                """);

        assertThat(shared.with("seed", 2).text()).contains("*c}] # both");
        assertThat(shared.with("topics[1].config.segment.ms", 200)
                        .without("topics[0].config.flush.ms")
                        .text())
                .isEqualTo("""
                        # about the file
                        topics:
                          - {name: a, config: {segment.ms: 100}}
                          - {name: b, config: {segment.ms: 200, flush.ms: 5}}
                        """);
    }

    @Test
    void aValueThatIsSetAgainIsNoEdit() {
        assertThat(FILE.with("topics[0].partitions", 2).uneditedText()).isPresent();
        assertThat(FILE.with("topics[0].partitions", 3).uneditedText()).isEmpty();
    }

    @Test
    void onlyTheFaultsAndTriggersReferToRenamedPartitions() {
        String text = """
                topics: [{name: a, partitions: 2}, {name: b, partitions: 2}]
                properties: {broker.rack: a-0}
                faults: [{when: {isr-shrunk: %s}, kill: leader(%<s)}, {at: 1s, kill: leader(a-1)}]
                """;

        assertThat(ScenarioDocument.parse("s.yaml", text.formatted("a-0"))
                        .renamingPartitions(Map.of("a-0", "b-1"))
                        .text())
                .isEqualTo(text.formatted("b-1"));
    }
}
