package io.sunder.harness.fault.random;

import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.Selector.ClusterRole;
import io.sunder.harness.fault.Selector.PartitionRole;
import io.sunder.histories.history.PartitionName;
import java.util.List;
import java.util.random.RandomGenerator;

/** The inputs of a random fault: a partition, randomly chosen nodes, and further random choices. */
public class FaultDraw extends RandomDraws {

    /** The partition to target, as {@code topic-number}. */
    public final String partition;

    /** The main target. */
    public final Selector broker;

    /** A broker that certainly has a replica of the partition. */
    public final Selector replica;

    /** A broker that can be elected leader of the partition. */
    public final Selector candidate;

    /** A broker that {@link #follower} and {@link #followers} fetch from. */
    public final Selector leader;

    public final Selector follower;
    public final Selector followers;
    public final Selector controller;

    /** The names of the workload's client groups. */
    public final List<String> clientGroups;

    /** Chooses nodes by their roles for one partition, preferring the leader. Roles are resolved at injection. */
    @SuppressWarnings("this-escape") // the draws use only the fields that are already set
    public FaultDraw(String partition, List<String> clientGroups, RandomDraws draws) {
        super(draws.generator());
        this.clientGroups = List.copyOf(clientGroups);
        this.partition = partition;

        leader = role(PartitionRole.LEADER);
        candidate = role(PartitionRole.ISR_FOLLOWER);
        followers = role(PartitionRole.FOLLOWERS);
        follower = List.of(candidate, role(PartitionRole.FOLLOWER), followers).get(index(5, 3, 2));
        broker = oneOf(leader, leader, candidate, new Selector.ByClusterRole(ClusterRole.ANY));
        replica = oneOf(leader, candidate);
        controller = new Selector.ByClusterRole(ClusterRole.CONTROLLER);
    }

    /** Takes one broker as the main target, the leader and the candidate, and the others as its followers. */
    protected FaultDraw(
            String partition,
            List<Integer> brokers,
            Selector controller,
            List<String> clientGroups,
            RandomGenerator random) {
        super(random);
        this.clientGroups = List.copyOf(clientGroups);
        this.partition = partition;
        this.controller = controller;
        broker = new Selector.ById(brokers.get(0));
        leader = broker;
        replica = broker;
        candidate = broker;
        follower = new Selector.ById(brokers.get(1));
        followers = Selector.of(brokers.subList(1, brokers.size()));
    }

    private Selector role(PartitionRole role) {
        return new Selector.ByPartitionRole(role, partition);
    }

    /** Returns the topic of the partition. */
    public String topic() {
        return PartitionName.topicOf(partition);
    }
}
