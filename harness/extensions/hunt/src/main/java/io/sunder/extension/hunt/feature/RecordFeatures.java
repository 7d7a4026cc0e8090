package io.sunder.extension.hunt.feature;

import static io.sunder.extension.hunt.feature.Feature.Scope.CLIENTS;
import static io.sunder.extension.hunt.feature.Feature.Scope.CLUSTER;
import static io.sunder.extension.hunt.feature.Feature.Scope.TOPIC;
import static io.sunder.extension.hunt.feature.Features.kafkaSince;
import static io.sunder.extension.hunt.template.EpisodeProperty.LARGE_RECORDS;
import static io.sunder.extension.hunt.template.EpisodeProperty.RESIZABLE_SEGMENTS;

import io.sunder.harness.broker.Target;
import io.sunder.harness.fault.random.RandomDraws;
import io.sunder.workloads.workload.Workload;
import java.util.List;
import java.util.function.Predicate;

/** The size and the compression of an episode's records, and the limits that they meet. */
final class RecordFeatures {
    private static final Predicate<Target> KAFKA = kafkaSince("3.0.0");

    /** Smaller than any batch. A fetch then returns only the first batch of one partition (KIP-74). */
    private static final int TINY_FETCH_BYTES = 64;

    static final List<Feature> ALL = List.of(
            Feature.of(
                            CLUSTER,
                            "small-replica-fetches",
                            10,
                            (episode, draws) ->
                                    episode.nodeProperty("replica.fetch.max.bytes", draws.oneOf(300, 2_000)))
                    .onlyOn(KAFKA),
            Feature.of(
                            TOPIC,
                            "recompression",
                            10,
                            (episode, draws) -> episode.topicConfig(
                                    "compression.type", draws.happens(0.25) ? "uncompressed" : codec(draws)))
                    .onlyOn(KAFKA),
            // Rare, because the stall of KAFKA-17375 takes ten times as long to prove as an episode lasts.
            Feature.of(
                            TOPIC,
                            "resizable-segments",
                            2,
                            (episode, draws) -> episode.topicConfig("internal.segment.bytes", 1_000_000))
                    .providing(RESIZABLE_SEGMENTS)
                    .onlyOn(kafkaSince("4.1.0")),
            Feature.of(
                    CLIENTS, "compression", 20, (episode, draws) -> episode.producer("compression.type", codec(draws))),
            Feature.of(CLIENTS, "large-records", 15, RecordFeatures::largeRecords)
                    .providing(LARGE_RECORDS),
            Feature.of(
                    CLIENTS,
                    "small-fetches",
                    10,
                    (episode, draws) ->
                            episode.consumer("max.partition.fetch.bytes", draws.oneOf(TINY_FETCH_BYTES, 1_000))));

    private RecordFeatures() {}

    private static String codec(RandomDraws draws) {
        return draws.oneOf("gzip", "snappy", "lz4", "zstd");
    }

    /**
     * Either a record is larger than a batch, or the topic rejects batches of three, which the producer then splits.
     */
    private static void largeRecords(EpisodeBuilder episode, RandomDraws draws) {
        boolean splitsBatches = draws.happens(0.5);
        episode.changeWorkload(load -> load.with(Workload.RECORD_SIZE, splitsBatches ? 2_000 : 20_000));
        if (splitsBatches) {
            episode.topicConfig("max.message.bytes", 5_000);
        }
    }
}
