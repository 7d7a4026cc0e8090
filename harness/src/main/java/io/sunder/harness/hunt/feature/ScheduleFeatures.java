package io.sunder.harness.hunt.feature;

import static io.sunder.harness.nemesis.Precondition.BRANCHING;
import static io.sunder.harness.nemesis.Precondition.EVENT_TRIGGERS;
import static io.sunder.harness.nemesis.Precondition.OPAQUE_METADATA;
import static io.sunder.harness.nemesis.Precondition.SIMULATION;

import java.util.List;

/** The ways in which an episode's faults are timed. They change neither the cluster nor the clients. */
final class ScheduleFeatures {
    static final List<Feature> ALL = List.of(
            feature("event-triggers", 35).excluding(OPAQUE_METADATA).providing(EVENT_TRIGGERS),
            feature("branching", 50).needing(SIMULATION).providing(BRANCHING));

    private ScheduleFeatures() {}

    private static Feature feature(String name, int percent) {
        return Feature.of(Feature.Scope.CLIENTS, name, percent, (episode, draws) -> {});
    }
}
