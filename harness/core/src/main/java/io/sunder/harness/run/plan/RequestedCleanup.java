package io.sunder.harness.run.plan;

import io.sunder.harness.broker.InheritedSetting;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.workloads.workload.Workload;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.lang3.math.NumberUtils;
import org.apache.kafka.common.config.TopicConfig;

/** Finds the topics for which a scenario asks for compaction, or for a retention that its workload exceeds. */
final class RequestedCleanup {
    /** The sends per second that are assumed for a workload without a limit. */
    private static final int UNLIMITED_RATE = 1000;

    private RequestedCleanup() {}

    /** Returns their names. A fault that sets a cleanup asks for it too, and one that cleans has its own witness. */
    static List<String> topics(TopicContracts actual) {
        Scenario scenario = actual.scenario();
        return scenario.topics().stream()
                .filter(topic -> required(scenario, PossibleEffects.Cleaning.class)
                        .noneMatch(fault -> fault.topic().equals(topic.name())))
                .filter(topic -> {
                    // The defaults of an existing cluster are not the scenario's.
                    Map<String, String> initial =
                            scenario.startsNodes() ? actual.initialConfiguration(topic) : topic.config();
                    return Stream.concat(Stream.of(initial), changes(scenario, topic))
                            .anyMatch(config -> isRequested(scenario, config));
                })
                .map(TopicSpec::name)
                .toList();
    }

    private static <T extends PossibleEffects.Detail> Stream<T> required(Scenario scenario, Class<T> type) {
        return scenario.faults().stream()
                .filter(spec -> !spec.optional())
                .flatMap(spec -> spec.effects().details(type));
    }

    private static Stream<Map<String, String>> changes(Scenario scenario, TopicSpec topic) {
        return required(scenario, PossibleEffects.Settings.class)
                .filter(change -> change.topic().equals(Optional.of(topic.name())))
                .map(PossibleEffects.Settings::values);
    }

    private static boolean isRequested(Scenario scenario, Map<String, String> config) {
        Map<String, String> checked = new HashMap<>(config);
        checked.keySet()
                .removeIf(name -> InheritedSetting.namesOf(name)
                        .anyMatch(scenario.limits().unchecked()::covers));
        double millis = (double) scenario.expectedTime().toMillis();
        int rate = scenario.workload().get(Workload.RATE);
        double bytes = millis
                / 1e3
                * (rate == 0 ? UNLIMITED_RATE : rate)
                * scenario.workload().get(Workload.RECORD_SIZE)
                / scenario.partitions().size();
        return checked.getOrDefault(TopicConfig.CLEANUP_POLICY_CONFIG, "").contains(TopicConfig.CLEANUP_POLICY_COMPACT)
                || isBelow(checked.getOrDefault(TopicConfig.RETENTION_MS_CONFIG, ""), millis)
                || isBelow(checked.getOrDefault(TopicConfig.RETENTION_BYTES_CONFIG, ""), bytes);
    }

    private static boolean isBelow(String limit, double reached) {
        double value = NumberUtils.toDouble(limit.strip(), -1);
        return value >= 0 && value < reached;
    }
}
