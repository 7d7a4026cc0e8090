package io.sunder.harness.target;

import java.util.Locale;

/**
 * One member of the cluster.
 *
 * @param id brokers are 1..N, controllers 101..100+M, services from 151. Scenarios and histories use it; a cluster may have other ids of its own
 * @param name its host name inside the cluster: {@code broker-2}, {@code controller-101}, {@code s3}
 */
public record Node(int id, Role role, String name) {
    /** The first controller's id. */
    public static final int FIRST_CONTROLLER = 101;

    /** The first service's id. */
    public static final int FIRST_SERVICE = 151;

    /** What a node does in the cluster. One node has one role: combined nodes would make controller faults ambiguous. */
    public enum Role {
        BROKER,
        CONTROLLER,
        /** What brokers need besides each other, such as an object store. */
        SERVICE;

        /** That of the node with this id. */
        public static Role of(int id) {
            return id < FIRST_CONTROLLER ? BROKER : id < FIRST_SERVICE ? CONTROLLER : SERVICE;
        }

        /** The lower-case word used in host names, paths and Kafka's {@code process.roles}. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public Node {
        if (id < 1 || id >= 200) {
            throw new IllegalArgumentException("a node id lies between 1 and 199, not " + id);
        }
        if (role != Role.of(id)) {
            throw new IllegalArgumentException(
                    "brokers have ids 1 to 100, controllers 101 to 150; " + id + " can't be a " + role.word());
        }
    }

    public Node(int id, Role role) {
        this(id, role, role.word() + "-" + id);
    }

    public static Node broker(int id) {
        return new Node(id, Role.BROKER);
    }

    public static Node controller(int id) {
        return new Node(id, Role.CONTROLLER);
    }

    public boolean isBroker() {
        return role == Role.BROKER;
    }

    @Override
    public String toString() {
        return name();
    }
}
