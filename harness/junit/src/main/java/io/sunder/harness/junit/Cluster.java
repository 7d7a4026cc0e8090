package io.sunder.harness.junit;

import io.sunder.harness.cluster.ClusterNode.NodeState;
import io.sunder.harness.fault.Roles;
import java.util.List;
import java.util.OptionalInt;

/** The cluster under test, to look at; what is done to it goes through {@link Nemesis} and {@link Links}. */
public final class Cluster {
    private final TestRun run;

    Cluster(TestRun run) {
        this.run = run;
    }

    /** Where a client of the test's own finds the brokers, through the links {@code client>j}. */
    public String bootstrapServers() throws InterruptedException {
        return run.live().cluster().bootstrapServers();
    }

    /** The brokers' ids. */
    public List<Integer> brokers() throws InterruptedException {
        return run.liveOrOver().roles().brokers();
    }

    /**
     * The leader of a partition such as {@code orders-0}; empty while none is known.
     *
     * @throws IllegalArgumentException if the run's topics have no such partition
     */
    public OptionalInt leader(String key) throws InterruptedException {
        Roles roles = run.live().roles();
        return roles.leader(known(key, roles.keys()));
    }

    /**
     * The in-sync replicas of a partition; empty while none are known.
     *
     * @throws IllegalArgumentException if the run's topics have no such partition
     */
    public List<Integer> isr(String key) throws InterruptedException {
        Roles roles = run.live().roles();
        return roles.isr(known(key, roles.keys()));
    }

    /** A misspelt partition would look like one without a leader, for which a test may wait in vain. */
    static String known(String key, List<String> keys) {
        if (!keys.contains(key)) {
            throw new IllegalArgumentException(
                    "there is no partition '" + key + "'; the run has " + String.join(", ", keys));
        }
        return key;
    }

    /** Whether a node's process runs, stands still, or is gone. */
    public NodeState state(int id) throws InterruptedException {
        return run.live().cluster().state(id);
    }
}
