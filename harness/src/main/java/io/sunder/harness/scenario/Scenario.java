package io.sunder.harness.scenario;

import io.sunder.harness.fault.ClusterNames;
import io.sunder.harness.fault.ConfigFault;
import io.sunder.harness.nemesis.FaultSpec;
import io.sunder.harness.nemesis.NemesisSpec;
import io.sunder.harness.nemesis.RandomSchedule;
import io.sunder.harness.yaml.ScenarioException;
import io.sunder.harness.yaml.SecretSettings;
import io.sunder.workloads.workload.Workload;
import io.sunder.workloads.workload.WorkloadSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.apache.kafka.common.config.types.Password;

/**
 * One experiment as data.
 *
 * @param name names the run's folder in the store
 * @param about one paragraph on what it is for
 * @param target the broker under test, as {@code --target} takes it
 * @param cluster numbers and settings of the nodes
 * @param topics the topics that the run creates
 * @param workload what the clients do
 * @param limits times and least amounts
 * @param seed where all chance in the run comes from
 * @param claim contract fields that are claimed although the configuration gives less; empty for none
 * @param faults the schedule
 * @param nemesis what draws more faults from the seed, if anything does
 * @param expect the verdict that the scenario's author expects: {@code valid}, {@code invalid} or {@code unknown}
 */
public record Scenario(
        String name,
        String about,
        String target,
        ClusterSettings cluster,
        List<TopicSpec> topics,
        WorkloadSettings workload,
        Limits limits,
        long seed,
        Map<String, String> claim,
        List<FaultSpec> faults,
        Optional<NemesisSpec> nemesis,
        String expect) {
    public Scenario {
        topics = List.copyOf(topics);
        claim = Map.copyOf(claim);
        faults = List.copyOf(faults);
    }

    /**
     * The nodes.
     *
     * @param brokers number of brokers
     * @param controllers number of controllers
     * @param properties node properties by Kafka's names, over the harness's own
     * @param images container images by {@code kafka}, {@code target-broker} or {@code toxiproxy}; empty for those that are found
     * @param features levels by feature, such as {@code transaction.version}; the others stay as the release has them
     */
    public record ClusterSettings(
            int brokers,
            int controllers,
            Map<String, String> properties,
            Map<String, String> images,
            Map<String, Integer> features) {
        /** With the feature levels of the release. */
        public ClusterSettings(
                int brokers, int controllers, Map<String, String> properties, Map<String, String> images) {
            this(brokers, controllers, properties, images, Map.of());
        }

        public ClusterSettings {
            properties = Map.copyOf(properties);
            images = Map.copyOf(images);
            features = Map.copyOf(features);
        }

        /** The same with other node properties. */
        public ClusterSettings withProperties(Map<String, String> newProperties) {
            return new ClusterSettings(brokers, controllers, newProperties, images, features);
        }
    }

    /**
     * Times and least amounts.
     *
     * @param time how long workload and faults go on
     * @param recovery how long healing, and then the final read, may take
     * @param minAcknowledged acknowledged sends below which the verdict is unknown
     * @param unavailable a gap between acknowledgements of one partition from which it is reported
     */
    public record Limits(Duration time, Duration recovery, int minAcknowledged, Duration unavailable) {
        /** The same with another time limit. */
        public Limits withTime(Duration newTime) {
            return new Limits(newTime, recovery, minAcknowledged, unavailable);
        }
    }

    /** All keys ({@code topic-partition}) of the run. */
    public List<String> keys() {
        return topics.stream().flatMap(TopicSpec::keys).toList();
    }

    /** What its faults may name. */
    public ClusterNames names() {
        return new ClusterNames(keys(), workload.kind().coordinatorTopics(), cluster.brokers(), cluster.controllers());
    }

    /**
     * With what its random nemesis draws among its faults, and without the nemesis; the same scenario if it has none.
     *
     * @param random where the draws come from; the same scenario and source give the same faults
     */
    public Scenario withRandomFaults(RandomGenerator random) {
        if (nemesis.isEmpty()) {
            return this;
        }
        List<FaultSpec> all = new ArrayList<>(faults);
        all.addAll(RandomSchedule.draw(nemesis.get(), keys(), cluster.brokers(), limits.time(), random));
        return withFaults(all).withoutNemesis();
    }

    /** Without its secrets ({@link SecretSettings}); equal to it if it has none. */
    public Scenario withoutSecrets() {
        return withCluster(cluster.withProperties(SecretSettings.masked(cluster.properties())))
                .withWorkload(workload.with(Workload.PRODUCER, SecretSettings.masked(workload.get(Workload.PRODUCER)))
                        .with(Workload.CONSUMER, SecretSettings.masked(workload.get(Workload.CONSUMER))))
                .withFaults(faults.stream().map(FaultSpec::withoutSecrets).toList());
    }

    /**
     * Sees to it that no secret is missing.
     *
     * @throws ScenarioException if the scenario was read from a file that was written without them; names each
     */
    public void requireSecrets() {
        List<String> missing = new ArrayList<>();
        SecretSettings.missing(cluster.properties())
                .forEach(name -> missing.add(name + " (--property " + name + "=VALUE, or among its 'properties')"));
        SecretSettings.missing(workload.get(Workload.PRODUCER))
                .forEach(name -> missing.add(name + " (in its workload's 'producer')"));
        SecretSettings.missing(workload.get(Workload.CONSUMER))
                .forEach(name -> missing.add(name + " (in its workload's 'consumer')"));
        for (FaultSpec spec : faults) {
            if (spec.fault() instanceof ConfigFault config && config.topic().isEmpty()) {
                SecretSettings.missing(config.settings())
                        .forEach(name -> missing.add(name + " (in its fault " + spec.id() + ")"));
            }
        }
        if (!missing.isEmpty()) {
            throw new ScenarioException(
                    name,
                    0,
                    0,
                    "a run's files don't keep secrets, so these have to be given anew in place of " + Password.HIDDEN
                            + ": " + String.join(", ", missing));
        }
    }

    public Scenario withTarget(String newTarget) {
        return new Scenario(
                name, about, newTarget, cluster, topics, workload, limits, seed, claim, faults, nemesis, expect);
    }

    public Scenario withCluster(ClusterSettings newCluster) {
        return new Scenario(
                name, about, target, newCluster, topics, workload, limits, seed, claim, faults, nemesis, expect);
    }

    public Scenario withWorkload(WorkloadSettings newWorkload) {
        return new Scenario(
                name, about, target, cluster, topics, newWorkload, limits, seed, claim, faults, nemesis, expect);
    }

    public Scenario withLimits(Limits newLimits) {
        return new Scenario(
                name, about, target, cluster, topics, workload, newLimits, seed, claim, faults, nemesis, expect);
    }

    /** With another time limit, beyond which no fault waits for its event. */
    public Scenario withTimeLimit(Duration limit) {
        return withLimits(limits.withTime(limit))
                .withFaults(faults.stream()
                        .map(fault -> fault.withAnchor(fault.anchor().until(limit)))
                        .toList());
    }

    public Scenario withFaults(List<FaultSpec> newFaults) {
        return new Scenario(
                name, about, target, cluster, topics, workload, limits, seed, claim, newFaults, nemesis, expect);
    }

    public Scenario withTopics(List<TopicSpec> newTopics) {
        return new Scenario(
                name, about, target, cluster, newTopics, workload, limits, seed, claim, faults, nemesis, expect);
    }

    public Scenario withName(String newName) {
        return new Scenario(
                newName, about, target, cluster, topics, workload, limits, seed, claim, faults, nemesis, expect);
    }

    public Scenario withExpect(String newExpect) {
        return new Scenario(
                name, about, target, cluster, topics, workload, limits, seed, claim, faults, nemesis, newExpect);
    }

    public Scenario withSeed(long newSeed) {
        return new Scenario(
                name, about, target, cluster, topics, workload, limits, newSeed, claim, faults, nemesis, expect);
    }

    /** With a random nemesis besides the schedule. */
    public Scenario withNemesis(NemesisSpec newNemesis) {
        return new Scenario(
                name,
                about,
                target,
                cluster,
                topics,
                workload,
                limits,
                seed,
                claim,
                faults,
                Optional.of(newNemesis),
                expect);
    }

    /** With nothing that would draw more faults. */
    public Scenario withoutNemesis() {
        return new Scenario(
                name, about, target, cluster, topics, workload, limits, seed, claim, faults, Optional.empty(), expect);
    }
}
