package io.sunder.harness.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.networknt.schema.Schema;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.sunder.harness.broker.Target;
import io.sunder.harness.broker.TargetFile;
import io.sunder.harness.broker.TargetFileSyntax;
import io.sunder.harness.cli.Invocation;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.nemesis.FaultKinds;
import io.sunder.harness.fault.random.NemesisKinds;
import io.sunder.harness.fault.random.NemesisSpec;
import io.sunder.harness.scenario.Overrides;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioLibrary;
import io.sunder.harness.scenario.ScenarioSyntax;
import io.sunder.harness.scenario.ScenarioWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.schema.CoreSchema;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests the generated JSON Schemas with an independent validator, and the commands that write them. */
class JsonSchemasTest {
    private static final JsonMapper JSON = JsonMapper.shared();
    private static final SchemaRegistry VALIDATOR = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7);
    private static final Schema SCENARIO = VALIDATOR.getSchema(JSON.readTree(ScenarioSyntax.jsonSchema()));
    private static final Schema TARGET = VALIDATOR.getSchema(JSON.readTree(TargetFileSyntax.jsonSchema()));

    @TempDir
    Path directory;

    private static List<?> errors(Schema schema, String yaml) {
        Object document =
                new Load(LoadSettings.builder().setSchema(new CoreSchema()).build()).loadFromString(yaml);
        JsonNode json = JSON.valueToTree(document);
        return schema.validate(json);
    }

    @Test
    void bothAreValidSchemasOfDraft7() {
        Schema draft = VALIDATOR.getSchema(SchemaLocation.of("http://json-schema.org/draft-07/schema#"));

        assertThat(draft.validate(JSON.readTree(ScenarioSyntax.jsonSchema()))).isEmpty();
        assertThat(draft.validate(JSON.readTree(TargetFileSyntax.jsonSchema()))).isEmpty();
    }

    @Test
    void theLibraryIsValid() {
        for (String name : ScenarioLibrary.names()) {
            assertThat(errors(SCENARIO, ScenarioLibrary.text(name).orElseThrow()))
                    .as(name)
                    .isEmpty();
        }
    }

    @Test
    void theBundledTargetFilesAreValid() throws IOException {
        for (String name : TargetFile.BUNDLED) {
            Path file = Path.of("../core/src/main/resources/io/sunder/harness/broker", name + ".yaml");
            assertThat(errors(TARGET, Files.readString(file))).as(name).isEmpty();
        }
    }

    @Test
    void theExampleFilesAreValid() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("../../docs/examples"))) {
            // The example of "assess" is a Strimzi resource, and that of an extension has a fault of its own.
            List<Path> examples = files.filter(file -> file.toString().endsWith(".yaml"))
                    .filter(file -> !file.getParent().endsWith("assess"))
                    .filter(file -> !file.endsWith("stuttering-leader.yaml"))
                    .toList();
            assertThat(examples).hasSizeGreaterThan(2);
            for (Path file : examples) {
                String text = Files.readString(file);
                assertThat(errors(text.contains("\nports:") ? TARGET : SCENARIO, text))
                        .as(file.toString())
                        .isEmpty();
            }
        }
    }

    @Test
    void theExampleOfEveryFaultIsValid() {
        for (FaultKind kind : FaultKinds.ALL) {
            String text = "name: x\nfaults: [{at: 1s, " + kind.name() + ": " + kind.example() + "}]";
            assertThat(errors(SCENARIO, text)).as(text).isEmpty();
        }
    }

    @Test
    void whatSunderWritesIsValid() {
        Scenario random = Overrides.NONE
                .set("the test", "nemesis", new NemesisSpec(NemesisKinds.ALL, Duration.ofSeconds(2)).yaml())
                .parse(
                        "x",
                        "{name: x, time-limit: 5m, workload: {name: application, command: a, reads: orders, writes: orders-out, guarantee: at-least-once}}");

        assertThat(errors(SCENARIO, ScenarioWriter.text(random))).isEmpty();
        assertThat(errors(SCENARIO, ScenarioWriter.text(random.withRandomFaults(new SplittableRandom(1)))))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "time-limit: 1m30s",
                "workload: {name: txn, transactors: 2, producer-acks: [all, 1], producer: {my.plugin: x}}",
                "target: {bootstrap: 'host:9092', client: {security.protocol: SSL}}",
                "expect: {invalid: [lost-write]}",
                "topics: [{name: a, replicas: [[broker-2, 1, 3]]}]",
                "faults: [{at: 1s, kill: [broker-1, controller-101, not(leader(orders-0))]}]",
                "faults: [{at: start, cut: 2>1, for: 1s}, {at: 1s, cut: client-to-leader(orders-0)}]",
                "faults: [{id: a, at: 1s, run: x, heal: y, witness: z}, {after: {fault: a, delay: 1s}, isolate: 1}]"
            })
    void theSchemaAndTheParserAccept(String entry) {
        assertThat(errors(SCENARIO, "name: x\n" + entry)).isEmpty();
        assertThat(ScenarioFile.parse("x", "name: x\n" + entry).name()).isEqualTo("x");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "duration: 30s",
                "producer: {acks: all}",
                "time-limit: 45",
                "time-limit: 30s1m",
                "brokers: 0",
                "expect: {invalid: [lost]}",
                "topics: [{partitions: 2}]",
                "workload: {name: queue}",
                "workload: {transactors: 2}",
                "workload: {name: group, misbehave: process-twice}",
                "nemesis: {kinds: [boom]}",
                "faults: [{at: 1s, partition: 1}]",
                "faults: [{at: 1s, type: kill}]",
                "faults: [{wait: soon}]",
                "faults: [{at: 1s, after: f1, kill: 1}]",
                "faults: [{at: 1s, kill: 1, pause: 2}]",
                "faults: [{at: 1s, kill: 1, node: 2}]",
                "faults: [{at: 1s, kill: leader(orders)}]",
                "faults: [{at: 1s, cut: 2-1}]",
                "faults: [{at: 1s, cut: {from: 1}}]",
                "faults: [{at: 1s, cut: {link: 2-to-1, direction: in}}]",
                "faults: [{at: 1s, delay: 2-to-1}]",
                "faults: [{at: 1s, delay: {link: 2-to-1, latency: 1s, api: Fetch}}]",
                "faults: [{at: 1s, hold: {link: 2-to-1, api: Fetsch, message: request}}]",
                "faults: [{when: {acked: 5, lag: 3}, kill: 1}]"
            })
    void theSchemaAndTheParserReject(String entry) {
        assertThat(errors(SCENARIO, "name: x\n" + entry)).isNotEmpty();
        assertThatThrownBy(() -> ScenarioFile.parse("x", "name: x\n" + entry)).isInstanceOf(ScenarioException.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ports: {k: client}",
                "ports: {k: 9092}\ncommand: [x]",
                "ports: {k: client}\ncommand: x",
                "ports: {k: client}\ncommand: [x]\nready: {port: 1}",
                "ports: {k: client}\ncommand: [x]\nfaults: [clock-skew]",
                "ports: {k: client}\ncommand: [x]\ncontroller: {ports: {k: client}, command: [x]}"
            })
    void theSchemaAndTheParserRejectATargetFile(String entries) throws IOException {
        Path file = Files.writeString(directory.resolve("my.yaml"), "name: x\n" + entries);

        assertThat(errors(TARGET, Files.readString(file))).isNotEmpty();
        assertThatThrownBy(() -> Target.parse(file.toString())).isInstanceOf(ScenarioException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"my-test.yaml", "new/folder/007.yml", "latest.yaml", "_draft.yaml"})
    void initWritesAValidScenarioThatRefersToASchemaBesideIt(String name) throws IOException {
        Invocation.of(directory, "init ~" + name).expect(ExitCode.VALID, "next: sunder run");

        Path file = directory.resolve(name);
        String reference = Files.readAllLines(file).get(0).replace("# yaml-language-server: $schema=", "");
        Schema beside = VALIDATOR.getSchema(JSON.readTree(file.resolveSibling(reference)));
        assertThat(errors(beside, Files.readString(file))).isEmpty();
        assertThat(Invocation.of(directory, "run --dry-run ~" + name).output().strip())
                .isEqualTo(file + ": ok");
    }

    @Test
    void aScenarioThatIsValidButMisdirectedGetsAWarning() throws IOException {
        Files.writeString(
                directory.resolve("a.yaml"),
                "name: a\nfaults: [{at: 1s, stall: leader(orders-1)-to-follower(orders-1)}]");
        String meant = "'stall: {from: follower(orders-1), to: leader(orders-1), direction: response}'";

        Invocation.of(directory, "run --dry-run ~a.yaml").expect(ExitCode.VALID, "sunder: warning: ", meant);
        Invocation.of(directory, "run ~a.yaml --print").expect(ExitCode.VALID, "sunder: warning: ", meant);
    }

    @Test
    void initKeepsAnExistingFile() throws IOException {
        Path file = Files.writeString(directory.resolve("mine.yaml"), "name: mine");

        Invocation.of(directory, "init ~mine.yaml").expect(ExitCode.USAGE, "already exists");

        assertThat(file).hasContent("name: mine");
    }

    @Test
    void setupReplacesOutdatedSchemas() throws IOException {
        Files.writeString(
                directory.resolve(SchemasCommand.SCENARIO),
                ScenarioSyntax.jsonSchema().replace("brokers", "nodes"));

        Invocation.of(directory, "setup schemas ~").expect(ExitCode.VALID);

        assertThat(directory.resolve(SchemasCommand.SCENARIO)).hasContent(ScenarioSyntax.jsonSchema());
        assertThat(directory.resolve(SchemasCommand.TARGET)).hasContent(TargetFileSyntax.jsonSchema());
    }
}
