package io.sunder.extension.kafka;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.sunder.extension.kafka.clock.ClockSkewFault;
import io.sunder.extension.kafka.disk.DiskFullFault;
import io.sunder.harness.broker.Target;
import io.sunder.harness.cluster.BrokerCluster;
import io.sunder.harness.cluster.ClusterNode.NodeState;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.cluster.ClusterSpec.FaultSupport;
import io.sunder.harness.cluster.RunningCluster;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.fault.AdminRoles;
import io.sunder.harness.fault.FakeAdministrator;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.RunningKafka;
import io.sunder.harness.fault.Selector;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Disk and clock faults on real nodes. */
abstract class KafkaMachineFaults {
    private static final int BYTES = 32 << 20;
    private static final Duration SOON = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    private final RunningKafka.Starter starter;
    private boolean clocked = true;

    KafkaMachineFaults(RunningKafka.Starter starter) {
        this.starter = starter;
    }

    @Test
    void aFullDiskStopsABrokerAndAFastClockShiftsItsTimestamps() throws Exception {
        try (RunningKafka running = start()) {
            BrokerCluster cluster = running.cluster();
            assertTrue(!cluster.checkMesh().isEmpty());
            Map<String, Object> reach = Map.of("bootstrap.servers", cluster.bootstrapServers(), "acks", "all");
            try (Admin admin = Admin.create(reach);
                    KafkaProducer<String, String> producer =
                            new KafkaProducer<>(reach, new StringSerializer(), new StringSerializer())) {
                RunningCluster.create(
                        admin,
                        new NewTopic("orders", Map.of(0, List.of(1, 2, 3)))
                                .configs(Map.of("message.timestamp.type", "LogAppendTime")));
                AdminRoles roles = new AdminRoles(admin, "orders");
                await().atMost(SOON).until(() -> roles.isr("orders-0").size() == 3);
                send(producer, 20);
                Injection full =
                        running.prepare(new DiskFullFault(new Selector.ById(3), 32), roles, new FakeAdministrator());
                full.start();
                await().atMost(SOON).until(() -> {
                    send(producer, 5);
                    return full.witness().isPresent();
                });
                await().atMost(SOON).until(() -> cluster.state(3) == NodeState.CRASHED);
                full.heal();
                full.heal();

                assertEquals(NodeState.RUNNING, cluster.state(3));
                assertTrue(full.witness().orElseThrow().startsWith("the disk of broker-3 was filled completely"));
                await().atMost(SOON).until(() -> roles.isr("orders-0").size() == 3);
                send(producer, 5);
                assumeTrue(clocked, "there is no libfaketime, see .ci/install");
                aFastClockStampsRecords(running, roles, producer);
            }
        }
        assertTrue(Files.exists(directory.resolve("nodes/broker-3/data/orders-0")), "its data were copied out");
    }

    /** With LogAppendTime, a broker timestamps records by its own clock. */
    private static void aFastClockStampsRecords(
            RunningKafka running, AdminRoles roles, KafkaProducer<String, String> producer) throws Exception {
        int leader = roles.leader("orders-0").orElseThrow();
        assertTrue(Math.abs(aheadMs(producer)) < 5000, "it begins with the true time");
        Injection skew = running.prepare(
                new ClockSkewFault(new Selector.ById(leader), Duration.ofMinutes(10)), roles, new FakeAdministrator());
        skew.start();
        await().atMost(SOON).until(() -> skew.witness().isPresent());

        assertTrue(Math.abs(aheadMs(producer) - 600_000) < 5000, "ten minutes fast");
        String witness = skew.witness().orElseThrow();
        assertTrue(witness.matches("broker-" + leader + " reported a time (599|600)\\d{3} ms ahead"), witness);
        skew.heal();
        skew.heal();
        await().atMost(SOON).until(() -> Math.abs(aheadMs(producer)) < 5000);
    }

    /** Without libfaketime, the run is rejected before anything starts. */
    private RunningKafka start() {
        try {
            return starter.start(
                    ClusterSpec.of(Target.parse("kafka"))
                            .withFaultSupport(new FaultSupport(List.of(), OptionalLong.of(BYTES), clocked)),
                    directory);
        } catch (ClusterException e) {
            if (!clocked || !String.valueOf(e.getMessage()).contains("there is no libfaketime")) {
                throw e;
            }
            clocked = false;
            return start();
        }
    }

    private static long aheadMs(KafkaProducer<String, String> producer) throws Exception {
        return producer.send(new ProducerRecord<>("orders", 0, "k", "v"))
                        .get(30, TimeUnit.SECONDS)
                        .timestamp()
                - System.currentTimeMillis();
    }

    private static void send(KafkaProducer<String, String> producer, int records) throws Exception {
        for (int i = 0; i < records; i++) {
            producer.send(new ProducerRecord<>("orders", 0, "k", "x".repeat(1000)))
                    .get(30, TimeUnit.SECONDS);
        }
    }
}
