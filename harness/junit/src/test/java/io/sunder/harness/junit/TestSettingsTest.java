package io.sunder.harness.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.io.console.Console;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.scenario.Racks;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.harness.scenario.WorkloadParser;
import io.sunder.workloads.workload.Workload;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

class TestSettingsTest {
    private static final String PLAIN = "[engine:junit-jupiter]/[class:X]/[method:m()]";
    private static final String THIRD =
            "[engine:junit-jupiter]/[class:X]/[test-template:m()]/[test-template-invocation:#3]";

    @SunderTest
    private static final class Plain {}

    @SunderTest(target = "target-broker", brokers = 1, seed = 7)
    private static final class OneBroker {}

    @SunderTest(settings = """
            workload: {rate: 50}
            topics: [{name: payments}]
            """)
    private static final class Settings {}

    @SunderTest(scenario = "quickstart", target = "kafka:4.3.1")
    private static final class Quickstart {}

    @SunderTest(scenario = "quickstart", settings = "seed: 2")
    private static final class Both {}

    @SunderTest(scenario = "no-such")
    private static final class Missing {}

    @SunderTest(settings = """
            workload: {rate: 50}
            min-acknowledged: few
            """)
    private static final class WrongInLineTwo {}

    @SunderTest(settings = "workload: {client: 'java:4.1.1'}")
    private static final class OtherClient {}

    @SunderTest(settings = "expect: invalid")
    private static final class ExpectsInvalid {}

    @Test
    void anExpectationInTheSettingsCountsLikeOneInAScenario() {
        RunSettings settings = of(ExpectsInvalid.class, PLAIN, Map.of());

        assertEquals(
                "invalid",
                new TestRun(settings, false, Console.silent()).expected().describe());
        assertEquals(
                "invalid",
                new TestRun(settings, true, Console.silent()).expected().describe());
    }

    @SunderTest(
            target = "bootstrap:127.0.0.1:1",
            scenario = "groups-under-rebalance",
            consumer = "group.id=billing",
            trust = true)
    private static final class LibraryJoinsAGroup {}

    @SunderTest(target = "bootstrap:127.0.0.1:1", settings = "topics: [{name: t, existing: true}]")
    private static final class Appends {}

    @SunderTest(target = "bootstrap:127.0.0.1:1", settings = "topics: [{name: t, existing: true}]", trust = true)
    private static final class AppendsWithConsent {}

    @SunderTest(target = "bootstrap:127.0.0.1:1", clientTopics = "orders")
    private static final class OnExistingCluster {}

    @Test
    void onAnExistingClusterOnlyTheTestsOwnSettingsMayChangeOtherTopics() {
        assertThatThrownBy(() -> of(LibraryJoinsAGroup.class, PLAIN, Map.of()))
                .hasMessageContaining("the group billing");
        assertThatThrownBy(() -> of(Appends.class, PLAIN, Map.of())).hasMessageContaining("trust = true");
        assertThat(of(AppendsWithConsent.class, PLAIN, Map.of()).scenario().topics())
                .allMatch(TopicSpec::existing);
    }

    @Test
    void onAnExistingClusterOnlyTheTopicsOfTheTestsClientsKeepTheirNames() {
        assertThat(of(OnExistingCluster.class, PLAIN, Map.of()).scenario().topics())
                .map(topic -> topic.name() + " " + topic.unique())
                .containsExactly("sunder-workload true", "orders false");
    }

    @Test
    void rejectsAnotherReleaseOfTheJavaClient() {
        assertThrows(ExtensionConfigurationException.class, () -> of(OtherClient.class, PLAIN, Map.of()));
    }

    @Test
    void defaultsToThreeKafkaBrokersAndNoFaults() {
        RunSettings settings = of(Plain.class, PLAIN, Map.of());

        assertEquals("kafka:4.4.0", settings.scenario().namedTarget().name());
        assertEquals(3, settings.cluster().brokers());
        assertEquals("OrdersTest.loses", settings.scenario().name());
        assertEquals(0, settings.scenario().faults().size());
        assertEquals(1, settings.scenario().seed());
    }

    @Test
    void aSingleBrokerHasATopicThatFitsIt() {
        RunSettings settings = of(OneBroker.class, PLAIN, Map.of());

        assertEquals(1, settings.scenario().topics().get(0).replicationFactor());
        assertEquals("target-broker", settings.scenario().namedTarget().name());
    }

    @Test
    void eachRepetitionHasADifferentSeed() {
        assertEquals(7, of(OneBroker.class, PLAIN, Map.of()).scenario().seed());
        assertEquals(9, of(OneBroker.class, THIRD, Map.of()).scenario().seed());
        assertEquals(
                42,
                of(OneBroker.class, THIRD, Map.of("sunder.seed", "42"))
                        .scenario()
                        .seed());
    }

    @SunderTest(runtime = NodeRuntime.SIMULATION)
    private static final class InSimulation {}

    @Test
    void aSimulatedTestNamesTheExtensionThatItNeeds() {
        assertThatThrownBy(() -> runtime(InSimulation.class, Map.of()))
                .hasMessageContaining("needs the extension simulation");
    }

    @SunderTest(runtime = NodeRuntime.DOCKER)
    private static final class InContainers {}

    @Test
    void theAnnotationOrAParameterSelectsTheRuntime() {
        assertEquals(Runtimes.byDefault(), runtime(Plain.class, Map.of()));
        assertEquals(Runtimes.named("docker"), runtime(InContainers.class, Map.of()));
        assertEquals(Runtimes.named("process"), runtime(InContainers.class, Map.of("sunder.runtime", "process")));
        assertThrows(IllegalArgumentException.class, () -> runtime(Plain.class, Map.of("sunder.runtime", "podman")));
    }

    private static ClusterRuntime runtime(Class<?> test, Map<String, String> parameters) {
        return of(test, PLAIN, parameters).runtime();
    }

    @Test
    void settingsAreThoseOfAScenario() {
        RunSettings settings = of(Settings.class, PLAIN, Map.of());

        assertEquals(50, settings.scenario().workload().get(Workload.RATE));
        assertEquals(java.util.List.of("payments-0"), settings.scenario().partitions());
    }

    @Test
    void aScenarioKeepsItsFaultsOnAnotherTarget() {
        RunSettings settings = of(Quickstart.class, PLAIN, Map.of());

        assertEquals("kafka:4.3.1", settings.scenario().namedTarget().name());
        assertTrue(settings.scenario().faults().size() > 1);
        assertEquals(
                "target-broker",
                of(Quickstart.class, PLAIN, Map.of("sunder.target", "target-broker"))
                        .scenario()
                        .namedTarget()
                        .name());
    }

    @Test
    void rejectsInvalidAnnotations() {
        assertMessage(Both.class, "both a scenario and settings");
        assertMessage(Missing.class, "the library has: ");
        assertMessage(WrongInLineTwo.class, "settings of OrdersTest.loses:2:19: scenario.min-acknowledged: 'few'");
    }

    @Test
    void rejectsANonNumericSeed() {
        Exception error = assertThrows(
                ExtensionConfigurationException.class, () -> of(Plain.class, PLAIN, Map.of("sunder.seed", "x")));

        assertEquals("sunder.seed is 'x'; expected an integer", error.getMessage());
    }

    private static final class Inner {}

    @Test
    void aNestedTestNameIncludesTheEnclosingClasses() {
        assertEquals("TestSettingsTest.Inner.loses", TestSettings.name(Inner.class, "loses"));
    }

    @Test
    void aLongNameIsTruncatedToAValidDirectoryName() {
        String longest = "a".repeat(99);
        RunSettings settings = TestSettings.of(
                Plain.class.getAnnotation(SunderTest.class), "OrdersTest." + longest, PLAIN, key -> Optional.empty());

        assertEquals("x" + longest, settings.scenario().name());
    }

    @SunderTest(
            clientTopics = {"payments", "invoices"},
            settings = "topics: [{name: orders, partitions: 4}, {name: payments, partitions: 1}]")
    private static final class ClientTopics {}

    @SunderTest(clientTopics = "orders")
    private static final class OnlyClientTopics {}

    @Test
    void anUnlistedClientTopicIsAddedWithTheSettingsOfTheFirstTopic() {
        assertEquals(
                List.of("orders 4", "payments 1", "invoices 4"),
                of(ClientTopics.class, PLAIN, Map.of()).scenario().topics().stream()
                        .map(topic -> topic.name() + " " + topic.partitions())
                        .toList());
    }

    @Test
    void theWorkloadHasATopicThatNoApplicationUses() {
        assertEquals(List.of("sunder-workload"), topicNames(Plain.class));
        assertEquals(List.of("sunder-workload", "orders"), topicNames(OnlyClientTopics.class));
    }

    private static List<String> topicNames(Class<?> test) {
        return of(test, PLAIN, Map.of()).scenario().topics().stream()
                .map(TopicSpec::name)
                .toList();
    }

    @SunderTest(
            topics =
                    @Topic(
                            name = "orders",
                            partitions = 2,
                            replicas = {2, 1},
                            config = "min.insync.replicas = 1"),
            clientTopics = "orders",
            properties = "num.replica.fetchers=2",
            producer = "acks=1")
    private static final class Typed {}

    @SunderTest(properties = "num.replica.fetchers: 2")
    private static final class NoPair {}

    @Test
    void theTypedAttributesBecomeTheScenario() {
        var scenario = of(Typed.class, PLAIN, Map.of()).scenario();

        assertEquals(List.of("orders", "sunder-workload"), topicNames(Typed.class));
        assertEquals(
                List.of(List.of(2, 1), List.of(2, 1)), scenario.topics().get(0).replicas());
        assertEquals("1", scenario.topics().get(0).config().get("min.insync.replicas"));
        assertEquals("2", scenario.cluster().properties().get("num.replica.fetchers"));
        assertEquals("1", scenario.workload().get(Workload.PRODUCER).get("acks"));
        assertMessage(NoPair.class, "expected NAME=VALUE");
    }

    @SunderTest(brokers = 5, properties = "log.roll.hours=1", producer = "acks=1", settings = """
            racks: [a, b, c]
            properties: {log.roll.ms: 500}
            workload: {rate: 50}
            """)
    private static final class Overridden {}

    @SunderTest(scenario = "quickstart", properties = "num.io.threads=3")
    private static final class OverriddenScenario {}

    @SunderTest(brokers = 100)
    private static final class TooManyBrokers {}

    @Test
    void theAttributesOverrideTheScenarioAsOptionsDo() {
        var scenario = of(Overridden.class, PLAIN, Map.of()).scenario();

        assertEquals(List.of("a", "b", "c", "a", "b"), Racks.of(scenario));
        assertEquals(
                List.of("log.roll.hours"),
                scenario.cluster().properties().keySet().stream()
                        .filter(name -> name.startsWith("log."))
                        .toList());
        assertEquals(50, scenario.workload().get(Workload.RATE));
        assertEquals(Map.of("acks", "1"), scenario.workload().get(Workload.PRODUCER));
        assertEquals(
                Map.of("num.io.threads", "3"),
                of(OverriddenScenario.class, PLAIN, Map.of())
                        .scenario()
                        .cluster()
                        .properties());
        assertMessage(TooManyBrokers.class, "@SunderTest(brokers)");
    }

    @SunderTest(
            racks = {"a", "b"},
            workload = WorkloadType.FOLLOWER_READ,
            rate = 0,
            producers = 2,
            consumers = 5,
            recordSize = 300,
            consumer = "max.poll.records=10")
    private static final class TypedWorkload {}

    @SunderTest(workload = WorkloadType.GROUP, settings = "workload: {rate: 70}")
    private static final class WorkloadBesideSettings {}

    @SunderTest(rate = 70, settings = "workload: {name: group}")
    private static final class RateBesideSettings {}

    @SunderTest(rate = -5)
    private static final class NegativeRate {}

    @Test
    void racksAndTheWorkloadNeedNoYaml() {
        var scenario = of(TypedWorkload.class, PLAIN, Map.of()).scenario();

        assertEquals(List.of("a", "b", "a"), Racks.of(scenario));
        assertEquals("follower-read", scenario.workload().kind().name());
        assertEquals(
                List.of(0, 2, 5, 300),
                Stream.of(Workload.RATE, Workload.PRODUCERS, Workload.CONSUMERS, Workload.RECORD_SIZE)
                        .map(scenario.workload()::get)
                        .toList());
        assertEquals("10", scenario.workload().get(Workload.CONSUMER).get("max.poll.records"));
        assertMessage(NegativeRate.class, "@SunderTest(rate)");
    }

    @Test
    void anAttributeKeepsTheOtherSettingsOfTheWorkload() {
        for (Class<?> annotated : List.of(WorkloadBesideSettings.class, RateBesideSettings.class)) {
            var workload = of(annotated, PLAIN, Map.of()).scenario().workload();

            assertEquals("group", workload.kind().name());
            assertEquals(70, workload.get(Workload.RATE));
        }
    }

    /** An application is described by its commands, which only a scenario has. */
    @Test
    void everyWorkloadButAnApplicationHasAType() {
        assertEquals(
                WorkloadParser.ALL.stream()
                        .map(kind -> kind.name())
                        .filter(name -> !name.equals("application"))
                        .toList(),
                Stream.of(WorkloadType.values())
                        .flatMap(type -> type.scenarioName().stream())
                        .toList());
    }

    @Test
    void theEngineIsChosenAsOnTheCommandLine() {
        assertEquals(new LinkEngine.Auto(), of(Plain.class, PLAIN, Map.of()).engine());
        assertEquals(
                new LinkEngine.Embedded(),
                of(Plain.class, PLAIN, Map.of("sunder.toxiproxy", "embedded")).engine());
    }

    private static void assertMessage(Class<?> annotated, String part) {
        String message = assertThrows(RuntimeException.class, () -> of(annotated, PLAIN, Map.of()))
                .getMessage();
        assertTrue(message.contains("OrdersTest.loses") && message.contains(part), message);
    }

    private static RunSettings of(Class<?> annotated, String uniqueId, Map<String, String> parameters) {
        return TestSettings.of(
                annotated.getAnnotation(SunderTest.class),
                "OrdersTest.loses",
                uniqueId,
                key -> Optional.ofNullable(parameters.get(key)));
    }
}
