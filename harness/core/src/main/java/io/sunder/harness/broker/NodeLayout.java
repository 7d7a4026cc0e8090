package io.sunder.harness.broker;

import java.util.List;

/**
 * The addresses and paths needed to configure a node, in a process or a container.
 *
 * @param data the data directory, as seen by the node
 * @param address the only address that the node binds
 * @param controllers all controllers, in id order
 * @param brokers the number of brokers
 */
public record NodeLayout(
        Node node,
        String data,
        String address,
        List<NodeListener> listeners,
        List<ControllerAddress> controllers,
        int brokers) {
    public NodeLayout {
        listeners = List.copyOf(listeners);
        controllers = List.copyOf(controllers);
    }

    /** Returns whether the node is a broker whose process also runs a controller. */
    boolean isCombined() {
        return node.isBroker() && listeners.stream().anyMatch(listener -> listener.purpose() == Purpose.CONTROLLER);
    }

    /** The kind of peer that a listener serves. */
    public enum Purpose {
        /** Other brokers, through the mesh. Services also use this purpose. */
        INTERNAL(0),
        /** Brokers and other controllers, through the mesh. */
        CONTROLLER(1),
        /** Clients, through the mesh. */
        CLIENT(2),
        /** Observers, bypassing the mesh. */
        DIRECT(3),
        /** Peers that faults do not apply to, such as metrics collectors. */
        OWN(4);

        private final int slot;

        Purpose(int slot) {
            this.slot = slot;
        }

        /** Returns the slot of a node's first port with this purpose. */
        public int slot() {
            return slot;
        }
    }

    /** A listener of a node, and the {@code host:port} that its peers connect to. */
    public record NodeListener(Purpose purpose, int port, String advertised) {}

    /**
     * A controller and the port on which all nodes reach it by host name.
     *
     * @param voterId the id under which Kafka knows it; on a combined node, that of its broker
     */
    public record ControllerAddress(Node node, int port, int voterId) {

        /** Creates the address of a controller that has its own process. */
        public ControllerAddress(Node node, int port) {
            this(node, port, node.id());
        }

        /** Returns {@code ID@HOST:PORT}. */
        String asVoter() {
            return voterId + "@" + this;
        }

        @Override
        public String toString() {
            return node.name() + ":" + port;
        }
    }
}
