package io.sunder.harness.fault;

import io.sunder.harness.broker.Node;
import io.sunder.histories.history.event.StepEvent;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** The nodes of each name in one run. A name is bound once, and never to a node that has another name. Thread-safe. */
public final class NodeBindings {
    /** How often one attempt to bind a name draws from a role that has several candidates. */
    private static final int MAX_DRAWS = 100;

    private final List<NamedSelector> names;
    private final RandomGenerator random;
    private final Consumer<StepEvent> log;
    private final Map<String, List<Integer>> nodesByName = new HashMap<>();

    /** Creates the bindings of a scenario's names. {@code log} receives each one when it is made. */
    public NodeBindings(List<NamedSelector> names, RandomGenerator random, Consumer<StepEvent> log) {
        this.names = List.copyOf(names);
        this.random = random;
        this.log = log;
    }

    /** Returns the nodes of a name, and binds it first if necessary. Empty while no unnamed node has its role. */
    public synchronized List<Integer> nodesOf(NamedSelector name, Roles roles) {
        if (!nodesByName.containsKey(name.name())) {
            choose(name.role(), roles).ifPresent(ids -> {
                nodesByName.put(name.name(), ids);
                log.accept(new StepEvent.NameBound(
                        name.name(),
                        name.role().toString(),
                        ids.stream().map(Node::nameOf).toList()));
            });
        }
        return nodesByName.getOrDefault(name.name(), List.of());
    }

    /** Returns the nodes of the names that have been bound. */
    public synchronized Map<String, List<Integer>> bound() {
        return Map.copyOf(nodesByName);
    }

    private Optional<List<Integer>> choose(Selector role, Roles roles) {
        Predicate<List<Integer>> isFree =
                ids -> !ids.isEmpty() && nodesByName.values().stream().allMatch(own -> Collections.disjoint(own, ids));
        if (!role.isRandom()) {
            return Optional.of(role.resolve(roles, random)).filter(isFree);
        }
        List<List<Integer>> candidates = Stream.generate(() -> role.resolve(roles, random))
                .limit(MAX_DRAWS)
                .filter(isFree)
                .toList();
        // Avoid the nodes that unbound names will need because their role allows no other, such as a leader.
        List<Integer> reserved = names.stream()
                .filter(other -> !nodesByName.containsKey(other.name()))
                .map(NamedSelector::role)
                .filter(other -> !other.isRandom())
                .flatMap(other -> other.parts().stream())
                .filter(part -> !(part instanceof NamedSelector))
                .flatMap(part -> part.resolve(roles, random).stream())
                .toList();
        return candidates.stream()
                .filter(ids -> Collections.disjoint(ids, reserved))
                .findFirst()
                .or(() -> candidates.stream().findFirst());
    }
}
