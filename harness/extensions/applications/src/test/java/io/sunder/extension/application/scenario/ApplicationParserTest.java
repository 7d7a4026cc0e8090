package io.sunder.extension.application.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioSecrets;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.workloads.workload.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ApplicationParserTest {
    private static final String COPY = "command: ./copy, reads: a, writes: b";

    private static String yaml(String settings) {
        return "name: s\nworkload: {name: application, guarantee: exactly-once, " + settings + "}\n";
    }

    private static Scenario parse(String settings) {
        return ScenarioFile.parse("s.yaml", yaml(settings));
    }

    @Test
    void theTopicsAndTheLoadHaveDefaults() {
        Scenario scenario =
                ScenarioFile.parse("s.yaml", yaml(COPY) + "topics: [{name: a}]\nfaults: [{at: 1s, kill: leader(b-1)}]");

        assertThat(scenario.partitions()).containsExactly("a-0", "b-0", "b-1");
        assertThat(scenario.workload().get(Workload.RATE)).isEqualTo(50);
        assertThat(scenario.workload().get(Workload.CONSUMERS)).isZero();
        assertThat(ScenarioFile.parse("s.yaml", yaml(COPY) + "brokers: 1").topics())
                .allMatch(topic -> topic.replicationFactor() == 1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                COPY,
                COPY + ", rate: 500, instances: 3, env: {A: '${SUNDER_DATA}'}, order: per-key, id: 'header:id'",
                "image: 'x:1', reads: [a, c], results: ./list, id: $.order.id, expected: {command: ./e}, content: none",
                COPY + ", expected: fault-free-run, compare: latest, id: key, content: [$.a, '$.b[0]']",
                COPY + ", input: {key: '', value: '{\"id\": {id}}', headers: {h: '{random}'}, keys: 3}",
                "command: x, reads: [a, c], writes: [b, d], input: [{topic: c, file: f, format: records, id: key}]",
                COPY
                        + ", dead-letters: d, duplicates: identical, decode: ./d, settle: 40s, bootstrap: 'localhost:9092', id: {pattern: 'o(.+)'}",
                COPY
                        + ", input: {key: '{key}', key-type: long, value-type: int, encode: ./e, aborted-percent: 5, repeated-percent: 7}",
                "services: {db: {image: pg, port: 5432, address: 'localhost:1'}}, setup: ./s, programs: {a: {command: x, ready: y, instances: 2},"
                        + " b: {command: z, env: {A: b}}}, input: {send: {url: 'http://h/{id}', method: PUT}, id: $.id},"
                        + " outputs: [{topic: [x, y]}, {results: ./r, name: rows, guarantee: at-least-once}]"
            })
    void anApplicationIsReadBackAsItWasWritten(String settings) {
        Scenario scenario = parse(settings);

        assertThat(ScenarioFile.parse("written", ScenarioWriter.text(scenario))).isEqualTo(scenario);
    }

    @Test
    void aCopyOfTheScenarioKeepsTheDirectoryOfTheOriginal(@TempDir Path home) throws IOException {
        Path file = Files.writeString(home.resolve("s.yaml"), yaml(COPY + ", input: {file: in.txt}"));

        String saved = ScenarioWriter.text(ScenarioFile.parse(file.toString(), Files.readString(file)));

        assertThat(ScenarioFile.parse("elsewhere.yaml", saved)
                        .workload()
                        .application()
                        .orElseThrow()
                        .files())
                .containsExactly(home.resolve("in.txt"));
    }

    @Test
    void aProgramStandsForItsFirstInstance() {
        String workload = yaml("programs: {web: {command: x, instances: 2}, relay: {command: y}}, reads: a, writes: b");

        assertThat(ScenarioFile.parse("s", workload + "faults: [{at: 1s, kill: instance(relay)}]")
                        .faults()
                        .get(0)
                        .fault()
                        .yaml())
                .isEqualTo("instance(3)");
        assertThatThrownBy(() -> ScenarioFile.parse("s", workload + "faults: [{at: 1s, kill: instance(db)}]"))
                .hasMessageContaining("there is no program 'db'");
    }

    @Test
    void secretsAreMaskedAndMustBeProvidedAgain() {
        String saved = ScenarioWriter.text(
                parse("command: x, reads: a, results: 'psql --password hunter2', env: {DB_PASSWORD: hunter2}"));

        assertThat(saved).doesNotContain("hunter2");
        assertThatThrownBy(() -> ScenarioSecrets.require(ScenarioFile.parse("saved", saved)))
                .hasMessageContainingAll("DB_PASSWORD", "'results'");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            reads: a, writes: b                                        | 'command' or 'image' is missing
            command: x, reads: a                                       | 'results' or 'outputs' is missing
            command: x, reads: a, writes: b, results: y                | cannot be combined
            command: x, reads: a, writes: a                            | is also in 'reads'
            command: x, reads: a, writes: b, consumers: 2              | unknown key 'consumers'
            command: x, reads: a, writes: b, id: order.id              | is not the place of an id
            command: x, reads: a, writes: b, compare: latest           | needs expected results
            command: x, reads: a, writes: b, order: per-key, input: {file: f} | needs input with keys
            command: x, reads: a, writes: b, dead-letters: d, expected: fault-free-run | needs 'expected: one-per-input'
            command: x, writes: [b, c], input: {send: ./s}, expected: {command: e} | which shows the inputs
            command: x, writes: b                                       | 'reads' is missing
            command: x, reads: a, writes: b, input: {send: ./s}        | conflicts with 'send'
            command: x, reads: a, writes: b, programs: {p: {command: y}} | conflicts with 'programs'
            command: x, reads: a, outputs: [{results: y}, {results: z}] | give each a 'name'
            command: x, reads: a, writes: b, dead-letters: b           | also has the results
            command: x, reads: a, writes: b, id: {pattern: '('}        | is not a regular expression
            command: x, reads: a, writes: b, input: {topic: c}         | is not a topic of 'reads'
            command: x, reads: a, writes: b, input: {file: f, key: k}  | conflicts with 'file'
            command: x, reads: a, writes: b, input: [{key: k}, {}]     | already has an input
            """)
    void invalidSettingsAreRejected(String settings, String error) {
        assertThatThrownBy(() -> parse(settings))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining(error);
    }
}
