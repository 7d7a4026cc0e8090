package io.sunder.harness.campaign.shrink;

import io.sunder.harness.fault.nemesis.Anchor;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.scenario.Scenario;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** The times at which the faults of the original run were injected, for faults that are triggered by events. */
final class FaultTimes {
    private final Map<String, Duration> startById = new HashMap<>();

    /** Reads the times from a run's recorded schedule, in which every fault has a fixed time. */
    FaultTimes(Scenario concrete) {
        for (FaultSpec fault : concrete.faults()) {
            if (fault.anchor() instanceof Anchor.At at) {
                startById.put(fault.id(), at.time());
            }
        }
    }

    /** Returns the fault's fixed start time, or else its start time in the original run. */
    Duration start(FaultSpec fault) {
        return fault.anchor() instanceof Anchor.At at ? at.time() : startById.getOrDefault(fault.id(), Duration.ZERO);
    }

    /** Returns the time of the heal, or the start time of a fault that lasts until the end of the run. */
    Duration end(FaultSpec fault) {
        return fault.lastsToTheEnd() ? start(fault) : start(fault).plus(fault.duration());
    }
}
