package io.sunder.harness.cli.warning;

import io.sunder.harness.broker.Target;
import io.sunder.harness.cluster.RemoteStore;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.NamedSelector;
import io.sunder.harness.fault.link.MisdirectedLinks;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.scenario.Racks;
import io.sunder.harness.scenario.Scenario;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the parts of a valid scenario that probably do not test what their author meant. */
public final class ScenarioWarnings {
    private ScenarioWarnings() {}

    /** Returns one line for each such part, with the form that was probably meant. */
    public static List<String> of(Scenario scenario, Target target) {
        return Stream.of(
                        misdirectedLinks(scenario, target),
                        Stream.concat(RedrawnRoles.in(scenario), TrivialSteps.in(scenario.schedule()))
                                .map(warning -> scenario.name() + ": " + warning),
                        unknownIds(scenario),
                        unusedRemoteStorage(scenario).stream())
                .flatMap(warnings -> warnings)
                .toList();
    }

    /**
     * Warns if remote storage is enabled but no topic uses it. That is not an error, because the scenario may serve as
     * a control, or another program may create the topics.
     */
    private static Optional<String> unusedRemoteStorage(Scenario scenario) {
        return RemoteStore.isEnabled(scenario.cluster().properties())
                        && scenario.topics().stream().noneMatch(topic -> topic.isTiered() || topic.existing())
                ? Optional.of(scenario.name() + ": no topic is tiered, so the run does not test remote storage; add"
                        + " 'remote.storage.enable: true' to the 'config' of a topic")
                : Optional.empty();
    }

    private static Stream<String> unknownIds(Scenario scenario) {
        return scenario.faults().stream()
                .flatMap(spec -> UnknownIds.in(spec.fault(), scenario)
                        .map(warning -> scenario.name() + ", fault " + spec.id() + ": " + warning));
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
