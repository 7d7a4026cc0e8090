package io.sunder.harness.target;

import java.util.List;

/**
 * What a node has to know of itself and its cluster to be configured, whether it is a process or a container.
 *
 * @param data the folder for its data, as the node sees it
 * @param address the only one that it listens on
 * @param controllers all of them, in id order
 * @param brokers how many there are
 */
public record NodePlace(
        Node node,
        String data,
        String address,
        List<NodeListener> listeners,
        List<ControllerAddress> controllers,
        int brokers) {
    public NodePlace {
        listeners = List.copyOf(listeners);
        controllers = List.copyOf(controllers);
    }

    /** Whom a listener is for. */
    public enum Purpose {
        /** Other brokers, through the mesh; a service has such ports, too. */
        INTERNAL(0),
        /** Brokers and other controllers, through the mesh. */
        CONTROLLER(1),
        /** Clients, through the mesh. */
        CLIENT(2),
        /** Observers, past the mesh. */
        DIRECT(3),
        /** Nobody whom faults concern, as with a port for metrics. */
        OWN(4);

        private final int slot;

        Purpose(int slot) {
            this.slot = slot;
        }

        /** That of a node's first port for it. */
        public int slot() {
            return slot;
        }
    }

    /**
     * One port that a node listens on.
     *
     * @param advertised {@code host:port} where those whom it is for find it
     */
    public record NodeListener(Purpose purpose, int port, String advertised) {}

    /** A controller, and the port at which every node finds it under its name. */
    public record ControllerAddress(Node node, int port) {
        @Override
        public String toString() {
            return node.name() + ":" + port;
        }
    }
}
