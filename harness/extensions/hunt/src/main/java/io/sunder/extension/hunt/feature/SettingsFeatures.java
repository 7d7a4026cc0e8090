package io.sunder.extension.hunt.feature;

import static io.sunder.extension.hunt.feature.Feature.Scope.CLUSTER;
import static io.sunder.extension.hunt.feature.Feature.Scope.TOPIC;
import static io.sunder.extension.hunt.feature.Features.kafkaSince;
import static io.sunder.extension.hunt.template.EpisodeProperty.CHANGING_SETTINGS;
import static io.sunder.extension.hunt.template.EpisodeProperty.CLEANED_TOPIC;
import static io.sunder.extension.hunt.template.EpisodeProperty.EXPIRY;
import static io.sunder.extension.hunt.template.EpisodeProperty.LONG_RETENTION;
import static io.sunder.extension.hunt.template.EpisodeProperty.REMOTE_RETENTION;

import io.sunder.extension.hunt.template.RetentionPeriod;
import io.sunder.harness.fault.random.RandomDraws;
import java.time.Duration;
import java.util.List;

/** The features that let faults change settings, and move a clock by days. */
final class SettingsFeatures {
    /** Longer than every default. Some of the periods are 32-bit numbers of milliseconds, which end at 24 days. */
    private static final Duration LONG_PERIOD = Duration.ofDays(20);

    static final List<Feature> ALL = List.of(
            Feature.of(CLUSTER, "changing-settings", 35, (episode, draws) -> {})
                    .providing(CHANGING_SETTINGS)
                    .onlyOn(kafkaSince("3.3.0")),
            Feature.of(TOPIC, "long-retention", 30, SettingsFeatures::longRetention)
                    .excluding(
                            "These episodes set some of the same periods to seconds.",
                            EXPIRY,
                            CLEANED_TOPIC,
                            REMOTE_RETENTION)
                    .providing(LONG_RETENTION)
                    .onlyOn(kafkaSince("3.3.0")));

    private SettingsFeatures() {}

    /** Sets each period in one of the units that Kafka has for it. */
    private static void longRetention(EpisodeBuilder episode, RandomDraws draws) {
        for (RetentionPeriod period : RetentionPeriod.values()) {
            String property = draws.elementOf(period.properties());
            episode.nodeProperty(property, LONG_PERIOD.dividedBy(RetentionPeriod.unitOf(property)));
        }
        // Disables the minimum interval between assignments. After its clock has gone back, a coordinator would
        // otherwise wait until the clock reaches the time of the last assignment again.
        episode.nodeProperty("group.consumer.assignment.interval.ms", 0)
                .nodeProperty("group.share.assignment.interval.ms", 0);
        episode.nodeProperty("log.retention.check.interval.ms", 200).nodeProperty("log.initial.task.delay.ms", 200);
    }
}
