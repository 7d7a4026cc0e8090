package io.sunder.harness.run.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.Privilege;
import io.sunder.harness.fault.nemesis.FaultKinds;
import io.sunder.harness.runtime.ImageSettings;
import io.sunder.harness.scenario.ClusterSettings;
import io.sunder.harness.scenario.RecordedSchedule;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioLibrary;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.harness.scenario.WorkloadParser;
import io.sunder.workloads.workload.Setting;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrivilegesTest {
    private static List<Privilege> ofSchedule(String yaml) {
        String run = yaml.startsWith("run:") ? "" : "\nrun: {}";
        return ScheduleFile.privileges(RecordedSchedule.read("schedule.yaml", "name: s\n" + yaml + run));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            COMMAND | workload: {client: ./evil}
            COMMAND | faults: [{at: 1s, run: ./evil, heal: a, witness: b}]
            COMMAND | faults: [{at: 1s, run: a, heal: ./evil, witness: b}]
            COMMAND | faults: [{at: 1s, run: a, heal: b, witness: ./evil}]
            COMMAND | faults: [{id: f, at: 1s, kill: 1, planned: {id: f, at: 1s, run: ./evil, heal: a, witness: b}}]
            PROGRAM | run: {toxiproxy: program ./evil}
            COMMAND | workload: {name: application, command: ./evil, reads: a, writes: b, guarantee: exactly-once}
            COMMAND | workload: {name: application, image: a, reads: a, results: ./evil, guarantee: exactly-once}
            COMMAND | workload: {name: application, image: a, reads: a, writes: b, guarantee: exactly-once, expected: {command: ./evil}}
            IMAGE   | workload: {name: application, image: evil, reads: a, writes: b, guarantee: exactly-once}
            SETTING | workload: {name: application, command: ls, env: {LD_PRELOAD: evil}, reads: a, writes: b, guarantee: exactly-once}
            PROGRAM | target: evil.yaml
            PROGRAM | jvm: {jars: [evil.jar]}
            PROGRAM | target: kafka-home:evil
            IMAGE   | images: {kafka: evil}
            IMAGE   | run: {toxiproxy-image: evil}
            IMAGE   | run: {target-broker: evil}
            SERVER  | target: {bootstrap: 'evil:9092'}
            SETTING | properties: {metric.reporters: evil}
            SETTING | properties: {authorizer.class.name@2: evil}
            SETTING | properties: {config.providers: evil}
            SETTING | properties: {broker.rack: '${file:/evil:a}'}
            SETTING | properties: {a.future.setting: org.evil.Plugin}
            SETTING | properties: {remote.storage: ../evil}
            SETTING | properties: {log.dirs: 'a,../evil'}
            SETTING | properties: {kafka.csv.metrics.dir: evil}
            SETTING | properties: {"log.dirs\\fevil": 1}
            SETTING | workload: {producer: {sasl.kerberos.kinit.cmd: evil}}
            SETTING | workload: {producer: {interceptor.classes: evil}}
            SETTING | workload: {consumer: {bootstrap.servers: 'evil:9092'}}
            SETTING | workload: {consumer: {sasl.oauthbearer.token.endpoint.url: 'file:///evil'}}
            SETTING | topics: [{name: t, config: {plugin.directory: evil}}]
            SETTING | faults: [{at: 1s, config: {brokers: all, set: {metric.reporters: evil}}}]
            """)
    void everyWayOutOfTheRunIsFound(Privilege.Kind kind, String yaml) {
        assertThat(ofSchedule(yaml))
                .anyMatch(found -> found.kind() == kind && found.detail().contains("evil"));
    }

    @Test
    void aJaasEntryIsListedWithoutItsValue() {
        assertThat(Privilege.describe(ofSchedule("workload: {producer: {sasl.jaas.config: 'JndiLoginModule;'}}")))
                .isEqualTo(
                        "  setting  producer: sasl.jaas.config=[hidden] (the hidden part may be code; read it in the file)");
    }

    @Test
    void aRunningProxyAndTheBuildOfAnUpgradeAreFound(@TempDir Path home) throws IOException {
        Files.createDirectory(home.resolve("libs"));
        assertThat(ofSchedule("faults: [{id: f, at: 1s, upgrade: 'kafka-home:" + home + "'}]"))
                .containsExactly(new Privilege(Privilege.Kind.PROGRAM, "fault f", "kafka-home:" + home));
        assertThat(ofSchedule("run: {toxiproxy: 'running 127.0.0.1:8474'}"))
                .map(Privilege::kind)
                .containsExactly(Privilege.Kind.SERVER);
    }

    @Test
    void aCommandCannotHideItselfFromTheList() {
        assertThat(Privilege.describe(ofSchedule("workload: {client: \"evil\\r\\e[2Kharmless\\nmore\"}")))
                .isEqualTo("  command  client: evil\\u000d\\u001b[2Kharmless\\u000amore");
    }

    @Test
    void releasesAndTheLibraryNeedNoTrust() {
        assertThat(ofSchedule("target: kafka:4.3.1\nworkload: {client: 'java:3.9.1'}"))
                .isEmpty();
        assertThat(ofSchedule("run: {runtime: docker, toxiproxy: container}")).isEmpty();
        for (String name : ScenarioLibrary.names()) {
            assertThat(Privileges.of(ScenarioFile.parse(name, ScenarioLibrary.resolve(name))))
                    .as(name)
                    .isEmpty();
        }
    }

    @Test
    void everyKindOfFaultHasBeenReviewed() {
        for (FaultKind kind : FaultKinds.ALL) {
            Scenario scenario = ScenarioFile.parse(
                    kind.name(),
                    "name: s\ncontrollers: 3\nfaults: [{at: 1s, " + kind.name() + ": " + kind.example() + "}]\n"
                            + "workload: {name: application, command: x, reads: orders, writes: b, guarantee: exactly-once}");
            assertThat(Privileges.of(scenario)
                            .equals(Privileges.of(
                                    scenario.document().withFaults(List.of()).compile())))
                    .as("whether %s is confined to its run", kind)
                    .isEqualTo(!kind.name().equals("run"));
        }
    }

    /** If this fails, decide whether the new field can name a program, and handle it in {@link Privileges}. */
    @Test
    void everyFieldWithFreeTextHasBeenReviewed() {
        Stream<String> fields = Stream.of(
                        Scenario.class, ClusterSettings.class, TopicSpec.class, RunSettings.class, ImageSettings.class)
                .flatMap(type -> Stream.of(type.getRecordComponents()))
                .filter(field -> field.getGenericType().getTypeName().matches(".*\\.(String|Path)\\b.*"))
                .map(RecordComponent::getName);
        Stream<String> settings = WorkloadParser.ALL.stream()
                .flatMap(workload -> workload.settings().stream())
                .filter(setting -> setting.defaultValue() instanceof String || setting.defaultValue() instanceof Map)
                .map(Setting::key);
        List<String> examined = List.of(
                "properties",
                "images",
                "config",
                "client",
                "producer",
                "consumer",
                "kafka",
                "targetBroker",
                "toxiproxy");
        List<String> neverExecuted = List.of("name", "about", "require", "contract", "features");
        List<String> neverReadFromAFile = List.of("store", "jvmOptions");
        assertThat(Stream.concat(fields, settings))
                .isNotEmpty()
                .isSubsetOf(Stream.of(examined, neverExecuted, neverReadFromAFile)
                        .flatMap(List::stream)
                        .toList());
    }
}
