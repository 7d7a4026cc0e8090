package io.sunder.extension.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.sunder.extension.kafka.admin.ConfigFault;
import io.sunder.extension.kafka.admin.ReassignFault;
import io.sunder.extension.kafka.admin.ThrottleReplicationFault;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultFixture;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.Selector.ById;
import io.sunder.harness.fault.nemesis.InjectedFault;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.ScheduleFile;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KafkaFaultsInScenariosTest {

    @Test
    void readsAdminFaults() {
        assertEquals(
                new ReassignFault("orders-0", new ReassignFault.Replicas(List.of(3, 1))),
                fault("reassign: {partition: orders-0, to: [3, 1]}"));
        assertEquals(
                new ReassignFault("orders-0", ReassignFault.Move.ROTATE),
                fault("reassign: {partition: orders-0, to: rotate}"));
        assertEquals(
                new ThrottleReplicationFault("orders-0", 20_000),
                fault("throttle-replication: {partition: orders-0, bytes-per-second: 20000}"));
        assertEquals(
                ConfigFault.ofTopic("orders", Map.of("flush.messages", "1")),
                fault("config: {topic: orders, set: {flush.messages: 1}}"));
        assertEquals(
                ConfigFault.ofBrokers(Optional.empty(), Map.of("num.io.threads", "4")),
                fault("config: {brokers: all, set: {num.io.threads: 4}}"));
        assertEquals(
                ConfigFault.ofBrokers(Optional.of(new ById(2)), Map.of("num.io.threads", "4")),
                fault("config: {brokers: 2, set: {num.io.threads: 4}}"));
    }

    private static Fault fault(String text) {
        return FaultFixture.read(text, 1);
    }

    /** Covers secrets in the scenario and in faults, both as planned and as injected. */
    @Test
    void secretsStayOutOfTheSavedSchedule() {
        Scenario scenario = ScenarioFile.parse("s", """
                name: s
                properties: {listener.name.client.plain.sasl.jaas.config: hunter2}
                workload: {producer: {sasl.jaas.config: hunter2}}
                faults: [{id: f1, at: 1s, config: {brokers: any, set: {ssl.keystore.password: hunter2}}}]
                """);
        Fault injected =
                ConfigFault.ofBrokers(Optional.of(new Selector.ById(1)), Map.of("ssl.keystore.password", "hunter2"));
        RunSettings settings =
                new RunSettings(scenario, Path.of("store"), new LinkEngine.Embedded(), Duration.ofSeconds(33));
        String text = new ScheduleFile(settings, key -> List.of())
                .text(
                        List.of(new InjectedFault(
                                "f1",
                                injected.name(),
                                Optional.empty(),
                                Optional.of(injected),
                                List.of("broker-1"),
                                Duration.ofSeconds(1),
                                Optional.of(Duration.ofSeconds(2)),
                                Optional.empty(),
                                Optional.empty())),
                        Duration.ofSeconds(9),
                        Map.of());

        assertFalse(text.contains("hunter2"), text);
        assertEquals(4, text.split("\\[hidden]", -1).length - 1, text);
    }
}
