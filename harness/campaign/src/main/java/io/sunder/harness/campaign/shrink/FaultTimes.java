package io.sunder.harness.campaign.shrink;

import io.sunder.harness.fault.nemesis.Anchor;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.scenario.Scenario;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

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

    /** Returns the scenario with only these faults. A fault that waited for a removed one gets its original time. */
    Scenario only(Scenario scenario, List<FaultSpec> faults) {
        Set<String> ids = faults.stream().map(FaultSpec::id).collect(Collectors.toSet());
        return scenario.withFaults(faults.stream()
                .map(fault -> fault.awaitedFault().map(ids::contains).orElse(true)
                        ? fault
                        : fault.withAnchor(fault.anchor().withoutAwaitedFault(start(fault))))
                .toList());
    }

    /** Returns one scenario per fault, without that fault. The only fault of a scenario is never removed. */
    List<Scenario> withoutOneFault(Scenario scenario) {
        List<FaultSpec> all = scenario.faults();
        return all.stream()
                .map(removed ->
                        all.stream().filter(fault -> !fault.equals(removed)).toList())
                .filter(faults -> !faults.isEmpty())
                .map(faults -> only(scenario, faults))
                .toList();
    }
}
