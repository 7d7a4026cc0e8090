package io.sunder.harness.broker;

import java.util.Locale;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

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

    /** The id of an application's first service. It is no node of the cluster, but the links to it end at this id. */
    public static final int FIRST_APPLICATION_SERVICE = 161;

    public static final int MAX_APPLICATION_SERVICES = 9;

    private static final Pattern NAME = Pattern.compile("(?:(broker|controller)-)?(\\d{1,6})");

    /** A node's role. Each node has only one: a combined node of Kafka is two nodes that share a process. */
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

    /**
     * Returns the id in a text such as {@code 2}, {@code broker-2} or {@code controller-101}; empty for other texts.
     */
    public static OptionalInt idOf(String text) {
        Matcher name = NAME.matcher(text.strip());
        if (!name.matches()) {
            return OptionalInt.empty();
        }
        int id = Integer.parseInt(name.group(2));
        return name.group(1) == null || name.group(1).equals(Role.of(id).label())
                ? OptionalInt.of(id)
                : OptionalInt.empty();
    }

    public static Node broker(int id) {
        return new Node(id, Role.BROKER);
    }

    public static Node controller(int id) {
        return new Node(id, Role.CONTROLLER);
    }

    /** Returns the id of the controller that has this node id in Kafka. On a combined node, that is the broker's id. */
    public static int controllerOf(int kafkaId) {
        return kafkaId < FIRST_CONTROLLER ? kafkaId + FIRST_CONTROLLER - 1 : kafkaId;
    }

    public boolean isBroker() {
        return role == Role.BROKER;
    }

    @Override
    public String toString() {
        return name();
    }

    /** Returns the name of the node with an id, such as {@code broker-2} or {@code controller-101}. */
    public static String nameOf(int id) {
        return new Node(id, Role.of(id)).name();
    }
}
