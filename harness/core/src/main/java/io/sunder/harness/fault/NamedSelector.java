package io.sunder.harness.fault;

import java.util.List;
import java.util.random.RandomGenerator;

/** A name of a scenario's {@code nodes}. It selects the nodes that had its role at its first use in the run. */
public record NamedSelector(String name, Selector role) implements Selector {
    @Override
    public List<Integer> resolve(Roles roles, RandomGenerator random) {
        return roles.nodesOf(this);
    }

    @Override
    public Selector definition() {
        return role.definition();
    }

    @Override
    public boolean isController() {
        return role.isController();
    }

    @Override
    public boolean hasController() {
        return role.hasController();
    }

    @Override
    public boolean isFollower() {
        return role.isFollower();
    }

    @Override
    public boolean isService() {
        return role.isService();
    }

    @Override
    public String toString() {
        return name;
    }
}
