package io.sunder.harness.fault;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * An immutable description of a fault and its targets, which may still be roles. Each fault is one class that reads and
 * writes its YAML ({@link FaultKind}, {@link #yaml}), makes its {@link Declaration} and creates its {@link Injection}.
 * {@code FaultKinds} lists the faults of the core, and a {@link FaultProvider} adds others.
 */
public interface Fault {
    /** Returns the kind, which defines the fault's name in schedules and its parser. */
    FaultKind kind();

    /** Returns the fault's name in histories and reports. */
    default String name() {
        return kind().name();
    }

    /** Returns the fault's value in a schedule. Parsing the value yields an equal fault. */
    Object yaml();

    /** Returns what the fault requires, what it may do, and which privileges it needs. Starts nothing. */
    Declaration declaration();

    /**
     * Returns a copy with each selector replaced. For links, {@code to} is replaced before {@code from}. A fault that
     * has selectors must override this method.
     */
    default Fault mapSelectors(UnaryOperator<Selector> replacement) {
        return this;
    }

    /**
     * Returns a copy with all random or state-dependent choices made, so that a replay repeats them. The selectors are
     * already resolved to ids.
     */
    default Fault resolve(FaultContext context, RandomGenerator random) {
        return this;
    }

    /** Prepares the injection, after {@link #resolve}. Returns empty if it cannot be injected yet. */
    Optional<Injection> inject(FaultContext context, RandomGenerator random);

    /** Returns the closest equivalent on client links, for targets without proxied links between nodes. */
    default Optional<Fault> onClientLinks() {
        return Optional.empty();
    }

    /** Returns the equivalent for a target whose leaders push. Scenarios are written for followers that pull. */
    default Fault forPushingLeaders() {
        return this;
    }

    /** Returns whether the fault ends without a heal, when its {@link Injection#isDone injection is done}. */
    default boolean endsByItself() {
        return false;
    }

    /** Returns every node and role that the fault refers to. */
    default List<Selector> selectors() {
        List<Selector> selectors = new ArrayList<>();
        mapSelectors(selector -> {
            selectors.addAll(selector.parts());
            return selector;
        });
        return selectors;
    }

    /** Returns a copy with secrets masked, for writing to files. */
    default Fault withoutSecrets() {
        return this;
    }
}
