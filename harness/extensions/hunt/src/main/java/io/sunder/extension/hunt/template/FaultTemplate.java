package io.sunder.extension.hunt.template;

import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.random.FaultChain;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * A generator of similar random faults, with the rules for its use. {@link FaultTemplates} lists the built-in ones.
 *
 * @param name a unique name, by which {@code sunder hunt --with} refers to the template
 * @param huntWeight its relative frequency among the short faults of a hunt; 0 if it is not one of them
 * @param backgroundPercent the percentage of a hunt's episodes that have it in addition to the short faults
 * @param needs the property without which it has no effect
 * @param exclusions the properties that an episode must not have, and why
 * @param chain draws the faults, and depends on nothing but its argument
 */
public record FaultTemplate(
        String name,

        double huntWeight,
        int backgroundPercent,
        EpisodeProperty needs,
        List<Exclusion> exclusions,
        Function<EpisodeDraw, FaultChain> chain) {
    public FaultTemplate {
        exclusions = List.copyOf(exclusions);
    }

    /** Returns a template for the short faults of a hunt. */
    public static FaultTemplate hunt(
            String name, double weight, EpisodeProperty needs, Function<EpisodeDraw, Fault> fault) {
        return new FaultTemplate(name, weight, 0, needs, List.of(), fault.andThen(FaultChain::of));
    }

    /** Returns a template for short faults of a hunt that wait for protocol events. */
    static FaultTemplate chain(
            String name, double weight, EpisodeProperty needs, Function<EpisodeDraw, FaultChain> chain) {
        return new FaultTemplate(name, weight, 0, needs, List.of(), chain)
                .excluding("Sunder cannot see the events for which it waits.", EpisodeProperty.OPAQUE_METADATA);
    }

    /** Returns a template for a fault that lasts for a whole episode of a hunt. */
    static FaultTemplate background(
            String name, int percent, EpisodeProperty needs, Function<EpisodeDraw, Fault> fault) {
        return new FaultTemplate(name, 0, percent, needs, List.of(), fault.andThen(FaultChain::of));
    }

    /** Returns a template for faults that a share of a hunt's episodes has in addition, at times of their own. */
    static FaultTemplate additional(
            String name, int percent, EpisodeProperty needs, Function<EpisodeDraw, FaultChain> chain) {
        return new FaultTemplate(name, 0, percent, needs, List.of(), chain);
    }

    /** Returns a template for faults that end a share of a hunt's episodes, after all other faults are healed. */
    static FaultTemplate last(
            String name, int percent, EpisodeProperty needs, Function<EpisodeDraw, FaultChain> chain) {
        return additional(name, percent, needs, chain.andThen(FaultChain::afterAllOthers));
    }

    /** Returns a copy that hunts do not draw in episodes with any of these properties. */
    FaultTemplate excluding(String reason, EpisodeProperty... properties) {
        List<Exclusion> all = Exclusion.append(exclusions, reason, properties);
        return new FaultTemplate(name, huntWeight, backgroundPercent, needs, all, chain);
    }

    /** Returns whether a hunt can draw the template in an episode with these properties. */
    public boolean appliesTo(Set<EpisodeProperty> episode) {
        return (huntWeight > 0 || backgroundPercent > 0)
                && episode.contains(needs)
                && exclusions.stream().noneMatch(exclusion -> exclusion.excludes(episode));
    }
}
