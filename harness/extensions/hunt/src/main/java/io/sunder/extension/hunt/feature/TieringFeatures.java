package io.sunder.extension.hunt.feature;

import static io.sunder.extension.hunt.feature.Feature.Scope.CLIENTS;
import static io.sunder.extension.hunt.feature.Feature.Scope.CLUSTER;
import static io.sunder.extension.hunt.feature.Feature.Scope.TOPIC;
import static io.sunder.extension.hunt.template.EpisodeProperty.DELETED_RECORDS;
import static io.sunder.extension.hunt.template.EpisodeProperty.REMOTE_RETENTION;
import static io.sunder.extension.hunt.template.EpisodeProperty.TIERED;

import io.sunder.extension.hunt.template.EpisodeDraw;
import io.sunder.harness.broker.JvmTarget;
import io.sunder.harness.cluster.RemoteStore;
import io.sunder.harness.fault.random.RandomDraws;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.workloads.workload.Workload;
import java.util.List;

/** Tiered storage (KIP-405), with segments that leave the brokers' disks within a second. */
final class TieringFeatures {
    static final String FETCH_LAST_TIERED_OFFSET = "follower.fetch.last.tiered.offset.enable";

    /** The checker knows only an upper bound of a record's size in the log, which is close for a large record. */
    private static final int MIN_SIZED_RECORD_BYTES = 1_000;

    static final List<Feature> ALL = List.of(
            Feature.of(CLUSTER, "tiered-storage", 13, TieringFeatures::tiered)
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
                    .needing(TIERED)
                    .providing(REMOTE_RETENTION),
            Feature.of(TOPIC, "remote-deletions", 30, (episode, draws) -> {})
                    .needing(TIERED)
                    .providing(DELETED_RECORDS),
            Feature.of(CLIENTS, "remote-size-retention", 35, TieringFeatures::sizeRetention)
                    .needing(TIERED),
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

    /** The limit is what a partition receives in a few seconds. Most segments are both local and remote until then. */
    private static void sizeRetention(EpisodeBuilder episode, RandomDraws draws) {
        int recordBytes = Math.max(MIN_SIZED_RECORD_BYTES, episode.workload().get(Workload.RECORD_SIZE));
        int partitions =
                episode.topics().stream().mapToInt(TopicSpec::partitions).sum();
        int bytesPerSecond = recordBytes * episode.workload().get(Workload.RATE) / partitions;
        episode.changeWorkload(load -> load.with(Workload.RECORD_SIZE, recordBytes))
                .topicConfig("retention.bytes", bytesPerSecond * draws.oneOf(2, 3, 5));
        if (!episode.topic().config().containsKey("retention.ms")) {
            episode.topicConfig("local.retention.ms", 4_000);
        }
    }

    private static void partialFetches(EpisodeBuilder episode, RandomDraws draws) {
        episode.consumer("max.partition.fetch.bytes", draws.generator().nextInt(200, 600));
    }
}
