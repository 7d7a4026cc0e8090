package io.sunder.harness.junit;

import io.sunder.harness.cluster.ClientAccess;
import io.sunder.harness.fault.Roles;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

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

    private final TestRun run;

    Cluster(TestRun run) {
        this.run = run;
    }

    /**
     * Returns {@code bootstrap.servers} for the test's own clients, which connect through the links {@code client>j}.
     * Their acknowledged writes are checked. They must not write to the topics of the workload; see
     * {@link SunderTest#clientTopics}.
     */
    public String bootstrapServers() throws InterruptedException {
        return run.bootstrapServers();
    }

    /** Returns {@link #bootstrapServers} as a client property, with those that the scenario's {@code security} requires. */
    public Map<String, Object> clientProperties() throws InterruptedException {
        return new HashMap<>(
                new ClientAccess(bootstrapServers(), run.live().cluster().security()).properties());
    }

    /** Returns the broker ids. */
    public List<Integer> brokers() throws InterruptedException {
        return run.liveOrEnded().roles().brokers();
    }

    /**
     * Returns the leader of a partition such as {@code orders-0}, or empty while no leader is known.
     *
     * @throws IllegalArgumentException if the run's topics have no such partition
     */
    public OptionalInt leader(String partition) throws InterruptedException {
        Roles roles = run.live().roles();
        return roles.leader(known(partition, roles.partitions()));
    }

    /**
     * Returns the in-sync replicas of a partition, or an empty list while they are not known.
     *
     * @throws IllegalArgumentException if the run's topics have no such partition
     */
    public List<Integer> isr(String partition) throws InterruptedException {
        Roles roles = run.live().roles();
        return roles.isr(known(partition, roles.partitions()));
    }

    /** Rejects an unknown partition, which would otherwise look leaderless and make a test wait forever. */
    static String known(String partition, List<String> partitions) {
        if (!partitions.contains(partition)) {
            throw new IllegalArgumentException(
                    "there is no partition '" + partition + "'; the run has " + String.join(", ", partitions));
        }
        return partition;
    }

    /** Returns the state of a node's process. */
    public NodeState state(int id) throws InterruptedException {
        return NodeState.valueOf(run.live().cluster().state(id).name());
    }
}
