package io.sunder.extension.hunt.feature;

import io.sunder.extension.hunt.feature.Feature.Scope;
import io.sunder.extension.hunt.feature.FeatureSet.EnabledFeature;
import io.sunder.extension.hunt.template.EpisodeProperty;
import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.broker.KafkaValues;
import io.sunder.harness.broker.Target;
import io.sunder.harness.fault.random.RandomDraws;
import io.sunder.workloads.time.Clock;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Draws the features of episodes from those that a target supports, and applies them. Thread-safe. */
public final class FeatureSampler {
    private final Target target;
    private final List<Feature> available;
    private final Map<String, Feature> byName;
    private final Set<String> required;
    private final Set<EpisodeProperty> ofRuntime;

    public FeatureSampler(Target target, boolean simulated, FeatureChoice choice) {
        this.target = target;
        available = Features.ALL.stream()
                .filter(feature -> feature.supported().test(target))
                .filter(feature -> !choice.excluded().contains(feature.name()))
                .toList();
        byName = available.stream().collect(Collectors.toUnmodifiableMap(Feature::name, feature -> feature));
        required = choice.required();
        ofRuntime = simulated
                ? EnumSet.of(EpisodeProperty.ANY, EpisodeProperty.SIMULATION)
                : EnumSet.of(EpisodeProperty.ANY);
        if (target instanceof ApacheKafka kafka
                && new KafkaValues(kafka).staticMetadataLevel().isPresent()) {
            ofRuntime.add(EpisodeProperty.STATIC_QUORUM);
        }
        if (target.jvm().isEmpty()) {
            ofRuntime.add(EpisodeProperty.OPAQUE_METADATA);
        }
    }

    /**
     * Draws the features of an episode. A required feature is missing from the result if earlier features rule it out.
     *
     * @return empty if the target refuses the drawn cluster, or no workload can be combined with it
     */
    public Optional<FeatureSet> draw(RandomDraws draws) {
        List<EnabledFeature> enabled = new ArrayList<>();
        drawScope(Scope.CLUSTER, enabled, draws);
        Set<EpisodeProperty> properties = properties(new FeatureSet(enabled));
        List<Feature> workloads = inScope(Scope.WORKLOAD)
                .filter(workload -> workload.appliesTo(properties))
                .toList();
        if (workloads.isEmpty() || Features.isRefused(target, properties)) {
            return Optional.empty();
        }
        Feature workload = workloads.stream()
                .filter(candidate -> required.contains(candidate.name()))
                .findFirst()
                .orElseGet(() -> draws.weighted(workloads, Feature::percent));
        enabled.add(new EnabledFeature(workload.name(), draws.generator().nextLong()));
        drawScope(Scope.TOPIC, enabled, draws);
        drawScope(Scope.CLIENTS, enabled, draws);
        return Optional.of(new FeatureSet(enabled));
    }

    private void drawScope(Scope scope, List<EnabledFeature> enabled, RandomDraws draws) {
        Set<EpisodeProperty> properties = properties(new FeatureSet(enabled));
        for (Feature feature : inScope(scope).toList()) {
            if (feature.appliesTo(properties)
                    && (required.contains(feature.name()) || draws.happens(feature.percent() / 100.0))) {
                enabled.add(new EnabledFeature(feature.name(), draws.generator().nextLong()));
                properties.addAll(feature.provides());
            }
        }
    }

    private Stream<Feature> inScope(Scope scope) {
        return available.stream().filter(feature -> feature.scope() == scope);
    }

    private Optional<Feature> find(EnabledFeature enabled) {
        return Optional.ofNullable(byName.get(enabled.name()));
    }

    /** Returns the properties of an episode with these features. */
    public Set<EpisodeProperty> properties(FeatureSet episode) {
        Set<EpisodeProperty> properties = EnumSet.copyOf(ofRuntime);
        episode.features().forEach(enabled -> find(enabled).ifPresent(found -> properties.addAll(found.provides())));
        return properties;
    }

    /** Returns the cluster, the topic and the workload of an episode whose features this sampler has drawn. */
    public EpisodeBuilder apply(FeatureSet episode, String topic) {
        EpisodeBuilder builder =
                new EpisodeBuilder(topic, Features.clientSince("3.8.0").test(target));
        for (EnabledFeature enabled : episode.features()) {
            RandomDraws values = new RandomDraws(Clock.system().random(enabled.seed(), 0));
            find(enabled).orElseThrow().change().accept(builder, values);
        }
        return builder;
    }
}
