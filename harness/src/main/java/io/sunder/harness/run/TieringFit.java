package io.sunder.harness.run;

import static org.apache.kafka.common.config.TopicConfig.CLEANUP_POLICY_COMPACT;
import static org.apache.kafka.common.config.TopicConfig.CLEANUP_POLICY_CONFIG;
import static org.apache.kafka.common.config.TopicConfig.REMOTE_LOG_STORAGE_ENABLE_CONFIG;

import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.cluster.RemoteStore;
import io.sunder.harness.fault.ConfigFault;
import io.sunder.harness.fault.RemoteStoreFault;
import io.sunder.harness.nemesis.FaultSpec;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.harness.target.JvmTarget;
import io.sunder.harness.target.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Finds the settings and faults of tiered storage that a target cannot run, or that contradict each other. */
final class TieringFit {
    private static final String SETTING = "'" + RemoteStore.ENABLE + ": true'";

    private TieringFit() {}

    /** Returns one line for each problem. Only Sunder's own nodes are known to need {@link RemoteStore#ENABLE}. */
    static List<String> problems(Scenario scenario, Target target) {
        Map<String, String> properties = scenario.cluster().properties();
        List<TopicSpec> tiered =
                scenario.topics().stream().filter(TopicSpec::isTiered).toList();
        List<String> problems = new ArrayList<>();
        boolean needsStore =
                RemoteStore.isUsed(properties) || (!tiered.isEmpty() && !RemoteStore.isEnabled(properties));
        if (needsStore && target.jvm().filter(jvm -> !jvm.supportsRemoteStore()).isPresent()) {
            return List.of("it uses tiered storage, which needs a release of Apache Kafka, or a build with the tests of"
                    + " kafka-storage among its jars");
        }
        if (properties.keySet().stream()
                .anyMatch(key ->
                        !key.equals(RemoteStore.ENABLE) && ClusterSpec.name(key).equals(RemoteStore.ENABLE))) {
            problems.add(RemoteStore.ENABLE + " must be set for all nodes");
        }
        for (TopicSpec topic : tiered) {
            if (target.jvm().isPresent() && !RemoteStore.isEnabled(properties)) {
                problems.add("the topic " + topic.name() + " is tiered, so the 'properties' need " + SETTING);
            }
            if (topic.config().getOrDefault(CLEANUP_POLICY_CONFIG, "").contains(CLEANUP_POLICY_COMPACT)) {
                problems.add("the topic " + topic.name() + " is tiered, and Kafka does not compact such a topic");
            }
        }
        boolean hasStore = RemoteStore.isUsed(properties)
                && target.jvm().filter(JvmTarget::supportsRemoteStore).isPresent();
        for (FaultSpec spec : scenario.faults()) {
            if (spec.fault() instanceof RemoteStoreFault && (!hasStore || tiered.isEmpty())) {
                problems.add(TargetFit.describe(spec) + " needs a tiered topic in Sunder's remote store: " + SETTING
                        + " without " + RemoteStore.PLUGIN + ", on Apache Kafka");
            }
            if (spec.fault() instanceof ConfigFault config
                    && config.settings().containsKey(REMOTE_LOG_STORAGE_ENABLE_CONFIG)) {
                problems.add(TargetFit.describe(spec) + " cannot change " + REMOTE_LOG_STORAGE_ENABLE_CONFIG
                        + ": turning it off deletes the remote records; change remote.log.copy.disable instead");
            }
        }
        return problems;
    }
}
