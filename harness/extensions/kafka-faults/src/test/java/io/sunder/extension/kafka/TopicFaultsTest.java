package io.sunder.extension.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.cluster.Deadline;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.fault.AdminException;
import io.sunder.harness.fault.FakeAdministrator;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.FaultException;
import io.sunder.harness.fault.FaultFixture;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.link.LinkMesh;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The faults that change a topic: their requests, witnesses and heals. */
class TopicFaultsTest {
    private final FaultFixture fixture = new FaultFixture();
    private final FakeAdministrator administrator = fixture.administrator;
    private final LinkMesh mesh = LinkMesh.embedded();
    private final FaultContext context = fixture.on(mesh);

    @AfterEach
    void close() {
        mesh.close();
    }

    private Injection prepare(String fault) {
        return FaultFixture.prepare(context, FaultFixture.read(fault, 1));
    }

    private boolean isReady(String fault) {
        return context.prepare(FaultFixture.read(fault, 1), () -> new SplittableRandom(1))
                .isPresent();
    }

    @Test
    void raisingTheMetadataVersionHasNoWitnessIfItIsAlreadyTheLatest() {
        Injection first = prepare("raise-metadata-version: latest");
        first.start();
        Injection second = prepare("raise-metadata-version: latest");
        second.start();

        assertEquals(Optional.of("finalized"), first.witness());
        assertEquals(Optional.empty(), second.witness());
    }

    @Test
    void clientsUseAddedPartitionsOnlyOnceTheControllerHasConfirmedThem() {
        administrator.trouble = Optional.of(new AdminException("no response"));
        Injection fault = prepare("add-partitions: {topic: orders, by: 1}");
        assertThrows(AdminException.class, fault::start);
        assertEquals(2, fixture.topics.count);
        assertEquals(Optional.empty(), fault.witness());
        assertFalse(isReady("recreate-topic: orders"));

        administrator.trouble = Optional.empty();
        fault.heal();
        fault.heal();
        assertEquals(3, administrator.partitionCount);
        assertEquals(3, fixture.topics.count);
        assertEquals(List.of("prepare", "prepare"), fixture.topics.steps);
        assertEquals(Optional.of("the topic orders grew from 2 to 3 partitions"), fault.witness());
        assertTrue(isReady("recreate-topic: orders"));
    }

    @Test
    void aTopicGrowsOnlyWithinThePartitionsThatItsClientsKnow() {
        assertThrows(ScenarioException.class, () -> FaultFixture.read("add-partitions: {topic: orders, to: 2}", 1));
        assertThrows(FaultException.class, prepare("add-partitions: {topic: orders, to: 5}")::start);
        assertEquals(2, administrator.partitionCount);
        Scenario growing = ScenarioFile.parse("s", """
                name: s
                topics: [{name: orders, partitions: 2}, {name: other, partitions: 1}]
                faults:
                  - {at: 1s, add-partitions: {topic: orders, by: 1}}
                  - {at: 1s, add-partitions: {topic: orders, to: 4}}
                  - {at: 1s, add-partitions: {topic: other, to: 9}}
                """);
        assertEquals(5 + 9, growing.plannedPartitions().size());
    }

    @Test
    void theWitnessOfADeletionIsTheLogStartOffset() {
        administrator.ignoresChanges = true;
        Injection fault = prepare("delete-records: {partition: orders-1, keep: 10}");
        fault.start();
        assertEquals(Optional.empty(), fault.witness());

        administrator.logStarts.put("orders-1", 90L);
        assertEquals(Optional.of("the log of orders-1 started at offset 90"), fault.witness());
        assertFalse(isReady("delete-records: {partition: orders-1, keep: 10}"), "nothing is left to delete");
    }

    @Test
    void aDeletionFromATopicHasAWitnessOnlyOnceEveryPartitionHasLostItsRecords() {
        administrator.ignoresChanges = true;
        Injection fault = prepare("delete-records: {topic: orders, keep: 10}");
        fault.start();
        administrator.logStarts.put("orders-1", 90L);
        assertEquals(Optional.empty(), fault.witness());

        administrator.logStarts.put("orders-0", 90L);
        assertEquals(
                Optional.of("the log of orders-0 started at offset 90, and 1 more had lost records"), fault.witness());
    }

    @Test
    void aDeletionDeclaresItsOffsetsForTheCurrentIncarnation() {
        Injection late = prepare("delete-records: {partition: orders-0}");
        fixture.topics.incarnation = 2;
        assertThrows(FaultException.class, late::start);
        assertEquals(Map.of(), administrator.logStarts);
        assertEquals(
                100, prepare("delete-records: {partition: orders-0}").effects().deletedBefore("orders~2-0"));
    }

    @Test
    void aTopicIsCreatedOnlyAfterItsDeletionIsConfirmed() {
        fixture.topics.timesOut = true;
        Injection fault = prepare("recreate-topic: orders");
        assertThrows(AdminException.class, fault::start);
        assertThrows(AdminException.class, fault::heal);
        assertEquals(Optional.empty(), fault.witness());

        fixture.topics.timesOut = false;
        fault.heal();
        fault.heal();
        assertEquals(List.of("delete", "delete", "delete", "create"), fixture.topics.steps);
        assertTrue(fault.witness().orElseThrow().endsWith("created with the id " + new Uuid(7, 2)));
    }

    @Test
    void shuffledReplicasVaryInNumberAndReturn() throws InterruptedException {
        administrator.reassigning = true;
        Injection fault = prepare("shuffle-replicas: {topic: orders, every: 10ms}");
        fault.start();
        assertTrue(Deadline.after(Duration.ofSeconds(60))
                .await(() -> administrator.moves.size() >= 20, Duration.ofMillis(10)));
        fault.heal();

        Set<Integer> sizes = administrator.moves.stream()
                .flatMap(round -> round.values().stream())
                .map(target -> target.map(List::size).orElse(0))
                .collect(Collectors.toSet());
        assertEquals(Set.of(0, 2, 3), sizes, "0 is a cancellation");
        Optional<List<Integer>> original = Optional.of(List.of(1, 2, 3));
        assertEquals(Map.of("orders-0", original, "orders-1", original), administrator.moves.getLast());
        assertTrue(fault.witness().isPresent());
    }

    @Test
    void reorderedReplicasAreNoWitnessOfAMove() throws InterruptedException {
        fixture.roles.brokers = List.of(1, 2);
        administrator.replicas = List.of(1, 2);
        Injection fault = prepare("shuffle-replicas: {topic: orders, every: 10ms}");
        fault.start();
        assertTrue(Deadline.after(Duration.ofSeconds(60))
                .await(() -> administrator.moves.size() >= 3, Duration.ofMillis(10)));
        fault.heal();

        assertEquals(Optional.empty(), fault.witness());
    }
}
