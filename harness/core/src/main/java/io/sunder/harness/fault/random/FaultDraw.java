package io.sunder.harness.fault.random;

import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.Selector.ClusterRole;
import io.sunder.harness.fault.Selector.PartitionRole;
import io.sunder.histories.history.PartitionName;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/** The inputs of a {@link FaultTemplate}: a partition, randomly chosen nodes, and further random choices. */
public final class FaultDraw extends RandomDraws {
    /** All orders of the three brokers of a hunt. */
    public static final List<List<Integer>> BROKER_ORDERS = List.of(
            List.of(1, 2, 3), List.of(1, 3, 2), List.of(2, 1, 3), List.of(2, 3, 1), List.of(3, 1, 2), List.of(3, 2, 1));

    /** The numbers of three partitions with different leaders, which the elections in the background mostly spare. */
    static final List<Integer> QUIET_PARTITIONS = List.of(0, 3, 4);

    /** The partition to target, as {@code topic-number}. */
    public final String partition;

    /** The main target. */
    final Selector broker;

    /** A broker that certainly has a replica of the partition. */
    final Selector replica;

    /** A broker that can be elected leader of the partition. */
    final Selector candidate;

    /** A broker that {@link #follower} and {@link #followers} fetch from. */
    final Selector leader;

    final Selector follower;
    final Selector followers;
    final Selector controller;

    private final Set<Precondition> episode;

    /** Chooses nodes by their roles for one partition, preferring the leader. Roles are resolved at injection. */
    public FaultDraw(String partition, RandomDraws draws) {
        super(draws.generator());
        this.partition = partition;
        episode = Set.of();
        leader = role(PartitionRole.LEADER);
        candidate = role(PartitionRole.ISR_FOLLOWER);
        followers = role(PartitionRole.FOLLOWERS);
        follower = List.of(candidate, role(PartitionRole.FOLLOWER), followers).get(index(5, 3, 2));
        broker = oneOf(leader, leader, candidate, new Selector.ByClusterRole(ClusterRole.ANY));
        replica = oneOf(leader, candidate);
        controller = new Selector.ByClusterRole(ClusterRole.CONTROLLER);
    }

    /**
     * Chooses brokers by id, in a cluster of the brokers 1 to 3. The only controller is chosen by its id too, so that
     * it can be selected while it is down.
     *
     * @param topic a topic with a partition for each of the {@link #BROKER_ORDERS}, so that every broker has every role
     * @param episode the properties of the episode
     */
    public FaultDraw(String topic, Set<Precondition> episode, RandomGenerator random) {
        super(random);
        this.episode = Set.copyOf(episode);
        // Only two partitions are used, so that operations on a single partition often coincide.
        partition = topic + "-" + oneOf(0, 3);
        List<Integer> order = elementOf(BROKER_ORDERS);
        broker = new Selector.ById(order.get(0));
        leader = broker;
        replica = broker;
        candidate = broker;
        follower = new Selector.ById(order.get(1));
        followers = Selector.of(order.subList(1, 3));
        controller = episode.contains(Precondition.QUORUM)
                ? new Selector.ByClusterRole(ClusterRole.CONTROLLER)
                : new Selector.ById(101);
    }

    private Selector role(PartitionRole role) {
        return new Selector.ByPartitionRole(role, partition);
    }

    /** Returns whether the fault is for a hunt's episode with this property. */
    boolean has(Precondition property) {
        return episode.contains(property);
    }

    /** Returns the topic of the partition. */
    public String topic() {
        return PartitionName.topicOf(partition);
    }
}
