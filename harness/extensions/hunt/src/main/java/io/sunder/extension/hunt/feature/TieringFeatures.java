package io.sunder.extension.hunt.feature;

import static io.sunder.extension.hunt.feature.Feature.Scope.CLIENTS;
import static io.sunder.extension.hunt.feature.Feature.Scope.CLUSTER;
import static io.sunder.extension.hunt.feature.Feature.Scope.TOPIC;
import static io.sunder.extension.hunt.template.EpisodeProperty.DELETED_RECORDS;
import static io.sunder.extension.hunt.template.EpisodeProperty.FREQUENT_CLEANUP;
import static io.sunder.extension.hunt.template.EpisodeProperty.TIERED;

import io.sunder.extension.hunt.template.EpisodeDraw;
import io.sunder.harness.broker.JvmTarget;
import io.sunder.harness.cluster.RemoteStore;
import io.sunder.harness.fault.random.RandomDraws;
import java.util.List;

/** Tiered storage (KIP-405), with segments that leave the brokers' disks within a second. */
final class TieringFeatures {
    static final String FETCH_LAST_TIERED_OFFSET = "follower.fetch.last.tiered.offset.enable";

    static final List<Feature> ALL = List.of(
            Feature.of(CLUSTER, "tiered-storage", 13, TieringFeatures::tiered)
                    // Kafka does not compact a tiered topic, and a short retention would leave nothing to read
                    // remotely.
                    .excluding(FREQUENT_CLEANUP)
                    .providing(TIERED)
                    .onlyOn(target ->
                            target.jvm().filter(JvmTarget::supportsRemoteStore).isPresent()),
            // A remote read that ends within a segment finds its aborted transactions through this index.
            Feature.of(
                            TOPIC,
                            "dense-index",
                            70,
                            (episode, draws) -> episode.topicConfig(
                                    "index.interval.bytes", draws.generator().nextInt(200, 600)))
                    .needing(TIERED),
            Feature.of(TOPIC, "remote-retention", 25, (episode, draws) -> episode.topicConfig("retention.ms", 2_500))
                    .needing(TIERED),
            Feature.of(TOPIC, "remote-deletions", 30, (episode, draws) -> {})
                    .needing(TIERED)
                    .excluding(DELETED_RECORDS)
                    .providing(DELETED_RECORDS),
            Feature.of(CLIENTS, "partial-segment-fetches", 60, TieringFeatures::partialFetches)
                    .needing(TIERED));

    private TieringFeatures() {}

    /**
     * Each replica rolls its segments by its own clock, so that the segments of successive leaders overlap. A replica
     * also rolls when its last segment exceeds the local retention.
     */
    private static void tiered(EpisodeBuilder episode, RandomDraws draws) {
        episode.limitPartitions(EpisodeDraw.BROKER_ORDERS.size())
                .nodeProperty(RemoteStore.ENABLE, true)
                .nodeProperty(FETCH_LAST_TIERED_OFFSET, draws.happens(0.3))
                .topicConfig("remote.storage.enable", true)
                .topicConfig("segment.ms", draws.oneOf(500, 1_000))
                .topicConfig("local.retention.ms", draws.oneOf(300, 600));
    }

    private static void partialFetches(EpisodeBuilder episode, RandomDraws draws) {
        episode.consumer("max.partition.fetch.bytes", draws.generator().nextInt(200, 600));
    }
}
