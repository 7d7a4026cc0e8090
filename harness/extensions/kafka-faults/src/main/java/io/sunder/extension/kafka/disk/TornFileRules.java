package io.sunder.extension.kafka.disk;

import io.sunder.harness.broker.metadata.DynamicSettings;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.fault.Capabilities;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.run.phase.RunPart;
import io.sunder.harness.run.plan.Mismatch;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.histories.history.Contract.CleanupPolicy;
import io.sunder.workloads.client.EffectiveContract.TopicGuarantees;
import io.sunder.workloads.client.WorkloadRecords;
import io.sunder.workloads.workload.Workload;
import io.sunder.workloads.workload.WorkloadSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Refuses a {@link TearFilesFault} whose files Kafka cannot rebuild. Log recovery reads only the local segments, so
 * what the files said about other records would be lost, and the checkers would blame the broker for it.
 */
public final class TornFileRules implements RunPart {
    @Override
    public List<Mismatch> validate(Scenario scenario, Capabilities cluster) {
        List<Mismatch> found = new ArrayList<>();
        for (FaultSpec spec : scenario.faults()) {
            if (spec.fault() instanceof TearFilesFault tear) {
                Optional<String> deleted = scenario.planned(PossibleEffects.Deletion.class)
                        .map(PossibleEffects.Deletion::topic)
                        .findFirst();
                // Only a checkpoint has the log start offset of a request; other deletions remove whole segments.
                Optional<String> topic = switch (tear.files()) {
                    case INDEXES -> Optional.empty();
                    case CHECKPOINTS -> deleted;
                    case SNAPSHOTS, LEADER_EPOCHS, ALL ->
                        deleted.or(() -> scenario.topics().stream()
                                .filter(one -> one.isTiered() || mayBeCleaned(one, scenario))
                                .map(TopicSpec::name)
                                .findFirst());
                };
                topic.ifPresent(
                        name -> found.add(
                                new Mismatch(
                                        spec.describe()
                                                + " damages files that Kafka cannot rebuild once records of " + name
                                                + " are deleted, compacted or tiered; use 'files: indexes', or keep all records on the brokers")));
            }
        }
        return found;
    }

    /** Returns whether any setting that a topic has or inherits during the run lets a broker remove its records. */
    private static boolean mayBeCleaned(TopicSpec topic, Scenario scenario) {
        Stream<Map<String, String>> ofNodes = scenario.cluster().properties().entrySet().stream()
                .map(property -> Map.of(ClusterSpec.name(property.getKey()), property.getValue()));
        List<PossibleEffects.Settings> changes =
                scenario.planned(PossibleEffects.Settings.class).toList();
        Stream<Map<String, String>> inherited = Stream.concat(
                        ofNodes,
                        changes.stream().filter(one -> one.topic().isEmpty()).map(PossibleEffects.Settings::values))
                .map(settings -> {
                    Map<String, String> config = new HashMap<>(DynamicSettings.inherited(settings));
                    config.putAll(topic.config());
                    return config;
                });
        Stream<Map<String, String>> changed = changes.stream()
                .filter(one -> one.topic().equals(Optional.of(topic.name())))
                .map(PossibleEffects.Settings::values);
        return Stream.of(Stream.of(topic.config()), inherited, changed)
                .flatMap(configs -> configs)
                .anyMatch(config -> removesRecords(config, scenario));
    }

    /** A record may be followed by a transaction marker. The writes of an application are unknown. */
    private static boolean removesRecords(Map<String, String> config, Scenario scenario) {
        WorkloadSettings workload = scenario.workload();
        Duration maxAge = scenario.limits().time().plus(scenario.limits().recovery());
        long entries =
                2L * workload.get(Workload.RATE) * (scenario.limits().time().toSeconds() + 1);
        boolean bounded = entries > 0 && workload.application().isEmpty();
        OptionalLong recordBytes =
                OptionalLong.of((long) workload.payloads().maxBytes() + WorkloadRecords.MAX_OVERHEAD_BYTES);
        try {
            TopicGuarantees topic = TopicGuarantees.of(1, config, maxAge, recordBytes);
            return topic.cleanupPolicy() == CleanupPolicy.COMPACT
                    || topic.retention()
                            .filter(limits -> !bounded
                                    || limits.mayDeleteBySize(entries)
                                    || (limits.retentionMs() >= 0 && limits.retentionMs() < maxAge.toMillis()))
                            .isPresent();
        } catch (IllegalArgumentException e) {
            return false; // TopicRules reports the malformed value
        }
    }
}
