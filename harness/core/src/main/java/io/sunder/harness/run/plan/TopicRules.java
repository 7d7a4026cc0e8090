package io.sunder.harness.run.plan;

import static org.apache.kafka.common.config.TopicConfig.CLEANUP_POLICY_COMPACT;
import static org.apache.kafka.common.config.TopicConfig.CLEANUP_POLICY_CONFIG;
import static org.apache.kafka.common.config.TopicConfig.CLEANUP_POLICY_DELETE;

import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.broker.KafkaValues;
import io.sunder.harness.broker.Target;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.workloads.workload.Workload;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Finds the topic settings that Kafka would certainly reject, or that contradict the scenario's faults or workload. */
public final class TopicRules {
    /** The prefix of the node properties that are the defaults of topic settings. */
    private static final String LOG_PREFIX = "log.";

    private TopicRules() {}

    public static List<Mismatch> mismatches(Scenario scenario, Target target) {
        List<Mismatch> found = new ArrayList<>();
        if (scenario.workload().get(Workload.TOMBSTONE_PERCENT) > 0
                && scenario.workload().get(Workload.RECORD_KEYS) == 0
                && scenario.topics().stream().noneMatch(topic -> isCompacted(topic, scenario))) {
            found.add(
                    new Mismatch(
                            "'tombstone-percent' needs records with keys; set 'record-keys', or give a topic 'cleanup.policy: compact'"));
        }
        if (!(target instanceof ApacheKafka release)) {
            return found;
        }
        KafkaValues kafka = new KafkaValues(release);
        BiConsumer<String, Map<String, String>> check = (owner, settings) -> new TreeMap<>(settings)
                .forEach((name, value) -> kafka.topicProblem(name, value)
                        .ifPresent(problem -> found.add(new Mismatch(owner + ": " + problem))));
        scenario.topics().forEach(topic -> check.accept("the topic " + topic.name(), topic.config()));
        new TreeMap<>(scenario.cluster().properties()).forEach((key, value) -> {
            if (key.startsWith(LOG_PREFIX)) {
                check.accept(
                        "the property " + key, Map.of(ClusterSpec.name(key).substring(LOG_PREFIX.length()), value));
            }
        });
        for (FaultSpec spec : scenario.faults()) {
            spec.effects()
                    .details(PossibleEffects.Settings.class)
                    .filter(settings -> settings.topic().isPresent())
                    .forEach(settings -> check.accept(spec.describe(), settings.values()));
            spec.effects()
                    .details(PossibleEffects.Deletion.class)
                    .map(PossibleEffects.Deletion::topic)
                    .filter(name -> scenario.topics().stream()
                            .anyMatch(topic -> topic.name().equals(name) && isOnlyCompacted(topic, scenario)))
                    .forEach(name -> found.add(new Mismatch(spec.describe() + " cannot delete records of " + name
                            + ", which is only compacted; give it the cleanup.policy 'compact,delete'")));
        }
        return found;
    }

    /** Returns whether the topic's policy lacks deletion during the entire run. */
    private static boolean isOnlyCompacted(TopicSpec topic, Scenario scenario) {
        String inherited =
                scenario.cluster().properties().getOrDefault(LOG_PREFIX + CLEANUP_POLICY_CONFIG, CLEANUP_POLICY_DELETE);
        return Stream.concat(
                        Stream.of(topic.config().getOrDefault(CLEANUP_POLICY_CONFIG, inherited)),
                        plannedPolicies(topic, scenario))
                .allMatch(policy -> policy.strip().equals(CLEANUP_POLICY_COMPACT));
    }

    /** Returns whether a topic is compacted at any time of the run. */
    static boolean isCompacted(TopicSpec topic, Scenario scenario) {
        Map<String, String> initial = new HashMap<>(topic.config());
        // A property can be set for one broker only, as in log.cleanup.policy@2.
        scenario.cluster().properties().forEach((name, value) -> {
            if (name.startsWith("log.cleanup.policy") && isCompact(value)) {
                initial.putIfAbsent(CLEANUP_POLICY_CONFIG, value);
            }
        });
        return isCompact(initial.getOrDefault(CLEANUP_POLICY_CONFIG, ""))
                || plannedPolicies(topic, scenario).anyMatch(TopicRules::isCompact);
    }

    private static boolean isCompact(String policy) {
        return policy.toLowerCase(Locale.ROOT).contains("compact");
    }

    /** Returns each {@code cleanup.policy} that the scenario's faults may give a topic. */
    private static Stream<String> plannedPolicies(TopicSpec topic, Scenario scenario) {
        return scenario.planned(PossibleEffects.Settings.class)
                .filter(change -> change.topic().equals(Optional.of(topic.name())))
                .flatMap(change -> Stream.ofNullable(change.values().get(CLEANUP_POLICY_CONFIG)));
    }
}
