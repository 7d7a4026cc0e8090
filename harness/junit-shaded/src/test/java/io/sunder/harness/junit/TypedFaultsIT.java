package io.sunder.harness.junit;

import static io.sunder.harness.junit.SunderAssertions.DURABILITY;
import static io.sunder.harness.junit.SunderAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Injects each fault of the core that has a method of its own. */
@Tag("integration")
@ResourceLock("Kafka clients of this JVM")
class TypedFaultsIT {

    /** The example of the guide, except that it expects the loss. */
    @Test
    @SunderTest(
            topics =
                    @Topic(
                            name = "orders",
                            config = {"min.insync.replicas=1", "unclean.leader.election.enable=true"}),
            require = "contract")
    void thePartitionOfTheTutorialLosesRecords(Cluster cluster, Links links, Nemesis nemesis, Run run) {
        Partition orders = run.partition();
        Broker leader = cluster.awaitLeader(orders);

        links.cut(orders.followers().linkTo(leader));
        cluster.awaitIsrSize(orders, 1);
        run.awaitAcknowledged(100);
        nemesis.kill(leader);
        cluster.awaitNewLeader(orders, leader);
        nemesis.heal();

        assertThat(run.history()).isValid().breaks(DURABILITY);
    }

    @Test
    @SunderTest(target = "target-broker", rate = 100)
    void eachMethodHasAnEffect(Cluster cluster, Links links, Nemesis nemesis, Run run) {
        Partition partition = run.partition();
        Link fetch = partition.follower().linkTo(partition.leader());
        Messages sends = partition
                .leader()
                .linkFromClients()
                .requests(Api.PRODUCE)
                .of(partition)
                .first(1);
        Duration brief = Duration.ofMillis(50);
        List<Supplier<ActiveFault>> faults = List.of(
                () -> links.blackhole(fetch.responses()),
                () -> links.stall(fetch.requests()),
                () -> links.delay(fetch, brief, brief),
                () -> links.losePackets(fetch, 50),
                () -> links.throttle(fetch, 1),
                () -> links.throttle(fetch, 1, Links.Per.NODE),
                () -> links.reset(fetch, brief),
                () -> links.silence(fetch),
                () -> links.hold(fetch.responses(Api.FETCH)),
                () -> links.delay(sends, brief),
                () -> links.drop(sends),
                () -> links.close(sends),
                () -> links.fail(sends, ErrorCode.NOT_ENOUGH_REPLICAS),
                () -> nemesis.elect(partition.inSyncFollower(), partition),
                () -> nemesis.isolate(partition.follower()),
                () -> nemesis.halves(partition.follower().and(Nodes.controller())),
                () -> nemesis.pause(partition.follower().and(Nodes.controller())),
                () -> nemesis.stop(Nodes.anyBroker()));

        assertEachHasAnEffect(faults, cluster, nemesis, run);
    }

    @Test
    @SunderTest(target = "target-broker", rate = 100, settings = "workload: {client-groups: {east: {producers: 1}}}")
    void aClientGroupHasLinksOfItsOwn(Cluster cluster, Links links, Nemesis nemesis, Run run) {
        ClientGroup east = new ClientGroup("east");
        Broker leader = cluster.awaitLeader(run.partition());
        run.awaitAcknowledged(20);
        Duration each = Duration.ofMillis(200);

        nemesis.repeat(
                2,
                each,
                each.multipliedBy(2),
                () -> links.stall(east.linkTo(leader)).awaitEffect());
        nemesis.halves(run.partition().follower(), east).awaitEffect().heal();

        List<String> ofGroup = List.of("client-east>" + leader.id());
        assertEquals(ofGroup, nemesis.faults().get(1).targets());
        assertTrue(nemesis.faults().get(2).targets().containsAll(ofGroup));
        assertFalse(nemesis.faults().get(2).targets().contains("client>" + leader.id()));
        assertThrows(IllegalArgumentException.class, () -> cluster.bootstrapServers(new ClientGroup("west")));
        assertThat(run.history()).isValid();
    }

    static void assertEachHasAnEffect(List<Supplier<ActiveFault>> faults, Cluster cluster, Nemesis nemesis, Run run) {
        for (Supplier<ActiveFault> fault : faults) {
            run.awaitAcknowledged(20);
            cluster.awaitIsrSize(run.partition(), 3);
            fault.get().awaitEffect().heal();
        }

        assertEquals(faults.size(), nemesis.faults().size());
        assertThat(run.history()).isValid();
    }
}
