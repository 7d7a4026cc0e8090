package io.sunder.harness.scenario;

import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.MisdirectedLinks;
import io.sunder.harness.nemesis.FaultSpec;
import io.sunder.harness.target.Target;
import java.util.List;

/** Finds the parts of a valid scenario that probably do not test what their author meant. */
public final class ScenarioWarnings {
    private ScenarioWarnings() {}

    /** Returns one line for each such part, with the form that was probably meant. */
    public static List<String> of(Scenario scenario, Target target) {
        MisdirectedLinks links = new MisdirectedLinks(
                target.replication(),
                target.topology(scenario.cluster().brokers(), scenario.cluster().controllers()),
                Racks.allowFollowerReads(scenario));
        boolean otherFaults = scenario.faults().size() > 1 || scenario.nemesis().isPresent();
        return scenario.faults().stream()
                .flatMap(spec -> links
                        .warning(spec.fault(), simultaneous(scenario, spec), otherFaults)
                        .map(warning -> scenario.name() + ", fault " + spec.id() + ": " + warning)
                        .stream())
                .toList();
    }

    private static List<Fault> simultaneous(Scenario scenario, FaultSpec spec) {
        return scenario.faults().stream()
                .filter(other -> other.anchor().equals(spec.anchor()))
                .map(FaultSpec::fault)
                .toList();
    }
}
