package io.sunder.harness.run;

import static org.apache.kafka.common.config.TopicConfig.CLEANUP_POLICY_COMPACT;
import static org.apache.kafka.common.config.TopicConfig.CLEANUP_POLICY_CONFIG;
import static org.apache.kafka.common.config.TopicConfig.CLEANUP_POLICY_DELETE;

import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.fault.ConfigFault;
import io.sunder.harness.fault.DeleteRecordsFault;
import io.sunder.harness.nemesis.FaultSpec;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.harness.target.ApacheKafka;
import io.sunder.harness.target.KafkaValues;
import io.sunder.harness.target.NodeLayout.Purpose;
import io.sunder.harness.target.QuorumSettings;
import io.sunder.harness.target.Security;
import io.sunder.harness.target.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the values, workloads and faults of a scenario that its version of Apache Kafka would certainly reject. */
final class KafkaFit {
    /** The prefix of the node properties that are the defaults of topic settings. */
    private static final String LOG_PREFIX = "log.";

    private static final String UNSTABLE_FEATURES = "unstable.feature.versions.enable";

    /** Earlier releases have only a version of ShareFetch that today's clients lack. */
    private static final String FIRST_SHARE_VERSION = "4.1";

    private final Scenario scenario;
    private final KafkaValues kafka;
    private final List<String> problems = new ArrayList<>();

    private KafkaFit(Scenario scenario, KafkaValues kafka) {
        this.scenario = scenario;
        this.kafka = kafka;
    }

    /** Returns one line for each problem. */
    static List<String> problems(Scenario scenario, Target target) {
        if (!(target instanceof ApacheKafka kafka)) {
            return scenario.cluster().security().equals(Security.NONE)
                    ? List.of()
                    : List.of("its 'security' needs Apache Kafka, started by Sunder");
        }
        KafkaFit fit = new KafkaFit(scenario, new KafkaValues(kafka));
        fit.checkTopicSettings();
        fit.checkMetadataVersion();
        fit.checkShareGroups();
        scenario.faults().forEach(fit::checkDeletion);
        scenario.faults().forEach(fit::checkTrigger);
        return fit.problems;
    }

    /** The links of an application's instances stay readable. */
    private void checkTrigger(FaultSpec spec) {
        Security security = scenario.cluster().security();
        boolean hidden = spec.anchor().event().stream()
                .flatMap(event -> event.filters().stream())
                .anyMatch(filter ->
                        filter.isHiddenByTls(security.encrypts(Purpose.CLIENT), security.encrypts(Purpose.INTERNAL)));
        if (hidden && scenario.instances() == 0) {
            problems.add(TargetFit.describe(spec) + " waits in vain, because TLS hides its event; use 'at' or 'acked'");
        }
    }

    private void checkTopicSettings() {
        scenario.topics().forEach(topic -> checkValues("the topic " + topic.name(), topic.config()));
        new TreeMap<>(scenario.cluster().properties()).forEach((key, value) -> {
            if (key.startsWith(LOG_PREFIX)) {
                checkValues("the property " + key, Map.of(ClusterSpec.name(key).substring(LOG_PREFIX.length()), value));
            }
        });
        for (FaultSpec spec : scenario.faults()) {
            if (spec.fault() instanceof ConfigFault config && config.topic().isPresent()) {
                checkValues(TargetFit.describe(spec), config.settings());
            }
        }
    }

    private void checkValues(String owner, Map<String, String> settings) {
        new TreeMap<>(settings)
                .forEach((name, value) ->
                        kafka.topicProblem(name, value).ifPresent(problem -> problems.add(owner + ": " + problem)));
    }

    private void checkMetadataVersion() {
        Integer level = scenario.cluster().features().get(QuorumSettings.METADATA_VERSION);
        if (level == null) {
            return;
        }
        OptionalInt max = Boolean.parseBoolean(scenario.cluster().properties().get(UNSTABLE_FEATURES))
                ? OptionalInt.empty()
                : kafka.maxMetadataLevel();
        if (level < kafka.minMetadataLevel() || level > max.orElse(level)) {
            problems.add("its metadata.version is " + level + ", but the target supports the levels from "
                    + kafka.minMetadataLevel() + (max.isPresent() ? " to " + max.getAsInt() : " on"));
        }
    }

    private void checkShareGroups() {
        if (scenario.workload()
                        .kind()
                        .feature()
                        .filter(TargetFit.SHARE_GROUPS::equals)
                        .isPresent()
                && kafka.isOlderThan(FIRST_SHARE_VERSION)) {
            problems.add(
                    "the workload share needs share groups: use Kafka 4.2 or later, where they are enabled by default");
        }
    }

    private void checkDeletion(FaultSpec spec) {
        if (spec.fault() instanceof DeleteRecordsFault deletion
                && scenario.topics().stream()
                        .anyMatch(topic -> topic.name().equals(deletion.topic()) && isOnlyCompacted(topic))) {
            problems.add(TargetFit.describe(spec) + " cannot delete records of " + deletion.topic()
                    + ", which is only compacted; give it the cleanup.policy 'compact,delete'");
        }
    }

    /** Returns whether the topic's policy lacks deletion during the entire run. */
    private boolean isOnlyCompacted(TopicSpec topic) {
        String inherited =
                scenario.cluster().properties().getOrDefault(LOG_PREFIX + CLEANUP_POLICY_CONFIG, CLEANUP_POLICY_DELETE);
        return Stream.concat(
                        Stream.of(topic.config().getOrDefault(CLEANUP_POLICY_CONFIG, inherited)),
                        plannedPolicies(topic, scenario))
                .allMatch(policy -> policy.strip().equals(CLEANUP_POLICY_COMPACT));
    }

    /** Returns each {@code cleanup.policy} that the scenario's faults may give a topic. */
    static Stream<String> plannedPolicies(TopicSpec topic, Scenario scenario) {
        return scenario.faults().stream()
                .flatMap(spec -> spec.fault() instanceof ConfigFault change
                                && change.topic().equals(Optional.of(topic.name()))
                        ? Stream.ofNullable(change.settings().get(CLEANUP_POLICY_CONFIG))
                        : Stream.empty());
    }
}
