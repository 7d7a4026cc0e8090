package io.sunder.extension.hunt.feature;

import static io.sunder.extension.hunt.feature.Feature.Scope.TOPIC;
import static io.sunder.extension.hunt.template.EpisodeProperty.SHARES;
import static io.sunder.extension.hunt.template.EpisodeProperty.SMALL_ISR;
import static io.sunder.extension.hunt.template.EpisodeProperty.UNCLEAN_ELECTIONS;

import io.sunder.extension.hunt.template.EpisodeProperty;
import java.util.List;

/** The replication and segment settings of an episode's topic. */
final class TopicFeatures {
    static final List<Feature> ALL = List.of(
            Feature.of(TOPIC, "small-isr", 33, (episode, draws) -> episode.topicConfig("min.insync.replicas", 1))
                    .providing(SMALL_ISR),
            // Slow fetches then change the ISRs several times in an episode. A busy machine would do so without any
            // fault.
            Feature.of(
                            Feature.Scope.CLUSTER,
                            "short-replica-lag",
                            25,
                            (episode, draws) -> episode.nodeProperty("replica.lag.time.max.ms", 400))
                    .needing(EpisodeProperty.SIMULATION)
                    .providing(EpisodeProperty.SHORT_REPLICA_LAG),
            Feature.of(TOPIC, "short-segments", 33, (episode, draws) -> episode.topicConfig("segment.ms", 200)),
            Feature.of(TOPIC, "unclean-elections", 12, (episode, draws) -> uncleanElections(episode))
                    .excluding(
                            "A share group keeps its state for offsets that the new leader assigns to other records.",
                            SHARES)
                    .providing(UNCLEAN_ELECTIONS, SMALL_ISR));

    private TopicFeatures() {}

    private static void uncleanElections(EpisodeBuilder episode) {
        episode.topicConfig("unclean.leader.election.enable", true).topicConfig("min.insync.replicas", 1);
    }
}
