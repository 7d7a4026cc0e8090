package io.sunder.extension.hunt.template;

import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.random.FaultChain;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * A generator of similar random faults, with the rules for its use. {@link FaultTemplates} lists the built-in ones.
 *
 * @param name a unique name, by which {@code sunder hunt --with} refers to the template
 * @param huntWeight its relative frequency among the short faults of a hunt; 0 if it is not one of them
 * @param backgroundPercent the percentage of a hunt's episodes that have it from start to end, or at their end
 * @param needs the property that an episode must have
 * @param excludes the properties that an episode must not have
 * @param chain draws the faults, and depends on nothing but its argument
 */
public record FaultTemplate(
        String name,

        double huntWeight,
        int backgroundPercent,
        EpisodeProperty needs,
        Set<EpisodeProperty> excludes,
        Function<EpisodeDraw, FaultChain> chain) {
    public FaultTemplate {
        excludes = Set.copyOf(excludes);
    }

    /** Returns a template for the short faults of a hunt. */
    public static FaultTemplate hunt(
            String name, double weight, EpisodeProperty needs, Function<EpisodeDraw, Fault> fault) {
        return new FaultTemplate(name, weight, 0, needs, Set.of(), fault.andThen(FaultChain::of));
    }

    /** Returns a template for short faults of a hunt that wait for protocol events. */
    static FaultTemplate chain(
            String name, double weight, EpisodeProperty needs, Function<EpisodeDraw, FaultChain> chain) {
        return new FaultTemplate(name, weight, 0, needs, Set.of(EpisodeProperty.OPAQUE_METADATA), chain);
    }

    /** Returns a template for a fault that lasts for a whole episode of a hunt. */
    static FaultTemplate background(
            String name, int percent, EpisodeProperty needs, Function<EpisodeDraw, Fault> fault) {
        return new FaultTemplate(name, 0, percent, needs, Set.of(), fault.andThen(FaultChain::of));
    }

    /** Returns a template for faults that end a share of a hunt's episodes, after all other faults are healed. */
    static FaultTemplate last(
            String name, int percent, EpisodeProperty needs, Function<EpisodeDraw, FaultChain> chain) {
        return new FaultTemplate(name, 0, percent, needs, Set.of(), chain.andThen(FaultChain::afterAllOthers));
    }

    /** Returns a copy that hunts do not draw in episodes with any of these properties. */
    FaultTemplate excluding(EpisodeProperty... properties) {
        Set<EpisodeProperty> all = new HashSet<>(excludes);
        all.addAll(List.of(properties));
        return new FaultTemplate(name, huntWeight, backgroundPercent, needs, all, chain);
    }

    /** Returns whether a hunt can draw the template in an episode with these properties. */
    public boolean appliesTo(Set<EpisodeProperty> episode) {
        return (huntWeight > 0 || backgroundPercent > 0)
                && episode.contains(needs)
                && Collections.disjoint(episode, excludes);
    }
}
