package io.sunder.extension.kafka;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.extension.kafka.admin.ConfigFault;
import io.sunder.extension.kafka.admin.ReassignFault;
import io.sunder.extension.kafka.admin.ShuffleLeadersFault;
import io.sunder.extension.kafka.admin.ThrottleReplicationFault;
import io.sunder.harness.fault.Administrator.SettingsOwner;
import io.sunder.harness.fault.FakeAdministrator;
import io.sunder.harness.fault.FakeCluster;
import io.sunder.harness.fault.FakeRoles;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.FaultException;
import io.sunder.harness.fault.FaultFixture;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.admin.ElectFault;
import io.sunder.harness.link.LinkMesh;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AdminFaultsTest {
    private static final SettingsOwner ORDERS = new SettingsOwner.Topic("orders");
    private static final SettingsOwner BROKERS = new SettingsOwner.AllBrokers();
    private static final Fault ROTATION = new ReassignFault("orders-0", ReassignFault.Move.ROTATE);
    private static final Fault SHUFFLE = new ShuffleLeadersFault("orders", Duration.ofMillis(10));
    private static final Fault FLUSHING = ConfigFault.ofTopic("orders", Map.of("flush.messages", "1", "flush.ms", "9"));
    private static final Fault THROTTLE = new ThrottleReplicationFault("orders-0", 1000);

    private final FakeAdministrator administrator = new FakeAdministrator();
    private final FakeRoles roles = new FakeRoles();
    private final LinkMesh mesh = LinkMesh.embedded();
    private final FaultContext context = new FaultContext(new FakeCluster(), mesh, roles, administrator);

    @AfterEach
    void close() {
        mesh.close();
    }

    private Injection build(Fault fault) {
        return FaultFixture.prepare(context, fault);
    }

    @Test
    void aReassignmentIsRevertedByTheHeal() {
        Injection fault = build(ROTATION);
        assertTrue(fault.witness().isEmpty());
        fault.start();

        assertEquals(Optional.of("orders-0 moved from [1, 2, 3] to [2, 3, 1]"), fault.witness());
        fault.heal();
        fault.heal();
        assertEquals(List.of(1, 2, 3), administrator.replicas);
        assertTrue(fault.witness().isPresent(), "it had moved");
    }

    @Test
    void aReassignmentInProgressIsAWitness() {
        Injection fault = build(ROTATION);
        fault.start();
        administrator.reassigning = true;
        assertEquals(Optional.of("orders-0 was moving from [1, 2, 3] to [2, 3, 1]"), fault.witness());
    }

    @Test
    void aReassignmentThatTimedOutIsReverted() {
        administrator.trouble = Optional.of(new IllegalStateException("no response"));
        Injection fault = build(ROTATION);
        assertThrows(IllegalStateException.class, fault::start);
        assertEquals(List.of(2, 3, 1), administrator.replicas);

        administrator.trouble = Optional.empty();
        fault.heal();
        assertEquals(List.of(1, 2, 3), administrator.replicas);
    }

    @Test
    void onlyOneFaultMovesAPartitionAtATime() {
        Injection first = build(ROTATION);
        Injection second = build(ROTATION);
        first.start();
        assertThrows(FaultException.class, second::start);
        second.heal();
        assertEquals(List.of(2, 3, 1), administrator.replicas, "the first fault is unaffected");
        first.heal();

        Injection third = build(ROTATION);
        third.start();
        assertEquals(List.of(2, 3, 1), administrator.replicas);
    }

    /** An election reorders the replicas, so it and the heal of a reassignment would undo each other. */
    @Test
    void noElectionIsHeldDuringAReassignment() {
        Injection move = build(ROTATION);
        move.start();
        Injection election = build(new ElectFault("orders-0", new Selector.ById(2)));
        assertThrows(FaultException.class, election::start);
        assertEquals(List.of(2, 3, 1), administrator.replicas);
        move.heal();

        Injection later = build(new ElectFault("orders-0", new Selector.ById(2)));
        later.start();
        assertEquals(List.of(2, 1, 3), administrator.replicas);
        build(ROTATION).start();
        assertEquals(List.of(3, 2, 1), administrator.replicas, "an election releases its lock");
    }

    @Test
    void aShuffleElectsOnlyInSyncFollowersAndStopsAtTheHeal() {
        roles.isr = List.of(1, 3);
        Injection shuffle = build(SHUFFLE);
        shuffle.start();
        await().atMost(60, SECONDS).until(() -> administrator.rounds.size() >= 3);
        assertThrows(FaultException.class, build(ROTATION)::start);
        shuffle.heal();
        shuffle.heal();

        int rounds = administrator.rounds.size();
        assertEquals(Set.of(Map.of("orders-0", List.of(3, 1, 2))), Set.copyOf(administrator.rounds));
        await().atMost(60, SECONDS).during(Duration.ofMillis(150)).until(() -> administrator.rounds.size() == rounds);
        assertEquals(Optional.of("the controller held " + rounds + " elections"), shuffle.witness());
        build(ROTATION).start();
    }

    @Test
    void aShuffleElectsEvenIfChanceDrawsNoPartition() {
        Injection shuffle = SHUFFLE.inject(context, () -> 0L).orElseThrow();
        shuffle.start();
        await().atMost(60, SECONDS).until(() -> shuffle.witness().isPresent());
        shuffle.heal();

        assertEquals(Optional.of("the controller held 1 election"), shuffle.witness());
    }

    @Test
    void aShuffleLeavesItsExceptionsToOtherFaults() {
        roles.partitions = List.of("orders-0", "orders-1");
        Injection shuffle = build(new ShuffleLeadersFault("orders", Duration.ofMillis(10), List.of("orders-0")));
        shuffle.start();
        build(ROTATION).start();
        await().atMost(60, SECONDS).until(() -> administrator.rounds.size() >= 10);
        shuffle.heal();

        administrator.rounds.forEach(round -> assertEquals(Set.of("orders-1"), round.keySet()));
    }

    @Test
    void aShuffleWithRejectedElectionsContinuesWithoutAWitness() {
        administrator.trouble = Optional.of(new IllegalStateException("refused"));
        Injection shuffle = build(SHUFFLE);
        shuffle.start();
        await().atMost(60, SECONDS).until(() -> administrator.rounds.size() >= 3);
        shuffle.heal();
        assertEquals(Optional.empty(), shuffle.witness());
    }

    /**
     * During a reassignment, metadata lists old and new replicas. Using that list would leave four instead of three.
     */
    @Test
    void aMoveDuringAMoveKeepsTheNumberOfReplicas() {
        FakeRoles moving = new FakeRoles();
        moving.replicas = List.of(3, 1, 2, 4);
        administrator.replicas = List.of(3, 1, 2);
        FaultContext during = new FaultContext(new FakeCluster(), mesh, moving, administrator);
        var settled = (ReassignFault) ROTATION.resolve(during, new SplittableRandom(1));
        assertEquals(3, ((ReassignFault.Replicas) settled.goal()).ids().size());
    }

    @Test
    void settingsAreRestoredOrDeleted() {
        administrator.settings.put(ORDERS, new HashMap<>(Map.of("flush.ms", "7", "retention.ms", "5")));
        Injection fault = build(FLUSHING);
        assertTrue(fault.witness().isEmpty());
        fault.start();

        assertEquals(Optional.of("topic orders reported the settings {flush.messages=1, flush.ms=9}"), fault.witness());
        fault.heal();
        fault.heal();
        assertEquals(Map.of("flush.ms", "7", "retention.ms", "5"), administrator.settings(ORDERS));
    }

    @Test
    void settingsWhoseChangeFailedHalfWayAreRestored() {
        administrator.trouble = Optional.of(new IllegalStateException("no response"));
        Injection fault = build(FLUSHING);
        assertThrows(IllegalStateException.class, fault::start);
        administrator.trouble = Optional.empty();
        fault.heal();
        assertEquals(Map.of(), administrator.settings(ORDERS));
    }

    /** Otherwise the next fault would save this fault's values as the originals, and restore them. */
    @Test
    void aSettingStaysLockedUntilItIsRestored() {
        FakeAdministrator unreachable = new FakeAdministrator() {
            @Override
            public void change(SettingsOwner owner, Map<String, Optional<String>> changes) {
                if (trouble.isPresent()) {
                    throw trouble.get();
                }
                super.change(owner, changes);
            }
        };
        FaultContext some = new FaultContext(new FakeCluster(), mesh, roles, unreachable);
        Injection first = FaultFixture.prepare(some, FLUSHING);
        Injection second = FaultFixture.prepare(some, FLUSHING);
        first.start();
        unreachable.trouble = Optional.of(new IllegalStateException("no controller"));
        assertThrows(IllegalStateException.class, first::heal);
        unreachable.trouble = Optional.empty();
        assertThrows(FaultException.class, second::start);
        second.heal();

        first.heal();
        assertEquals(Map.of(), unreachable.settings(ORDERS));
        Injection third = FaultFixture.prepare(some, FLUSHING);
        third.start();
        third.heal();
        assertEquals(Map.of(), unreachable.settings(ORDERS));
    }

    @Test
    void twoFaultsCannotChangeTheSameSetting() {
        build(FLUSHING).start();
        Injection second = build(ConfigFault.ofTopic("orders", Map.of("flush.ms", "3")));
        assertThrows(FaultException.class, second::start);
        second.heal();
        assertEquals("9", administrator.settings(ORDERS).get("flush.ms"));
    }

    @Test
    void aThrottleIsSetAtLeaderAndFollowersAndIsGoneAfterwards() {
        Injection fault = build(THROTTLE);
        fault.start();

        assertEquals(
                Map.of("leader.replication.throttled.rate", "1000", "follower.replication.throttled.rate", "1000"),
                administrator.settings(BROKERS));
        assertEquals(
                Map.of(
                        "leader.replication.throttled.replicas",
                        "0:1,0:2,0:3",
                        "follower.replication.throttled.replicas",
                        "0:1,0:2,0:3"),
                administrator.settings(ORDERS));
        assertTrue(fault.witness().isEmpty(), "all replicas are in sync, so none is throttled");
        fault.heal();
        fault.heal();
        assertEquals(Map.of(), administrator.settings(BROKERS));
        assertEquals(Map.of(), administrator.settings(ORDERS));
    }

    @Test
    void aPartlyAppliedThrottleIsRemoved() {
        administrator.trouble = Optional.of(new IllegalStateException("no response"));
        Injection fault = build(THROTTLE);
        assertThrows(IllegalStateException.class, fault::start);
        administrator.trouble = Optional.empty();
        fault.heal();
        assertEquals(Map.of(), administrator.settings(BROKERS));
    }

    @Test
    void anUncleanElectionWaitsUntilThePartitionHasNoLeader() {
        Fault unclean = new ElectFault.ByType("orders-0", ElectFault.Type.UNCLEAN);
        assertTrue(context.prepare(unclean, () -> new SplittableRandom(1)).isEmpty());
        roles.leader = OptionalInt.empty();
        Injection fault = build(unclean);
        assertTrue(fault.witness().isEmpty());
        fault.start();
        fault.heal();

        assertEquals(List.of("unclean orders-0"), administrator.elections);
        assertEquals(Optional.of("the controller held an unclean election of orders-0"), fault.witness());
        assertEquals(List.of("orders-0"), fault.targets());
    }

    @Test
    void aPreferredElectionThatIsRefusedHasNoWitness() {
        administrator.trouble = Optional.of(new IllegalStateException("it leads already"));
        Injection fault = build(new ElectFault.ByType("orders-0", ElectFault.Type.PREFERRED));
        assertThrows(IllegalStateException.class, fault::start);
        fault.heal();
        assertTrue(fault.witness().isEmpty());
    }

    @Test
    void brokerSettingsApplyPerBrokerOrClusterWide() {
        Map<String, String> threads = Map.of("num.io.threads", "4");
        Injection each = build(ConfigFault.ofBrokers(Selector.parse("followers(orders-0)"), threads));
        each.start();
        assertEquals(List.of("broker-2", "broker-3"), each.targets());
        assertEquals(threads, administrator.settings(new SettingsOwner.Broker(3)));

        Injection all = build(ConfigFault.ofBrokers(Optional.empty(), threads));
        all.start();
        assertEquals(threads, administrator.settings(BROKERS));
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"random", "rotate"})
    void aPreparedReassignmentHasExplicitReplicas(String goal) {
        Fault settled = context.prepare(
                        FaultFixture.read("reassign: {partition: orders-0, to: " + goal + "}", 1),
                        () -> new SplittableRandom(1))
                .orElseThrow()
                .fault();
        assertTrue(
                settled instanceof ReassignFault move && move.goal() instanceof ReassignFault.Replicas,
                settled.toString());
    }
}
