package io.sunder.harness.fault;

import io.sunder.harness.cluster.Instance;
import io.sunder.histories.history.InstanceNames;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Selects an instance of the application, written {@code instance(2)}, or a random one that is running, written {@code
 * instance(any)}. An instance is a client, so only the faults that declare it can select one.
 *
 * @param id see {@link InstanceNames}
 */
public record InstanceSelector(int id) implements Selector {
    /** Selects a random instance that is running. */
    public static final InstanceSelector ANY = new InstanceSelector(InstanceNames.ANY_ID);

    /** The syntax of the name of a program, which stands for its first instance. */
    public static final String PROGRAM_NAME = "[a-z][a-z0-9-]*";

    static final String KEYWORD = "instance";

    /** Completes an error message about an instance in the wrong place. */
    static final String USES =
            "an instance can be the target of kill, pause, stop, preempt and stall-threads, and the 'from' of a link fault";

    /** Returns the selector with this text in its parentheses, if it is valid. */
    static Optional<Selector> of(String argument) {
        if (argument.equals("any")) {
            return Optional.of(ANY);
        }
        return argument.matches("\\d{1,6}") && Integer.parseInt(argument) > 0
                ? Optional.of(new InstanceSelector(InstanceNames.id(Integer.parseInt(argument))))
                : Optional.empty();
    }

    /** Returns the ids from which {@link #ANY} chooses. A paused or stopping instance cannot be paused or stopped. */
    public static List<Integer> candidates(List<? extends Instance> instances) {
        return instances.stream()
                .filter(Instance::isRunning)
                .map(instance -> InstanceNames.id(instance.number()))
                .toList();
    }

    /** Returns the instance's number, or 0 for any instance. */
    int number() {
        return id - InstanceNames.ANY_ID;
    }

    @Override
    public List<Integer> resolve(Roles roles, RandomGenerator random) {
        return equals(ANY)
                ? Shuffle.of(roles.runningInstances(), random).stream().limit(1).toList()
                : ids();
    }

    @Override
    public List<Integer> ids() {
        return equals(ANY) ? Selector.super.ids() : List.of(id);
    }

    @Override
    public boolean isInstance() {
        return true;
    }

    @Override
    public String toString() {
        return KEYWORD + "(" + (equals(ANY) ? "any" : number()) + ")";
    }
}
