package io.sunder.harness.fault.nemesis;

import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultException;
import io.sunder.histories.history.event.StepEvent.AwaitedReplica;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Polls a condition. Not thread-safe. */
@FunctionalInterface
public interface Watch {
    /** Returns a description of the observation if the condition holds now. */
    Optional<String> poll();

    /** Describes the condition, if the watch knows more about it than its text says, such as a name's node. */
    default Optional<String> awaited() {
        return Optional.empty();
    }

    /** Describes what is observed while the condition does not hold. */
    default Optional<String> instead() {
        return Optional.empty();
    }

    /** Returns the replicas whose state the condition is about, as of the last poll. */
    default List<AwaitedReplica> replicas() {
        return List.of();
    }

    /** Returns a watch that polls this one, and takes its {@link #instead} from a supplier. */
    default Watch orElse(Supplier<String> observation) {
        return orElse(observation, List::of);
    }

    /** Like {@link #orElse(Supplier)}, and takes its {@link #replicas} from a supplier too. */
    default Watch orElse(Supplier<String> observation, Supplier<List<AwaitedReplica>> awaited) {
        return new Watch() {
            @Override
            public List<AwaitedReplica> replicas() {
                return awaited.get();
            }

            @Override
            public Optional<String> poll() {
                return Watch.this.poll();
            }

            @Override
            public Optional<String> instead() {
                return Optional.of(observation.get());
            }
        };
    }

    /** Returns whether the next poll is due at once, because the awaited step has occurred. Does not block. */
    default boolean hasFired() {
        return false;
    }

    /**
     * Returns the fault with the nodes of the observed event in place of each {@code event(ROLE)}.
     *
     * @throws FaultException if the event has no node in such a role
     */
    default Fault aim(Fault fault, Supplier<RandomGenerator> random) {
        return fault;
    }

    /** Stops watching, and releases a message that waits for the injection. Idempotent. */
    default void close() {}
}
