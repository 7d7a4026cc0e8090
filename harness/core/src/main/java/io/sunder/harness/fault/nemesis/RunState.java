package io.sunder.harness.fault.nemesis;

import io.sunder.harness.fault.NamedSelector;
import io.sunder.harness.fault.Roles;
import io.sunder.harness.fault.Selector;
import io.sunder.histories.history.event.StepEvent.AwaitedReplica;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The state of a run that conditions can observe.
 *
 * @param faults looks up a fault by id; returns empty while the fault is waiting
 * @param waiting tests without a lock whether the fault with an id is waiting
 * @param allHealed tests whether {@link Condition.AllHealed} holds
 */
public record RunState(
        Roles roles,
        RunProgress progress,
        Function<String, Optional<InjectedFault>> faults,
        Predicate<String> waiting,
        BooleanSupplier allHealed,
        NemesisClock clock) {
    /** Returns whether the fault with this id has ended without being injected. */
    boolean wasSkipped(String id) {
        return faults.apply(id).filter(found -> found.fault().isEmpty()).isPresent();
    }

    /** Returns the nodes of an id or a name; none while a name cannot be bound. */
    List<Integer> nodesOf(Selector node) {
        return node instanceof NamedSelector name ? roles.nodesOf(name) : node.ids();
    }

    /** Describes the leader and the ISR of a partition. */
    String describe(String partition) {
        OptionalInt leader = roles.leader(partition);
        return leader.isEmpty()
                ? partition + " has no leader"
                : "broker " + leader.getAsInt() + " leads " + partition + ", and the ISR is " + roles.isr(partition);
    }

    /** Returns some of the replicas of a partition, other than its leader. */
    List<AwaitedReplica> followers(String partition, Predicate<Integer> wanted) {
        return roles.replicas(partition).stream()
                .filter(wanted.and(id -> !roles.leader(partition).equals(OptionalInt.of(id))))
                .map(id -> new AwaitedReplica(id, partition))
                .toList();
    }

    Optional<InjectedFault> injected(String id) {
        return faults.apply(id).filter(found -> found.fault().isPresent());
    }

    /** Requires known replicas, because a partition that no broker describes may still have a leader. */
    boolean isLeaderless(String partition) {
        return !roles.replicas(partition).isEmpty() && roles.leader(partition).isEmpty();
    }

    /** Requires a leader, because the ISR is unknown without one. */
    boolean isShrunk(String partition) {
        return roles.leader(partition).isPresent()
                && roles.isr(partition).size() < roles.replicas(partition).size();
    }
}
