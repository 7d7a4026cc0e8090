package io.sunder.harness.run.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.diagnosis.Signature;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.scenario.Overrides;
import io.sunder.harness.scenario.RecordedSchedule;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioLibrary;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.workloads.client.RunNames;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UniqueNamesTest {
    private static final String PREFIX = "sunder-000000000042-";
    private static final RunNames NAMES = new RunNames(PREFIX);

    private static RunSettings settings(Scenario scenario) {
        return new RunSettings(scenario, Path.of("store"), new LinkEngine.Auto(), Duration.ofMinutes(1));
    }

    private static Scenario onExistingCluster(String source, String text) {
        return Overrides.NONE.target("--target", "bootstrap:127.0.0.1:1").parse(source, text);
    }

    private static Scenario named(String text) {
        return UniqueNames.apply(settings(onExistingCluster("my.yaml", text)), NAMES)
                .scenario();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            name: s                                                         | *orders
            topics: [{name: orders}, {name: b, unique: true}]               | orders *b
            faults: [{at: 1s, run: 'tool --topic orders', heal: a, witness: b}] | orders
            workload: {name: application, command: a, reads: in, writes: out, guarantee: exactly-once} | in out
            """)
    void onlyTopicsThatTheUserHasNamedKeepTheirNames(String text, String topics) {
        assertThat(named(text).topics())
                .map(TopicSpec::name)
                .containsExactly(topics.replace("*", PREFIX).split(" "));
    }

    @Test
    void theProbeTopicOfAnApplicationIsUnique() {
        Scenario scenario = named("""
                workload: {name: application, command: a, input: {send: ./post}, writes: out, guarantee: exactly-once}
                faults: [{at: 1s, cut: {from: client, to: leader(sunder-probe-0)}}]
                """);
        assertThat(scenario.withInputTopics().topics()).map(TopicSpec::name).containsExactly(PREFIX + "sunder-probe");
        assertThat(scenario.faults().getFirst().fault().selectors())
                .hasToString("[leader(" + PREFIX + "sunder-probe-0)]");
    }

    @Test
    void aTopicThatOthersKnowCannotBeUnique() {
        assertThatThrownBy(() -> named("topics: [{name: t, existing: true, unique: true}]"))
                .hasMessageContaining("remove 'unique'");
    }

    @Test
    void faultsFindTheGroupAndTheTransactionalIdsByTheirPlainNames() {
        Scenario scenario = named("""
                workload: {name: txn}
                faults:
                  - at: 1s
                    close: {from: client, to: 1, api: EndTxn, message: request, transactional-id: sunder-transactor-0,
                            client-id: sunder-transactor-5}
                """);
        assertThat(scenario.workload().consumerProperties()).containsEntry("group.id", PREFIX + "sunder");
        assertThat(scenario.workload().actualGroup("sunder")).isEqualTo(PREFIX + "sunder");
        assertThat(scenario.workload().actualGroup("billing")).isEqualTo("billing");
        assertThat(scenario.faults().getFirst().fault().yaml().toString())
                .contains("transactional-id=" + PREFIX + "sunder-transactor-0", "client-id=sunder-transactor-5");
    }

    @Test
    void aGroupThatTheUserHasNamedStays() {
        var workload =
                named("workload: {name: group, consumer: {group.id: sunder}}").workload();
        assertThat(List.of(workload.group(), workload.actualGroup("sunder"))).containsOnly("sunder");
    }

    @Test
    void noLibraryScenarioKeepsAPlainTopicOrChangesOtherwise() {
        for (String name : ScenarioLibrary.names()) {
            Scenario plain = onExistingCluster(name, ScenarioLibrary.resolve(name));
            String text = ScenarioWriter.text(
                    UniqueNames.apply(settings(plain), NAMES).scenario());
            assertThat(NAMES.removeFrom(text)).as(name).isEqualToIgnoringWhitespace(ScenarioWriter.text(plain));
            for (TopicSpec topic : plain.topics()) {
                assertThat(text).as(name).doesNotContainPattern("(\\(|(partition|topic): )" + topic.name() + "\\b");
                assertThat(text).as(name).contains("name: " + PREFIX + topic.name());
            }
        }
    }

    @Test
    void aReplayDrawsOtherNames() {
        String text = new ScheduleFile(settings(named("workload: {name: txn}")), _ -> List.of())
                .text(List.of(), Duration.ofSeconds(5), Map.of());
        assertThat(text).doesNotContain(PREFIX);
        assertThat(RecordedSchedule.read("schedule.yaml", text).planned().topics())
                .singleElement()
                .matches(topic -> topic.unique() && topic.name().equals("orders"));
    }

    @Test
    void runsDifferInTheirNamesButNotInTheSignaturesOfErrors() {
        String first = RunNames.unique().of("orders");
        String second = RunNames.unique().of("orders");
        assertThat(first).isNotEqualTo(second);
        assertThat(Signature.withoutNumbers(first)).isEqualTo(Signature.withoutNumbers(second));
    }

    @Test
    void nothingChangesOnAClusterThatSunderStarts() {
        RunSettings own = settings(ScenarioFile.parse("quickstart", ScenarioLibrary.resolve("quickstart")));
        assertThat(own.scenario().topics()).noneMatch(TopicSpec::unique);
        assertThat(UniqueNames.apply(own, NAMES)).isSameAs(own);
    }
}
