package io.sunder.extension.hunt.feature;

import java.util.List;

/**
 * The features of one episode. A {@link FeatureSampler} draws and interprets it.
 *
 * @param features in the order of {@link Features#ALL}
 */
public record FeatureSet(List<EnabledFeature> features) {
    /**
     * One feature of an episode.
     *
     * @param name the name of a {@link Feature}
     * @param seed determines the values that the feature draws
     */
    public record EnabledFeature(String name, long seed) {}

    public FeatureSet {
        features = List.copyOf(features);
    }

    /** Returns the names of the features. */
    public List<String> names() {
        return features.stream().map(EnabledFeature::name).toList();
    }
}
