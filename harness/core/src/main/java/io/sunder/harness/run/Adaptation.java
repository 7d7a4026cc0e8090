package io.sunder.harness.run;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.fault.Capabilities;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.NamedSelector;
import io.sunder.harness.fault.nemesis.Anchor;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.run.plan.Mismatch;
import io.sunder.harness.scenario.Racks;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioCapabilities;
import io.sunder.harness.scenario.ScenarioDocument;
import io.sunder.histories.history.FollowerLimit;
import io.sunder.histories.history.WorkloadWitness;
import io.sunder.workloads.workload.Workload;
import io.sunder.workloads.workload.WorkloadSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Changes a scenario into the closest one that its target can run, for {@code --adapt} and for hunts. */
public final class Adaptation {
    private Adaptation() {}

    /**
     * Returns the adapted scenario. For an existing cluster, queries the number of brokers.
     *
     * @param notes receives a description of each change
     * @throws ScenarioException if no fault would remain
     */
    public static Scenario of(Scenario scenario, Consumer<String> notes) {
        Capabilities cluster = ScenarioCapabilities.of(scenario);
        ScenarioDocument full = scenario.inFull();
        ScenarioDocument edited = remedy(full, Validation.ofCluster(scenario, cluster), notes);
        Scenario nodes = edited.equals(full) ? scenario : withoutFaults(edited);
        int written = nodes.cluster().brokers();
        Map<String, String> properties = nodes.cluster().properties();
        int brokers = cluster.target()
                .existingCluster()
                .map(running -> running.brokers(properties).size())
                .orElse(written);
        if (brokers != written) {
            notes.accept("brokers: " + brokers + ", not " + written);
            edited = withBrokers(edited, nodes, brokers);
            nodes = withoutFaults(edited);
        }
        if (canReadFromFollowers(scenario) && !canReadFromFollowers(nodes)) {
            notes.accept("the workload log, because no follower can serve the consumers");
            edited = edited.withWorkload(
                    new WorkloadSettings(Workload.byDefault(), nodes.workload().values()));
        }
        List<FaultSpec> faults = supportedFaults(scenario, ScenarioCapabilities.of(nodes), notes);
        if (edited.equals(full)
                && faults.equals(scenario.faults())
                && new RunParts().validate(scenario, cluster).isEmpty()) {
            return scenario;
        }
        edited = withoutNamesOfRemovedNodes(edited, scenario.schedule().nodes())
                .withSchedule(
                        scenario.schedule().withFaults(faults),
                        scenario.limits().time());
        Scenario adapted = remedy(edited, new RunParts().validate(edited.compile(), cluster), notes)
                .compile();
        return adapted.equals(scenario) ? scenario : adapted;
    }

    /** The faults may still name nodes that have been removed. */
    private static Scenario withoutFaults(ScenarioDocument document) {
        return withoutNames(document).compile();
    }

    private static ScenarioDocument withoutNames(ScenarioDocument document) {
        ScenarioDocument edited = document.without("faults").without("nodes");
        for (FollowerLimit limit : FollowerLimit.values()) {
            edited = edited.without(limit.key());
        }
        return edited;
    }

    /** The faults that use such a name are omitted too. A name can refer only to those before it. */
    private static ScenarioDocument withoutNamesOfRemovedNodes(ScenarioDocument document, List<NamedSelector> names) {
        ScenarioDocument kept = withoutNames(document);
        ScenarioDocument edited = document;
        for (NamedSelector name : names) {
            String path = "nodes." + name.name();
            ScenarioDocument candidate = kept.with(path, name.role().yaml());
            try {
                candidate.compile();
                kept = candidate;
            } catch (ScenarioException _) {
                edited = edited.without(path);
            }
        }
        return edited;
    }

    private static boolean canReadFromFollowers(Scenario scenario) {
        return scenario.workload().kind().witness().equals(Optional.of(WorkloadWitness.FOLLOWER_READS))
                && Racks.allowFollowerReads(scenario)
                && scenario.topics().stream().anyMatch(topic -> topic.replicationFactor() > 1);
    }

    private static ScenarioDocument remedy(
            ScenarioDocument document, List<Mismatch> mismatches, Consumer<String> notes) {
        ScenarioDocument adapted = document;
        for (Mismatch.Remedy remedy :
                mismatches.stream().flatMap(one -> one.remedy().stream()).toList()) {
            notes.accept(remedy.note());
            adapted = remedy.change().apply(adapted);
        }
        return adapted;
    }

    /** Drops the properties and the replicas of the brokers that are removed from a scenario. */
    static ScenarioDocument withBrokers(ScenarioDocument document, Scenario scenario, int brokers) {
        int written = scenario.cluster().brokers();
        return document.with("brokers", brokers)
                .withoutKeys(
                        "properties",
                        name -> IntStream.rangeClosed(brokers + 1, written)
                                .anyMatch(removed -> name.endsWith("@" + removed)))
                .withTopics(scenario.topics().stream()
                        .map(topic -> brokers < written
                                ? topic.withReplicationFactor(Math.min(brokers, topic.replicationFactor()))
                                : topic)
                        .toList());
    }

    static List<FaultSpec> supportedFaults(Scenario scenario, Capabilities cluster, Consumer<String> notes) {
        List<FaultSpec> faults = new ArrayList<>();
        Duration limit = scenario.limits().time();
        for (FaultSpec spec : scenario.faults()) {
            Optional<Fault> fitting = Stream.concat(Stream.of(spec.fault()), spec.fault().onClientLinks().stream())
                    .filter(fault -> spec.withFault(fault).missingIn(cluster).isEmpty())
                    .findFirst();
            spec.missingIn(cluster)
                    .ifPresent(capability -> notes.accept(
                            spec.id() + (fitting.isPresent() ? " is applied to client links" : " is omitted")
                                    + ": it needs " + capability));
            // Postponing an unsupported fault to the time limit also drops the faults that wait for it.
            faults.add(fitting.map(spec::withFault).orElse(spec.withAnchor(new Anchor.At(limit))));
        }
        List<FaultSpec> dropped = FaultSpec.tooLate(faults, limit);
        dropped.forEach(spec ->
                spec.awaitedFault().ifPresent(other -> notes.accept(spec.id() + " is omitted: it waits for " + other)));
        faults.removeAll(dropped);
        if (faults.isEmpty() && !dropped.isEmpty()) {
            Mismatch.refuse(
                    scenario,
                    List.of(new Mismatch("the target supports none of its faults; use faults of the kind 'run'")));
        }
        return faults;
    }
}
