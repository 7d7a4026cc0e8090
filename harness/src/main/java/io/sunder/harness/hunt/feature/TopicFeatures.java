package io.sunder.harness.hunt.feature;

import static io.sunder.harness.hunt.feature.Feature.Scope.TOPIC;

import java.util.List;

/** The replication and segment settings of an episode's topic. */
final class TopicFeatures {
    static final List<Feature> ALL = List.of(
            Feature.of(TOPIC, "small-isr", 33, (episode, draws) -> episode.topicConfig("min.insync.replicas", 1)),
            Feature.of(TOPIC, "short-segments", 33, (episode, draws) -> episode.topicConfig("segment.ms", 200)));

    private TopicFeatures() {}
}
