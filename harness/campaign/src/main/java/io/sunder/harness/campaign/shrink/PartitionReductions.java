package io.sunder.harness.campaign.shrink;

import io.sunder.harness.campaign.shrink.Shrinker.Reduction;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.harness.scenario.TopicSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Reductions that remove the topics and partitions that no fault refers to. */
final class PartitionReductions {
    private PartitionReductions() {}

    static List<Reduction> all() {
        return List.of(
                new Reduction("topics", PartitionReductions::topics),
                new Reduction("partitions", PartitionReductions::partitions));
    }

    /** Removes one topic. An application may need any of them. */
    private static List<Scenario> topics(Scenario scenario) {
        List<Scenario> candidates = new ArrayList<>();
        for (TopicSpec topic : scenario.topics()) {
            if (scenario.instances() == 0
                    && scenario.topics().size() > 1
                    && !isReferenced(scenario, topic, "(-\\d+)?")) {
                candidates.add(scenario.withTopics(scenario.topics().stream()
                        .filter(other -> !other.equals(topic))
                        .toList()));
            }
        }
        return candidates;
    }

    /** Removes all, a half or a quarter of a topic's partitions, the last ones first. */
    private static List<Scenario> partitions(Scenario scenario) {
        List<Scenario> candidates = new ArrayList<>();
        for (TopicSpec topic : scenario.topics()) {
            List<Integer> all = IntStream.range(0, topic.partitions()).boxed().toList();
            List<Integer> unused = all.stream()
                    .filter(partition -> !isReferenced(scenario, topic, "-" + partition))
                    .toList();
            for (int parts : List.of(1, 2, 4)) {
                int size = Math.min(all.size() - 1, (unused.size() + parts - 1) / parts);
                for (int end = unused.size(); size > 0 && end >= size; end -= size) {
                    List<Integer> kept = new ArrayList<>(all);
                    kept.removeAll(unused.subList(end - size, end));
                    only(scenario, topic, kept).ifPresent(candidates::add);
                }
            }
        }
        return candidates;
    }

    /** Keeps these partitions of a topic with their replicas, and renumbers them. Returns empty if that is invalid. */
    private static Optional<Scenario> only(Scenario scenario, TopicSpec topic, List<Integer> kept) {
        TopicSpec smaller = topic.withPartitions(kept.size())
                .withReplicas(
                        topic.replicas().isEmpty()
                                ? List.of()
                                : kept.stream().map(topic.replicas()::get).toList());
        Map<String, String> renumbered = new HashMap<>();
        kept.forEach(number -> renumbered.put(topic.name() + "-" + number, topic.name() + "-" + kept.indexOf(number)));
        List<TopicSpec> topics = scenario.topics().stream()
                .map(other -> other.equals(topic) ? smaller : other)
                .toList();
        String text = ScenarioWriter.textWithSecrets(scenario.withTopics(topics), renumbered);
        try {
            return Optional.of(ScenarioFile.parse(scenario.name(), text));
        } catch (ScenarioException e) {
            return Optional.empty();
        }
    }

    /** The YAML of a fault includes all of its targets and triggers. */
    private static boolean isReferenced(Scenario scenario, TopicSpec topic, String suffix) {
        Duration limit = scenario.limits().time();
        return scenario.faults().stream()
                .flatMap(fault -> fault.yaml(limit).values().stream())
                .map(String::valueOf)
                .anyMatch(reference(topic, suffix).asPredicate());
    }

    /** Matches a whole name that consists of the topic's name and a suffix, which is a regular expression. */
    private static Pattern reference(TopicSpec topic, String suffix) {
        return Pattern.compile("(?<![\\w.-])" + Pattern.quote(topic.name()) + suffix + "(?![\\w.-])");
    }
}
