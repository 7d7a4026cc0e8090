package io.sunder.harness.cli.warning;

import io.sunder.harness.broker.Target;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.NamedSelector;
import io.sunder.harness.fault.link.MisdirectedLinks;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.scenario.Racks;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.verdict.Warning;
import java.util.List;
import java.util.stream.Stream;

/** Finds the parts of a valid scenario that probably do not test what their author meant. */
public final class ScenarioWarnings {
    private ScenarioWarnings() {}

    /**
     * Returns a warning for each such part, with the form that was probably meant. A fault that misses its traffic has
     * no witness, which the verdict reports.
     */
    public static List<Warning> of(Scenario scenario, Target target) {
        return Stream.concat(
                        misdirectedLinks(scenario, target),
                        RedrawnRoles.in(scenario).map(warning -> scenario.name() + ": " + warning))
                .map(Warning.Advice.PROBABLY_UNINTENDED::of)
                .toList();
    }

    private static Stream<String> misdirectedLinks(Scenario scenario, Target target) {
        MisdirectedLinks links = new MisdirectedLinks(
                target.replication(),
                target.topology(scenario.cluster().brokers(), scenario.cluster().controllers()),
                Racks.allowFollowerReads(scenario));
        boolean otherFaults = scenario.faults().size() > 1 || scenario.nemesis().isPresent();
        return scenario.faults().stream()
                .filter(spec -> !mayHaveOutdatedNames(scenario, spec))
                .flatMap(spec -> links
                        .warning(spec.fault(), simultaneous(scenario, spec), otherFaults)
                        .map(warning -> scenario.name() + ", fault " + spec.id() + ": " + warning)
                        .stream());
    }

    /** Returns whether a fault uses a named node, which an earlier fault may have moved out of its role. */
    private static boolean mayHaveOutdatedNames(Scenario scenario, FaultSpec spec) {
        return scenario.faults().indexOf(spec) > 0
                && spec.fault().selectors().stream().anyMatch(NamedSelector.class::isInstance);
    }

    private static List<Fault> simultaneous(Scenario scenario, FaultSpec spec) {
        return scenario.faults().stream()
                .filter(other -> other.anchor().equals(spec.anchor()))
                .map(FaultSpec::fault)
                .toList();
    }
}
