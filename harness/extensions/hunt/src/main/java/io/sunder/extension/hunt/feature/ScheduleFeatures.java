package io.sunder.extension.hunt.feature;

import static io.sunder.extension.hunt.template.EpisodeProperty.EVENT_TRIGGERS;
import static io.sunder.extension.hunt.template.EpisodeProperty.OPAQUE_METADATA;

import java.util.List;

/** The ways in which an episode's faults are timed. They change neither the cluster nor the clients. */
final class ScheduleFeatures {
    static final List<Feature> ALL =
            List.of(Feature.of(Feature.Scope.CLIENTS, "event-triggers", 35, (episode, draws) -> {})
                    .excluding("Sunder cannot see the events for which faults would wait.", OPAQUE_METADATA)
                    .providing(EVENT_TRIGGERS));

    private ScheduleFeatures() {}
}
