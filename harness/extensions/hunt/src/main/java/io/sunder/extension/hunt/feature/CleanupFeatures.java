package io.sunder.extension.hunt.feature;

import static io.sunder.extension.hunt.feature.Feature.Scope.CLIENTS;
import static io.sunder.extension.hunt.feature.Feature.Scope.CLUSTER;
import static io.sunder.extension.hunt.feature.Feature.Scope.TOPIC;
import static io.sunder.extension.hunt.template.EpisodeProperty.CLEANED_TOPIC;
import static io.sunder.extension.hunt.template.EpisodeProperty.COMPACTION;
import static io.sunder.extension.hunt.template.EpisodeProperty.DELETED_RECORDS;
import static io.sunder.extension.hunt.template.EpisodeProperty.EXPIRY;
import static io.sunder.extension.hunt.template.EpisodeProperty.FREQUENT_CLEANUP;
import static io.sunder.extension.hunt.template.EpisodeProperty.SHORT_BROKER_TIMEOUT;
import static io.sunder.extension.hunt.template.EpisodeProperty.TIERED;

import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.fault.random.RandomDraws;
import io.sunder.workloads.workload.Workload;
import java.util.List;

/** The data that an episode's brokers remove by themselves: by compaction, by retention, or because it expires. */
final class CleanupFeatures {
    /** Each replica rolls and cleans several segments per second, which costs more than its records. */
    private static final int PARTITIONS = 6;

    static final List<Feature> ALL = List.of(
            Feature.of(CLUSTER, "frequent-cleanup", 32, CleanupFeatures::frequentCleanup)
                    .providing(FREQUENT_CLEANUP)
                    .onlyOn(ApacheKafka.class::isInstance),
            Feature.of(CLUSTER, "expiry", 20, CleanupFeatures::expiry)
                    .providing(EXPIRY)
                    .onlyOn(ApacheKafka.class::isInstance),
            // A transaction coordinator resends its markers after this time.
            Feature.of(
                            CLUSTER,
                            "short-broker-timeout",
                            30,
                            (episode, draws) -> episode.nodeProperty("request.timeout.ms", 500))
                    .providing(SHORT_BROKER_TIMEOUT)
                    .onlyOn(ApacheKafka.class::isInstance),
            Feature.of(TOPIC, "compaction", 80, CleanupFeatures::compaction)
                    .needing(FREQUENT_CLEANUP)
                    .excluding("Kafka refuses to delete records of a topic that is only compacted.", DELETED_RECORDS)
                    .excluding("Kafka does not compact a tiered topic.", TIERED)
                    .providing(COMPACTION, CLEANED_TOPIC),
            Feature.of(TOPIC, "retention", 60, CleanupFeatures::retention)
                    .needing(FREQUENT_CLEANUP)
                    .excluding("`compaction-with-retention` is this pair.", COMPACTION)
                    .excluding(
                            "Nothing would remain to read remotely; `remote-retention` and `remote-size-retention` keep more.",
                            TIERED)
                    .providing(CLEANED_TOPIC),
            Feature.of(
                            TOPIC,
                            "compaction-with-retention",
                            15,
                            (episode, draws) ->
                                    retention(episode, draws).topicConfig("cleanup.policy", "compact,delete"))
                    .needing(COMPACTION),
            Feature.of(
                            CLIENTS,
                            "tombstones",
                            60,
                            (episode, draws) -> episode.changeWorkload(
                                    load -> load.with(Workload.TOMBSTONE_PERCENT, draws.oneOf(10, 40))))
                    .needing(COMPACTION));

    private CleanupFeatures() {}

    /** With the low load factor, the cleaner's buffer holds 13 keys, so it often stops in the middle of a segment. */
    private static void frequentCleanup(EpisodeBuilder episode, RandomDraws draws) {
        episode.nodeProperty("log.cleaner.backoff.ms", 100)
                .nodeProperty("log.cleaner.io.buffer.load.factor", draws.oneOf("0.00015", "0.9", "0.9"))
                .nodeProperty("log.index.size.max.bytes", 4_096) // each segment preallocates two indexes
                .nodeProperty("log.retention.check.interval.ms", 200)
                .nodeProperty("log.initial.task.delay.ms", 200);
    }

    /** Offsets last at least a minute, but each check also deletes the empty groups that have none. */
    private static void expiry(EpisodeBuilder episode, RandomDraws draws) {
        episode.nodeProperty("producer.id.expiration.ms", draws.oneOf(500, 1_000, 2_500))
                .nodeProperty("producer.id.expiration.check.interval.ms", 200)
                // A new transactor waits for a rebalance. If its id expired meanwhile, it would restart for ever.
                .nodeProperty("transactional.id.expiration.ms", draws.oneOf(2_000, 3_000))
                .nodeProperty("transaction.remove.expired.transaction.cleanup.interval.ms", 200)
                .nodeProperty("offsets.retention.check.interval.ms", 200);
    }

    /** With few keys, whole transactions are replaced. With many, a record that is removed by mistake stays missing. */
    private static void compaction(EpisodeBuilder episode, RandomDraws draws) {
        episode.partitions(PARTITIONS)
                .topicConfig("cleanup.policy", "compact")
                .topicConfig("delete.retention.ms", draws.oneOf(100, 100, 100, 1_000, 60_000))
                .topicConfig("min.compaction.lag.ms", draws.oneOf(0, 0, 0, 0, 700))
                .changeWorkload(load -> load.with(Workload.RECORD_KEYS, PARTITIONS * draws.oneOf(5, 23, 61)));
    }

    private static EpisodeBuilder retention(EpisodeBuilder episode, RandomDraws draws) {
        episode.partitions(PARTITIONS);
        return draws.happens(0.5)
                ? episode.topicConfig("retention.ms", draws.oneOf(700, 2_000))
                : episode.topicConfig("retention.bytes", draws.oneOf(700, 2_000));
    }
}
