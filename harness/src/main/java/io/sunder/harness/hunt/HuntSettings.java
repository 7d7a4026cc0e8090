package io.sunder.harness.hunt;

import io.sunder.harness.baseline.Baseline;
import io.sunder.harness.campaign.WorkShard;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.scenario.Scenario.ClusterSettings;
import io.sunder.harness.target.BuiltInBroker;
import io.sunder.harness.target.PropertyNames;
import io.sunder.harness.target.Target;
import io.sunder.harness.trial.DefectCatalogue;
import io.sunder.harness.trial.TestedBuild;
import io.sunder.harness.trial.UsageException;
import io.sunder.harness.yaml.SecretSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The settings of a {@link Hunt}. The constructor throws {@link UsageException} if they cannot be used.
 *
 * @param target the system under test, as {@code --target} accepts it
 * @param defects the ids of the defects to plant in the built-in broker
 * @param properties node properties, which override the hunt's own
 * @param faults additional faults to draw, as {@code --fault} accepts them
 * @param budget no episode starts after this time
 * @param jobs the number of concurrent clusters
 * @param guided whether to mutate plans that reached something new; otherwise code coverage is not measured either
 * @param baseline the known findings, which are listed but do not fail the hunt
 * @param firstOnly whether to end at the first violation, without shrinking it
 * @param directory receives the results and the summaries
 * @param corpus the directory of the corpus, if not the default inside {@code directory}; a shard only reads it
 * @param shard this machine's share of the episodes, if the hunt runs on several machines
 */
public record HuntSettings(
        String target,
        List<String> defects,
        Map<String, String> properties,
        List<String> faults,
        Duration budget,
        int jobs,
        long seed,
        boolean guided,
        Baseline baseline,
        boolean firstOnly,
        Path directory,
        Optional<Path> corpus,
        Optional<WorkShard> shard) {
    /** Three racks, and failover within a second. For each timeout, some faults are shorter and some are longer. */
    private static final Map<String, String> NODE_PROPERTIES = Map.ofEntries(
            Map.entry("broker.session.timeout.ms", "900"),
            Map.entry("broker.heartbeat.interval.ms", "100"),
            Map.entry("replica.lag.time.max.ms", "1000"),
            Map.entry("replica.socket.timeout.ms", "2000"),
            Map.entry("replica.fetch.wait.max.ms", "200"),
            Map.entry("log.segment.delete.delay.ms", "1000"),
            Map.entry("transaction.abort.timed.out.transaction.cleanup.interval.ms", "200"),
            Map.entry("replica.selector.class", "org.apache.kafka.common.replica.RackAwareReplicaSelector"),
            Map.entry("broker.rack@1", "a"),
            Map.entry("broker.rack@2", "b"),
            Map.entry("broker.rack@3", "c"));

    /** Normalizes the target, and adds the properties that switch the defects on. */
    public HuntSettings {
        UsageException.requireAtLeast(1, "--jobs", jobs);
        if (!defects.isEmpty() && !target.equals(BuiltInBroker.NAME)) {
            throw new UsageException("--defect needs --target " + BuiltInBroker.NAME);
        }
        try {
            Target parsed = Target.parse(target);
            if (parsed.existingCluster().isPresent()) {
                throw new UsageException(
                        "a hunt must be able to start its own clusters; describe yours in a target file");
            }
            List<String> misspelt = PropertyNames.misspelt(List.of(parsed), properties.keySet());
            if (!misspelt.isEmpty()) {
                throw new UsageException(String.join("\n", misspelt));
            }
            target = parsed.toString();
            defects = defects.stream()
                    .map(id -> DefectCatalogue.ofBuiltInBroker().find(id).id())
                    .toList();
            ClusterSettings planted = DefectCatalogue.plant(new ClusterSettings(3, 1, properties, Map.of()), defects);
            properties =
                    ClusterSpec.of(parsed).withProperties(planted.properties()).properties();
        } catch (IllegalArgumentException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
        faults = List.copyOf(faults);
    }

    /** Returns the cluster of every episode: three brokers and one controller. */
    ClusterSettings cluster() {
        Map<String, String> all = new HashMap<>(NODE_PROPERTIES);
        all.putAll(properties);
        return new ClusterSettings(3, 1, all, Map.of());
    }

    Path writableCorpus() {
        return corpus.filter(named -> shard.isEmpty()).orElse(directory.resolve(HuntShards.CORPUS));
    }

    /** Describes the settings that must not change when a hunt resumes. Omits secrets, and so the details of faults. */
    String describe() {
        StringBuilder text = new StringBuilder(target);
        text.append(", build ").append(TestedBuild.of(Target.parse(target)).checksum());
        text.append(", ").append(new TreeMap<>(SecretSettings.masked(properties)));
        faults.stream()
                .map(fault -> ", fault " + fault.replaceFirst("(?s):.*", ""))
                .sorted()
                .forEach(text::append);
        return text.toString();
    }
}
