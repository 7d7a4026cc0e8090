package io.sunder.harness.junit;

import io.sunder.harness.fault.NameSyntax;

/**
 * Clients that have links of their own, so that they can be on either side of a partition. Declare it in {@link
 * SunderTest#settings}, as in <code>workload: {client-groups: {east: {producers: 1}}}</code>. The test's own clients
 * join it with {@link Cluster#bootstrapServers(ClientGroup)}.
 */
public record ClientGroup(String name) {
    /** Returns the connections that the group's clients open to some nodes. */
    public Link linkTo(Nodes target) {
        return new Link(toString(), target, "both");
    }

    /** Returns the notation of scenario files. */
    @Override
    public String toString() {
        return NameSyntax.clientGroup(name);
    }
}
