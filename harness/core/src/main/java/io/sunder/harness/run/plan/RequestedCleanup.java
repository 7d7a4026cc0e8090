package io.sunder.harness.run.plan;

import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.workloads.workload.Workload;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.lang3.math.NumberUtils;
import org.apache.kafka.common.config.TopicConfig;

/** Finds the topics for which a scenario asks for compaction, or for a retention that its workload exceeds. */
final class RequestedCleanup {
    private RequestedCleanup() {}

    /** Returns their names. */
    static List<String> topics(Scenario scenario) {
        return scenario.topics().stream()
                .filter(topic -> isRequested(scenario, topic))
                .map(TopicSpec::name)
                .toList();
    }

    private static boolean isRequested(Scenario scenario, TopicSpec topic) {
        if (written(scenario, topic, TopicConfig.CLEANUP_POLICY_CONFIG)
                .filter(policy -> policy.contains(TopicConfig.CLEANUP_POLICY_COMPACT))
                .isPresent()) {
            return true;
        }
        long millis = scenario.expectedTime().toMillis();
        double bytes = millis
                / 1e3
                * scenario.workload().get(Workload.RATE)
                * scenario.workload().get(Workload.RECORD_SIZE)
                / scenario.partitions().size();
        return isBelow(written(scenario, topic, TopicConfig.RETENTION_MS_CONFIG), (double) millis)
                || isBelow(written(scenario, topic, TopicConfig.RETENTION_BYTES_CONFIG), bytes);
    }

    private static boolean isBelow(Optional<String> limit, double reached) {
        return limit.map(text -> NumberUtils.toDouble(text.strip(), -1))
                .filter(value -> value >= 0 && value < reached)
                .isPresent();
    }

    /** Returns the value that the topic or the nodes' properties give a setting, unless it need not have an effect. */
    private static Optional<String> written(Scenario scenario, TopicSpec topic, String name) {
        String property = "log." + name;
        return Optional.ofNullable(topic.config().get(name))
                .or(() -> Optional.ofNullable(scenario.cluster().properties().get(property)))
                .filter(_ ->
                        Stream.of(name, property).noneMatch(scenario.limits().unchecked()::covers));
    }
}
