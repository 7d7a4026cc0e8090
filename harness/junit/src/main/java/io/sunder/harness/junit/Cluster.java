package io.sunder.harness.junit;

import io.sunder.harness.cluster.ClientAccess;
import io.sunder.harness.run.phase.RunListener.LiveRun;
import io.sunder.histories.history.PartitionName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** A read-only view of the cluster under test. Use {@link Nemesis} and {@link Links} to inject faults. */
public final class Cluster {
    /** The state of a node's process. */
    public enum NodeState {
        /** The process is running. */
        RUNNING,
        /** The process is suspended by a fault. */
        PAUSED,
        /** The process has not been started, or was stopped or killed by a fault. */
        STOPPED,
        /** The process exited unexpectedly. */
        CRASHED
    }

    private final Supplier<TestRun> run;
    private final Supplier<ClientAccess> access;

    Cluster(TestRun run) {
        this(() -> run, run::access);
    }

    Cluster(Supplier<TestRun> run, Supplier<ClientAccess> access) {
        this.run = run;
        this.access = access;
    }

    /**
     * Returns the cluster that all tests of a running class with {@link SunderTest} share, and starts it on the first
     * call. That is the same as a parameter of a {@code @BeforeAll} method, for code that cannot have parameters, such
     * as Spring's {@code @DynamicPropertySource}.
     *
     * @throws IllegalStateException if JUnit is not running that class
     */
    public static Cluster of(Class<?> testClass) {
        return SunderExtension.sharedBy(testClass);
    }

    /**
     * Returns {@code bootstrap.servers} for the test's own clients, which connect through the links {@code client>j}.
     * Their acknowledged writes are checked. They must not write to the topics of the workload; see
     * {@link SunderTest#clientTopics}.
     */
    public String bootstrapServers() {
        return access.get().bootstrapServers();
    }

    /**
     * Returns {@code bootstrap.servers} for those of the test's own clients that are in a group.
     *
     * @throws IllegalArgumentException if the workload has no such group
     */
    public String bootstrapServers(ClientGroup group) {
        return run.get().bootstrapServers(group.name());
    }

    /**
     * Returns {@link #bootstrapServers()} as a client property, with those that the scenario's {@code security} needs.
     */
    public Map<String, Object> clientProperties() {
        return new HashMap<>(access.get().properties());
    }

    /** Returns the brokers, in the order of their ids. */
    public List<Broker> brokers() {
        return run.get().liveOrEnded().roles().brokers().stream()
                .map(Broker::new)
                .toList();
    }

    /**
     * Returns the leader of a partition, or empty while no leader is known.
     *
     * @throws IllegalArgumentException if the run's topics have no such partition
     */
    public Optional<Broker> leader(Partition partition) {
        return view(partition).leader();
    }

    /**
     * Returns the in-sync replicas of a partition, or an empty list while they are not known.
     *
     * @throws IllegalArgumentException if the run's topics have no such partition
     */
    public List<Broker> isr(Partition partition) {
        return view(partition).isr();
    }

    private PartitionView view(Partition partition) {
        LiveRun live = run.get().live();
        String actual = known(
                live.scenario().names().actual(partition.toString()),
                live.roles().partitions());
        return PartitionView.of(new Partition(PartitionName.topicOf(actual), partition.number()), live.roles());
    }

    /**
     * Waits until a partition has a leader, and returns it. Like all waits, it logs what it sees once it has taken five
     * seconds, and fails the test after two minutes.
     */
    public Broker awaitLeader(Partition partition) {
        return await("a leader", partition, now -> now.leader().isPresent())
                .leader()
                .orElseThrow();
    }

    /** Waits until a given broker leads a partition, whichever others lead it first. */
    public void awaitLeader(Partition partition, Broker wanted) {
        await("the election of " + wanted, partition, now -> now.leader().equals(Optional.of(wanted)));
    }

    /** Waits until another broker than {@code old} leads a partition, and returns it. */
    public Broker awaitNewLeader(Partition partition, Broker old) {
        Predicate<PartitionView> replaced =
                now -> now.leader().filter(Predicate.not(old::equals)).isPresent();
        return await("a leader other than " + old, partition, replaced).leader().orElseThrow();
    }

    /** Waits until the ISR of a partition has exactly this many brokers, and returns them. */
    public List<Broker> awaitIsrSize(Partition partition, int size) {
        return await("an ISR of size " + size, partition, now -> now.isr().size() == size)
                .isr();
    }

    private PartitionView await(String goal, Partition partition, Predicate<PartitionView> condition) {
        return run.get().waits().until(goal, Waits.TIMEOUT, () -> view(partition), condition, PartitionView::describe);
    }

    /** Rejects an unknown partition, which would otherwise look leaderless and make a test wait forever. */
    static String known(String partition, List<String> partitions) {
        if (!partitions.contains(partition)) {
            throw new IllegalArgumentException(
                    "there is no partition '" + partition + "'; the run has " + String.join(", ", partitions));
        }
        return partition;
    }

    /** Returns the state of a broker's process. */
    public NodeState state(Broker broker) {
        return NodeState.valueOf(run.get().live().cluster().state(broker.id()).name());
    }
}
