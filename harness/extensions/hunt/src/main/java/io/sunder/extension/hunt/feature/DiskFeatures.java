package io.sunder.extension.hunt.feature;

import static io.sunder.extension.hunt.feature.Feature.Scope.CLUSTER;
import static io.sunder.extension.hunt.template.EpisodeProperty.CHECKPOINTS;
import static io.sunder.extension.hunt.template.EpisodeProperty.IO_ERRORS;
import static io.sunder.extension.hunt.template.EpisodeProperty.LOG_DIRS;
import static io.sunder.extension.hunt.template.EpisodeProperty.SIMULATION;

import io.sunder.extension.hunt.template.DiskTemplates;
import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.broker.Capability;
import io.sunder.harness.broker.LogDirs;
import io.sunder.harness.fault.random.RandomDraws;
import java.util.List;

/** The log directories of an episode's brokers, and the settings that give log recovery something to do. */
final class DiskFeatures {
    static final List<Feature> ALL = List.of(
            Feature.of(CLUSTER, "log-dirs", 15, DiskFeatures::logDirs)
                    .providing(LOG_DIRS)
                    .onlyOn(target -> target.has(Capability.LOG_DIRS)
                            && (!(target instanceof ApacheKafka)
                                    || Features.kafkaSince("3.7.0").test(target))),
            Feature.of(CLUSTER, "log-recovery", 12, DiskFeatures::frequentCheckpoints)
                    .providing(CHECKPOINTS)
                    .onlyOn(target -> target.has(Capability.KAFKA_FILES)),
            Feature.of(CLUSTER, "io-errors", 10, DiskFeatures::frequentCheckpoints)
                    .needing(SIMULATION)
                    .providing(IO_ERRORS)
                    .onlyOn(target -> target.has(Capability.KAFKA_FILES)));

    private DiskFeatures() {}

    /** A broker notices a failed directory at its next checkpoint, because its open files remain writable. */
    private static void logDirs(EpisodeBuilder episode, RandomDraws draws) {
        episode.nodeProperty(LogDirs.PROPERTY, String.join(",", DiskTemplates.LOG_DIR_NAMES))
                .nodeProperty("replica.high.watermark.checkpoint.interval.ms", 200)
                .nodeProperty("log.dir.failure.timeout.ms", draws.oneOf(1_000, 30_000));
    }

    /** With Kafka's defaults, an episode would end before the first checkpoint, index entry or snapshot. */
    private static void frequentCheckpoints(EpisodeBuilder episode, RandomDraws draws) {
        episode.nodeProperty("log.initial.task.delay.ms", 100)
                .nodeProperty("log.flush.offset.checkpoint.interval.ms", 300)
                .nodeProperty("log.flush.start.offset.checkpoint.interval.ms", 300)
                .nodeProperty("replica.high.watermark.checkpoint.interval.ms", 200)
                .nodeProperty("log.index.interval.bytes", 100)
                .nodeProperty("log.roll.ms", draws.oneOf(700, 2_000));
    }
}
