package io.sunder.harness.fault;

import io.sunder.histories.history.event.FaultEffects;
import io.sunder.histories.history.event.FaultEvent.Wording;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A fault with resolved targets, applied to a running cluster. It is called from one thread at a time: {@link #start()}
 * once, {@link #witness()} any number of times, and {@link #heal()} at least once, even if {@code start} failed.
 */
public interface Injection {
    /** Returns the affected links or nodes, such as {@code 2>1} or {@code broker-1}. */
    List<String> targets();

    /** Returns the sentences of a timeline for this injection of a fault. */
    default Wording wording(Fault fault) {
        Map<?, ?> settings = fault.withoutSecrets().yaml() instanceof Map<?, ?> keys ? keys : Map.of();
        return fault.kind().wording().filled(targets(), settings);
    }

    /** Returns the effects of a successful injection. Called before {@link #start()}. */
    FaultEffects effects();

    /** Accepts a witness only from a link that carries this traffic, now or while the fault is active. */
    default void aimAt(PartitionTraffic traffic) {}

    /**
     * Injects the fault.
     *
     * @throws RuntimeException if the injection is incomplete; {@link #heal()} undoes the completed part
     */
    void start();

    /** Returns a description of the evidence that the fault took effect, or empty if there is none yet. */
    Optional<String> witness();

    /** Returns why there is no witness, if more is known than that nothing happened. */
    default Optional<String> whyNoWitness() {
        return Optional.empty();
    }

    /** Returns whether a fault that continues in the background has finished. The scheduler then heals it. */
    default boolean isDone() {
        return false;
    }

    /** Returns whether a heal normally takes no time, as opposed to one that restarts a node or moves data. */
    default boolean healsAtOnce() {
        return false;
    }

    /** Returns a failure that occurred after {@link #start()} returned, if any. */
    default Optional<String> problem() {
        return Optional.empty();
    }

    /**
     * Undoes the fault, and verifies that it has ended. Idempotent.
     *
     * @throws RuntimeException if the fault may still be active; the message says what is left
     */
    void heal();
}
