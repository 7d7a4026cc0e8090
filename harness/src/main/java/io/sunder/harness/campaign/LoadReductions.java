package io.sunder.harness.campaign;

import io.sunder.harness.campaign.Shrinker.Reduction;
import io.sunder.harness.nemesis.FaultSpec;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.workloads.workload.Setting;
import io.sunder.workloads.workload.TxnWorkload;
import io.sunder.workloads.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Fewer topics, partitions, clients and operations. */
final class LoadReductions {
    private static final int LEAST_RATE = 20;
    private static final int LIMITED_RATE = 200;

    private LoadReductions() {}

    static List<Reduction> all() {
        return List.of(
                new Reduction("topics", LoadReductions::topics),
                new Reduction("partitions", LoadReductions::partitions),
                workload(Workload.PRODUCERS, 1),
                workload(Workload.IN_FLIGHT, 1),
                workload(Workload.CONSUMERS, 0),
                workload(Workload.END_OFFSET_READERS, 0),
                workload(TxnWorkload.TRANSACTORS, 1),
                workload(TxnWorkload.SENDS, 1),
                new Reduction("rate", LoadReductions::rate));
    }

    /** Without one of the topics that no fault names. */
    private static List<Scenario> topics(Scenario scenario) {
        List<Scenario> candidates = new ArrayList<>();
        for (TopicSpec topic : scenario.topics()) {
            if (scenario.topics().size() > 1 && topic.keys().noneMatch(key -> isNamed(scenario, key))) {
                candidates.add(scenario.withTopics(scenario.topics().stream()
                        .filter(other -> !other.equals(topic))
                        .toList()));
            }
        }
        return candidates;
    }

    /** Up to the last partition that a fault names. */
    private static List<Scenario> partitions(Scenario scenario) {
        List<Scenario> candidates = new ArrayList<>();
        for (TopicSpec topic : scenario.topics()) {
            int least = 1;
            for (int partition = 0; partition < topic.partitions(); partition++) {
                least = isNamed(scenario, topic.name() + "-" + partition) ? partition + 1 : least;
            }
            for (int fewer : between(least, topic.partitions())) {
                TopicSpec smaller = withPartitions(topic, fewer);
                candidates.add(scenario.withTopics(scenario.topics().stream()
                        .map(other -> other.equals(topic) ? smaller : other)
                        .toList()));
            }
        }
        return candidates;
    }

    private static TopicSpec withPartitions(TopicSpec topic, int partitions) {
        return new TopicSpec(
                topic.name(),
                partitions,
                topic.replicationFactor(),
                topic.replicas().stream().limit(partitions).toList(),
                topic.config(),
                topic.given());
    }

    /** Faults are written with all that they name; a key that stands in none of them is free. */
    private static boolean isNamed(Scenario scenario, String key) {
        Duration limit = scenario.limits().time();
        return scenario.faults().stream().anyMatch(fault -> names(fault, key, limit));
    }

    private static boolean names(FaultSpec fault, String key, Duration limit) {
        return fault.yaml(limit).values().stream()
                .anyMatch(value -> String.valueOf(value).contains(key));
    }

    private static List<Scenario> rate(Scenario scenario) {
        int now = scenario.workload().get(Workload.RATE);
        return with(Workload.RATE, scenario, now == 0 ? List.of(LEAST_RATE, LIMITED_RATE) : between(LEAST_RATE, now));
    }

    /** One number of the workload, where it has it. */
    private static Reduction workload(Setting<Integer> setting, int least) {
        return new Reduction(
                setting.key(),
                scenario -> scenario.workload().has(setting)
                        ? with(
                                setting,
                                scenario,
                                between(least, scenario.workload().get(setting)))
                        : List.of());
    }

    private static List<Scenario> with(Setting<Integer> setting, Scenario scenario, List<Integer> numbers) {
        return numbers.stream()
                .map(number -> scenario.withWorkload(scenario.workload().with(setting, number)))
                .toList();
    }

    /** The least, and what lies half-way to it. */
    private static List<Integer> between(int least, int now) {
        if (now <= least) {
            return List.of();
        }
        int half = (least + now) / 2;
        return half > least ? List.of(least, half) : List.of(least);
    }
}
