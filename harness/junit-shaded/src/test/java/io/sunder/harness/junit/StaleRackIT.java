package io.sunder.harness.junit;

import static io.sunder.harness.junit.SunderAssertions.MONOTONIC_READS;
import static io.sunder.harness.junit.SunderAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * A stale replica wins an unclean election while consumers read from their racks. Uses no YAML and no other package.
 */
@SunderTest(
        topics =
                @Topic(
                        name = "payments",
                        config = {"min.insync.replicas=2", "unclean.leader.election.enable=true"}),
        racks = {"a", "b", "c"},
        workload = WorkloadType.FOLLOWER_READ,
        rate = 50)
@ResourceLock("Kafka clients of this JVM")
@Tag("scenarios")
class StaleRackIT {
    @Test
    void readersGoBack(Cluster cluster, Links links, Nemesis nemesis, Run run) {
        Partition payments = run.partition();
        Broker leader = cluster.awaitLeader(payments);
        List<Broker> followers = cluster.brokers().stream()
                .filter(broker -> !broker.equals(leader))
                .toList();
        Broker stale = followers.get(0);

        links.blackhole(stale.linkTo(leader).responses());
        cluster.awaitIsrSize(payments, 2);
        run.awaitAcknowledged(100);
        nemesis.halves(leader.and(followers.get(1)));
        cluster.awaitLeader(payments, stale);
        run.awaitAcknowledged(50);
        nemesis.heal();

        assertThat(run.history()).isInvalid().breaks(MONOTONIC_READS);
        assertThrows(AssertionError.class, () -> assertThat(run.history()).upholds(MONOTONIC_READS));
    }
}
