package io.sunder.harness.target;

import java.util.Locale;

/**
 * A member of the cluster.
 *
 * @param id 1..N for brokers, 101..100+M for controllers, from 151 for services. Scenarios and histories use this id;
 *     the cluster may use different ids internally
 * @param name the host name inside the cluster, such as {@code broker-2}, {@code controller-101} or {@code s3}
 */
public record Node(int id, Role role, String name) {
    /** The first controller's id. */
    public static final int FIRST_CONTROLLER = 101;

    /** The first service's id. */
    public static final int FIRST_SERVICE = 151;

    /** A node's role. Each node has only one, because combined nodes would make controller faults ambiguous. */
    public enum Role {
        BROKER,
        CONTROLLER,
        /** An external dependency of the brokers, such as an object store. */
        SERVICE;

        /** Returns the role of the node with this id. */
        public static Role of(int id) {
            return id < FIRST_CONTROLLER ? BROKER : id < FIRST_SERVICE ? CONTROLLER : SERVICE;
        }

        /** Returns the lower-case name used in host names, paths and Kafka's {@code process.roles}. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public Node {
        if (id < 1 || id >= 200) {
            throw new IllegalArgumentException("a node id must be between 1 and 199, not " + id);
        }
        if (role != Role.of(id)) {
            throw new IllegalArgumentException(
                    "brokers have ids 1 to 100, controllers 101 to 150; " + id + " cannot be a " + role.label());
        }
    }

    public Node(int id, Role role) {
        this(id, role, role.label() + "-" + id);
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
