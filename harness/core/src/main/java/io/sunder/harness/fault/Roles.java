package io.sunder.harness.fault;

import io.sunder.harness.fault.Selector.CoordinatorRole;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** The current roles of the cluster's nodes. */
public interface Roles {
    /** The default of {@link #changeTimeout}, for a cluster with short timeouts. */
    Duration DEFAULT_CHANGE_TIMEOUT = Duration.ofSeconds(10);

    /** Returns how long it may take until some node has a role that none has now. */
    default Duration changeTimeout() {
        return DEFAULT_CHANGE_TIMEOUT;
    }

    /** Returns the ids of all brokers. */
    List<Integer> brokers();

    /** Returns a partition's leader, or empty if none is known. */
    OptionalInt leader(String partition);

    /** Returns a partition's replicas, or an empty list if they are unknown. */
    List<Integer> replicas(String partition);

    /** Returns a partition's in-sync replicas. */
    List<Integer> isr(String partition);

    /** Returns whether clients may read from a follower. Otherwise, they exchange records only with the leader. */
    default boolean followersServeClients() {
        return false;
    }

    /** Returns the active controller, or empty if none is known. */
    OptionalInt controller();

    /** Returns the controllers that vote, in ascending order. By default, only the active one is known. */
    default List<Integer> voters() {
        return controller().stream().boxed().toList();
    }

    /** Returns all partitions of the run's topics. */
    List<String> partitions();

    /**
     * Returns when a controller last fetched from the active controller, in milliseconds since the epoch. Returns empty
     * if that is unknown, or for the active controller itself.
     */
    OptionalLong lastFetchMs(int controller);

    /** Returns the coordinator of a group or transactional id, or empty if none is known. */
    OptionalInt coordinator(CoordinatorRole role, String name);

    /** Returns the ids of the application's instances that are alive. */
    default List<Integer> instances() {
        return List.of();
    }

    /** Returns the ids of the instances that are alive, and neither paused nor stopping. */
    default List<Integer> runningInstances() {
        return instances();
    }

    /** Returns the id of a service in the target file, or empty if there is no such service. */
    default OptionalInt service(String name) {
        return OptionalInt.empty();
    }

    /** Returns the nodes of a name, which its first use binds; see {@link NodeBindings}. Empty while it is unbound. */
    default List<Integer> nodesOf(NamedSelector name) {
        return List.of();
    }

    /** Returns the brokers of a rack, in ascending order. */
    default List<Integer> rack(String name) {
        return List.of();
    }
}
