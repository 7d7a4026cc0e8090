package io.sunder.extension.hunt.feature;

import io.sunder.extension.hunt.template.EpisodeProperty;
import io.sunder.extension.hunt.template.Exclusion;
import io.sunder.harness.broker.Target;
import io.sunder.harness.fault.random.RandomDraws;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A change to the cluster, the topic or the clients, which some episodes of a hunt have.
 *
 * @param name a unique name, by which {@code sunder hunt --with} refers to the feature
 * @param percent the percentage of the eligible episodes that have it; for a workload, its relative frequency
 * @param needs the properties without which it has no effect; the runtime or earlier features must provide them
 * @param exclusions the properties that earlier features must not provide, and why
 * @param provides the properties that later features and fault templates can rely on
 * @param supported accepts the targets that have the feature
 * @param change applies the feature, and depends on nothing but its arguments
 */
public record Feature(
        String name,
        Scope scope,
        int percent,
        Set<EpisodeProperty> needs,
        List<Exclusion> exclusions,
        Set<EpisodeProperty> provides,
        Predicate<Target> supported,
        BiConsumer<EpisodeBuilder, RandomDraws> change) {
    /** The part of an episode that a feature changes. Features are drawn and applied in this order. */
    public enum Scope {
        /** Nodes and their properties. */
        CLUSTER,
        /** Each episode has exactly one feature of this scope. */
        WORKLOAD,
        TOPIC,
        CLIENTS
    }

    public Feature {
        needs = Set.copyOf(needs);
        exclusions = List.copyOf(exclusions);
        provides = Set.copyOf(provides);
    }

    /** Returns a feature that every target supports, and that can be combined with all others. */
    static Feature of(Scope scope, String name, int percent, BiConsumer<EpisodeBuilder, RandomDraws> change) {
        return new Feature(name, scope, percent, Set.of(), List.of(), Set.of(), target -> true, change);
    }

    Feature needing(EpisodeProperty... properties) {
        return new Feature(name, scope, percent, with(needs, properties), exclusions, provides, supported, change);
    }

    Feature excluding(String reason, EpisodeProperty... properties) {
        return new Feature(
                name,
                scope,
                percent,
                needs,
                Exclusion.append(exclusions, reason, properties),
                provides,
                supported,
                change);
    }

    Feature providing(EpisodeProperty... properties) {
        return new Feature(name, scope, percent, needs, exclusions, with(provides, properties), supported, change);
    }

    private static Set<EpisodeProperty> with(Set<EpisodeProperty> properties, EpisodeProperty... added) {
        return Stream.concat(properties.stream(), Stream.of(added)).collect(Collectors.toSet());
    }

    Feature onlyOn(Predicate<Target> targets) {
        return new Feature(name, scope, percent, needs, exclusions, provides, targets, change);
    }

    boolean appliesTo(Set<EpisodeProperty> episode) {
        return episode.containsAll(needs) && exclusions.stream().noneMatch(exclusion -> exclusion.excludes(episode));
    }
}
