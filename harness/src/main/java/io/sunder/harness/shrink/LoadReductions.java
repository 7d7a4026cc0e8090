package io.sunder.harness.shrink;

import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.harness.shrink.Shrinker.Reduction;
import io.sunder.workloads.workload.Setting;
import io.sunder.workloads.workload.TxnWorkload;
import io.sunder.workloads.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Reductions of the number of topics, partitions, clients and operations. */
final class LoadReductions {
    private static final int MIN_RATE = 20;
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

    /** Removes one of the topics that no fault refers to. An application may need any of them. */
    private static List<Scenario> topics(Scenario scenario) {
        List<Scenario> candidates = new ArrayList<>();
        for (TopicSpec topic : scenario.topics()) {
            if (scenario.instances() == 0 && scenario.topics().size() > 1 && !isReferenced(scenario, topic.name())) {
                candidates.add(scenario.withTopics(scenario.topics().stream()
                        .filter(other -> !other.equals(topic))
                        .toList()));
            }
        }
        return candidates;
    }

    /** Removes partitions after the last one that a fault refers to. */
    private static List<Scenario> partitions(Scenario scenario) {
        List<Scenario> candidates = new ArrayList<>();
        for (TopicSpec topic : scenario.topics()) {
            int minimum = 1;
            for (int partition = 0; partition < topic.partitions(); partition++) {
                minimum = isReferenced(scenario, topic.name() + "-" + partition) ? partition + 1 : minimum;
            }
            for (int fewer : between(minimum, topic.partitions())) {
                TopicSpec smaller = topic.withPartitions(fewer);
                candidates.add(scenario.withTopics(scenario.topics().stream()
                        .map(other -> other.equals(topic) ? smaller : other)
                        .toList()));
            }
        }
        return candidates;
    }

    /** Returns whether any fault may refer to a topic or a partition. The YAML of a fault includes all of its targets. */
    private static boolean isReferenced(Scenario scenario, String name) {
        Duration limit = scenario.limits().time();
        return scenario.faults().stream()
                .flatMap(fault -> fault.yaml(limit).values().stream())
                .anyMatch(value -> String.valueOf(value).contains(name));
    }

    private static List<Scenario> rate(Scenario scenario) {
        int current = scenario.workload().get(Workload.RATE);
        return with(
                Workload.RATE, scenario, current == 0 ? List.of(MIN_RATE, LIMITED_RATE) : between(MIN_RATE, current));
    }

    /** Reduces one numeric setting, if the workload has it. */
    private static Reduction workload(Setting<Integer> setting, int minimum) {
        return new Reduction(
                setting.key(),
                scenario -> scenario.workload().has(setting)
                        ? with(
                                setting,
                                scenario,
                                between(minimum, scenario.workload().get(setting)))
                        : List.of());
    }

    private static List<Scenario> with(Setting<Integer> setting, Scenario scenario, List<Integer> numbers) {
        return numbers.stream()
                .map(number -> scenario.withWorkload(scenario.workload().with(setting, number)))
                .toList();
    }

    /** Returns the minimum and the value halfway to it, as far as they are below the current value. */
    private static List<Integer> between(int minimum, int current) {
        if (current <= minimum) {
            return List.of();
        }
        int half = (minimum + current) / 2;
        return half > minimum ? List.of(minimum, half) : List.of(minimum);
    }
}
