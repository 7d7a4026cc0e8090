package io.sunder.harness.fault.random;

import io.sunder.harness.fault.Fault;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * A generator of similar random faults, with the rules for its use. {@link FaultTemplates} lists the built-in ones.
 *
 * @param name a unique name, by which {@code sunder hunt --with} refers to the template
 * @param nemesisKind the {@code --nemesis} kind that includes it; the templates of one kind are equally likely
 * @param huntWeight its relative frequency among the short faults of a hunt; 0 if it is not one of them
 * @param backgroundPercent the percentage of a hunt's episodes that have it from start to end, or at their end
 * @param needs the property that an episode must have
 * @param excludes the properties that an episode must not have
 * @param chain draws the faults, and depends on nothing but its argument
 */
public record FaultTemplate(
        String name,
        Optional<NemesisKind> nemesisKind,
        double huntWeight,
        int backgroundPercent,
        Precondition needs,
        Set<Precondition> excludes,
        Function<FaultDraw, FaultChain> chain) {
    public FaultTemplate {
        excludes = Set.copyOf(excludes);
    }

    /** Returns a template for the short faults of a hunt. */
    public static FaultTemplate hunt(String name, double weight, Precondition needs, Function<FaultDraw, Fault> fault) {
        return new FaultTemplate(name, Optional.empty(), weight, 0, needs, Set.of(), fault.andThen(FaultChain::of));
    }

    /** Returns a template for short faults of a hunt that wait for protocol events. */
    static FaultTemplate chain(String name, double weight, Precondition needs, Function<FaultDraw, FaultChain> chain) {
        return new FaultTemplate(name, Optional.empty(), weight, 0, needs, Set.of(Precondition.OPAQUE_METADATA), chain);
    }

    /** Returns a template for a fault that lasts for a whole episode of a hunt. */
    static FaultTemplate background(String name, int percent, Precondition needs, Function<FaultDraw, Fault> fault) {
        return new FaultTemplate(name, Optional.empty(), 0, percent, needs, Set.of(), fault.andThen(FaultChain::of));
    }

    /** Returns a template for faults that end a share of a hunt's episodes, after all other faults are healed. */
    static FaultTemplate last(String name, int percent, Precondition needs, Function<FaultDraw, FaultChain> chain) {
        return new FaultTemplate(
                name, Optional.empty(), 0, percent, needs, Set.of(), chain.andThen(FaultChain::afterAllOthers));
    }

    /** Returns a template for a random nemesis. */
    static FaultTemplate nemesis(String name, NemesisKind kind, Function<FaultDraw, Fault> fault) {
        return both(name, 0, kind, fault);
    }

    /** Returns a template for hunts and for a random nemesis. */
    static FaultTemplate both(String name, double weight, NemesisKind kind, Function<FaultDraw, Fault> fault) {
        return new FaultTemplate(
                name, Optional.of(kind), weight, 0, Precondition.ANY, Set.of(), fault.andThen(FaultChain::of));
    }

    /** Returns a copy that hunts do not draw in episodes with any of these properties. */
    FaultTemplate excluding(Precondition... properties) {
        Set<Precondition> all = new HashSet<>(excludes);
        all.addAll(List.of(properties));
        return new FaultTemplate(name, nemesisKind, huntWeight, backgroundPercent, needs, all, chain);
    }

    /** Returns whether a hunt can draw the template in an episode with these properties. */
    public boolean appliesTo(Set<Precondition> episode) {
        return (huntWeight > 0 || backgroundPercent > 0)
                && episode.contains(needs)
                && Collections.disjoint(episode, excludes);
    }
}
