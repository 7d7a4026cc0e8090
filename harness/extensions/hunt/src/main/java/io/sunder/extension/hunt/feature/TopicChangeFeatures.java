package io.sunder.extension.hunt.feature;

import static io.sunder.extension.hunt.feature.Feature.Scope.CLUSTER;
import static io.sunder.extension.hunt.feature.Feature.Scope.TOPIC;
import static io.sunder.extension.hunt.template.EpisodeProperty.DELETED_RECORDS;
import static io.sunder.extension.hunt.template.EpisodeProperty.GROWING_TOPIC;
import static io.sunder.extension.hunt.template.EpisodeProperty.RECREATED_TOPIC;
import static io.sunder.extension.hunt.template.EpisodeProperty.SPARE_BROKER;
import static io.sunder.extension.hunt.template.EpisodeProperty.TIERED;
import static io.sunder.extension.hunt.template.EpisodeProperty.UNREPLICATED_TOPIC;

import java.util.List;

/** The features that let faults change the topic of an episode, and a second topic. */
final class TopicChangeFeatures {
    static final List<Feature> ALL = List.of(
            Feature.of(CLUSTER, "spare-broker", 10, (episode, draws) -> spareBroker(episode))
                    .providing(SPARE_BROKER)
                    .onlyOn(target -> target.existingCluster().isEmpty()),
            Feature.of(TOPIC, "second-topic", 30, (episode, draws) -> episode.addSecondTopic(3)),
            // Any failed broker then leaves a partition without a leader, while the coordinators are still served.
            Feature.of(TOPIC, "unreplicated-topic", 16, (episode, draws) -> episode.addSecondTopic(1))
                    .providing(UNREPLICATED_TOPIC),
            // Group members notice new partitions when they refresh their metadata.
            Feature.of(
                            TOPIC,
                            "growing-topic",
                            15,
                            (episode, draws) -> episode.consumer("metadata.max.age.ms", draws.oneOf(300, 1_000)))
                    .providing(GROWING_TOPIC)
                    .onlyOn(target -> target.supportsFault("add-partitions")),
            // With short segments, a deletion also removes files.
            Feature.of(
                            TOPIC,
                            "deleted-records",
                            15,
                            (episode, draws) -> episode.topicConfig("segment.ms", draws.oneOf(200, 60_000)))
                    .providing(DELETED_RECORDS)
                    .onlyOn(target -> target.supportsFault("delete-records")),
            // The directory of a deleted replica is renamed at once, and removed after this delay.
            Feature.of(
                            TOPIC,
                            "recreated-topic",
                            15,
                            (episode, draws) -> episode.topicConfig("file.delete.delay.ms", draws.oneOf(100, 60_000)))
                    .excluding(
                            "The deletion can block a broker for two minutes (`kafka-tiered-deletion`), so that the fault is not healed.",
                            TIERED)
                    .providing(RECREATED_TOPIC)
                    .onlyOn(target -> target.supportsFault("recreate-topic")));

    private TopicChangeFeatures() {}

    private static void spareBroker(EpisodeBuilder episode) {
        episode.changeCluster(cluster -> cluster.withBrokers(4)).nodeProperty("broker.rack@4", "d");
    }
}
