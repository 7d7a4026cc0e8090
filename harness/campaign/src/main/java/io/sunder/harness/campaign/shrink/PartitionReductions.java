package io.sunder.harness.campaign.shrink;

import io.sunder.harness.campaign.shrink.Shrinker.Reduction;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioDocument;
import io.sunder.harness.scenario.TopicSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reductions that remove the topics and partitions that no fault refers to. */
final class PartitionReductions {
    private PartitionReductions() {}

    static List<Reduction> all() {
        return List.of(
                new Reduction("topics", PartitionReductions::topics),
                new Reduction("partitions", PartitionReductions::partitions));
    }

    /** Removes one topic. An application may need any of them. */
    private static List<ScenarioDocument> topics(Scenario scenario) {
        int count = scenario.topics().size();
        return IntStream.range(0, (scenario.instances() == 0 && count > 1) ? count : 0)
                .mapToObj(index -> scenario.document().without("topics[" + index + "]"))
                .toList();
    }

    /** Removes all, a half or a quarter of a topic's partitions, the last ones first. */
    private static List<ScenarioDocument> partitions(Scenario scenario) {
        Set<String> referenced = scenario.document().scalars("nodes", "faults").stream()
                .flatMap(value -> Stream.of(value.text().split("[^\\w.-]+", -1)))
                .collect(Collectors.toSet());
        List<ScenarioDocument> candidates = new ArrayList<>();
        for (TopicSpec topic : scenario.topics()) {
            List<Integer> all = IntStream.range(0, topic.partitions()).boxed().toList();
            List<Integer> unused = all.stream()
                    .filter(partition -> !referenced.contains(topic.name() + "-" + partition))
                    .toList();
            for (int parts : List.of(1, 2, 4)) {
                int size = Math.min(all.size() - 1, Math.ceilDiv(unused.size(), parts));
                for (int end = unused.size(); size > 0 && end >= size; end -= size) {
                    List<Integer> kept = new ArrayList<>(all);
                    kept.removeAll(unused.subList(end - size, end));
                    candidates.add(only(scenario, topic, kept));
                }
            }
        }
        return candidates;
    }

    /** Keeps these partitions of a topic with their replicas, and renumbers them. */
    private static ScenarioDocument only(Scenario scenario, TopicSpec topic, List<Integer> kept) {
        Map<String, String> renumbered = new HashMap<>();
        kept.forEach(number -> renumbered.put(topic.name() + "-" + number, topic.name() + "-" + kept.indexOf(number)));
        String path = "topics[" + scenario.topics().indexOf(topic) + "].";
        ScenarioDocument smaller =
                scenario.document().with(path + "partitions", kept.size()).renamingPartitions(renumbered);
        return topic.replicas().isEmpty()
                ? smaller
                : smaller.with(
                        path + "replicas",
                        kept.stream().map(topic.replicas()::get).toList());
    }
}
