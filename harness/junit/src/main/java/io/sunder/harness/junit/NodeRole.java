package io.sunder.harness.junit;

import java.util.List;

/** Nodes by their names in a scenario file, such as {@code leader(orders-0)}. */
record NodeRole(List<String> names) implements Nodes {

    static NodeRole of(String role) {
        return new NodeRole(List.of(role));
    }

    static NodeRole of(String role, Object argument) {
        return of(role + "(" + argument + ")");
    }

    static List<String> names(Nodes nodes) {
        return nodes instanceof NodeRole role ? role.names : List.of(nodes.toString());
    }

    /** Returns the value that selects nodes in a fault. */
    static Object yaml(Nodes nodes) {
        return names(nodes).size() == 1 ? nodes.toString() : names(nodes);
    }

    @Override
    public String toString() {
        return names.size() == 1 ? names.get(0) : names.toString();
    }
}
