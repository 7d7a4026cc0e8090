package io.sunder.harness.fault.random;

import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.Selector;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * A kind of faults that a random nemesis can draw. {@link NemesisKinds} has those of the core, and a {@link
 * NemesisProvider} adds others.
 *
 * @param label the name on the command line and in scenarios
 * @param description one line
 * @param templates each is equally likely, and depends on nothing but its argument; the nemesis takes the first fault
 *     of its chain
 * @param onVictim returns the fault for a node that an earlier fault has exposed, such as a new leader; without it,
 *     such a second fault is drawn like any other
 */
public record NemesisKind(
        String label,
        String description,
        Set<Trait> traits,
        List<Function<FaultDraw, FaultChain>> templates,
        Optional<Function<Selector, Fault>> onVictim) {
    /** What a schedule must know about a kind. */
    public enum Trait {
        /** Its faults make brokers unavailable, so they rarely hit a majority at once. */
        DISABLES_BROKERS,
        /** A broker has to catch up after the heal, and counts as unavailable until then. */
        LOSES_DATA,
        /** Its faults affect only a follower that is behind, so the schedule makes one fall behind. */
        NEEDS_LAGGING_FOLLOWER,
        /** Each of its faults is injected several times, briefly. */
        REPEATS,
        NEEDS_SIMULATION,
        /** Its faults target the instances of an application. */
        NEEDS_INSTANCES
    }

    public NemesisKind {
        traits = Set.copyOf(traits);
        templates = List.copyOf(templates);
    }

    /** Returns a kind whose templates each draw one fault. */
    public static NemesisKind of(
            String label, String description, List<Function<FaultDraw, Fault>> faults, Trait... traits) {
        return new NemesisKind(
                label,
                description,
                Set.of(traits),
                faults.stream().map(fault -> fault.andThen(FaultChain::of)).toList(),
                Optional.empty());
    }

    /** Returns a copy that aims a second fault at the node that the first one has exposed. */
    public NemesisKind aimedWith(Function<Selector, Fault> fault) {
        return new NemesisKind(label, description, traits, templates, Optional.of(fault));
    }

    public boolean has(Trait trait) {
        return traits.contains(trait);
    }

    @Override
    public String toString() {
        return label;
    }
}
