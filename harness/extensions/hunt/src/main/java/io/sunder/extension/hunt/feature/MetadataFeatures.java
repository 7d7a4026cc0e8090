package io.sunder.extension.hunt.feature;

import static io.sunder.extension.hunt.feature.Feature.Scope.CLIENTS;
import static io.sunder.extension.hunt.feature.Feature.Scope.CLUSTER;
import static io.sunder.extension.hunt.feature.Features.kafkaSince;
import static io.sunder.extension.hunt.template.EpisodeProperty.LOG_DIRS;
import static io.sunder.extension.hunt.template.EpisodeProperty.OLD_METADATA;
import static io.sunder.extension.hunt.template.EpisodeProperty.PARTIAL_BOOTSTRAP;
import static io.sunder.extension.hunt.template.EpisodeProperty.QUORUM;
import static io.sunder.extension.hunt.template.EpisodeProperty.SHORT_METADATA_LOG;
import static io.sunder.extension.hunt.template.EpisodeProperty.SIMULATION;
import static io.sunder.extension.hunt.template.EpisodeProperty.STATIC_QUORUM;

import io.sunder.harness.broker.QuorumSettings;
import io.sunder.workloads.workload.Workload;
import java.util.List;

/** The version and the age of the metadata of an episode's cluster. */
final class MetadataFeatures {
    /** The level 3.6-IV2, at which partitions have no log directories yet. */
    private static final int LEVEL_3_6 = 14;

    // Both levels imply transaction version 0, classic groups, and no eligible leader replicas.
    static final List<Feature> ALL = List.of(
            formatted("metadata-3.6", 6, LEVEL_3_6)
                    .excluding("Kafka needs the metadata version 3.7 for several log directories.", LOG_DIRS)
                    .excluding("A static quorum has no bootstrap servers.", PARTIAL_BOOTSTRAP)
                    .providing(STATIC_QUORUM)
                    .onlyOn(kafkaSince("3.9.0")),
            formatted("metadata-3.9", 4, QuorumSettings.FIRST_DYNAMIC_LEVEL)
                    .excluding("A cluster has one metadata version.", OLD_METADATA)
                    .onlyOn(kafkaSince("4.0.0")),
            // Its template skews a clock, which needs a library on processes.
            Feature.of(CLUSTER, "short-metadata-log", 5, (episode, draws) -> shortLog(episode))
                    .needing(SIMULATION)
                    .excluding("It shortens the log of controller 101 only, which need not be the leader.", QUORUM)
                    .providing(SHORT_METADATA_LOG)
                    .onlyOn(kafkaSince("3.9.0")),
            Feature.of(
                            CLIENTS,
                            "metadata-churn",
                            100,
                            (episode, draws) -> episode.changeWorkload(load -> load.with(Workload.METADATA_RATE, 50)))
                    .needing(SHORT_METADATA_LOG));

    private MetadataFeatures() {}

    private static void shortLog(EpisodeBuilder episode) {
        episode.nodeProperty("metadata.log.max.record.bytes.between.snapshots@101", 1_000)
                .nodeProperty("metadata.log.segment.ms@101", 200)
                .nodeProperty("metadata.max.retention.bytes@101", 1);
    }

    private static Feature formatted(String name, int percent, int level) {
        return Feature.of(
                        CLUSTER,
                        name,
                        percent,
                        (episode, draws) -> episode.changeCluster(
                                        cluster -> cluster.withFeature(QuorumSettings.METADATA_VERSION, level))
                                // Below 4.2-IV1, the setting stalls an empty follower (kafka-last-tiered-offset).
                                .nodeProperty(TieringFeatures.FETCH_LAST_TIERED_OFFSET, false))
                .providing(OLD_METADATA);
    }
}
