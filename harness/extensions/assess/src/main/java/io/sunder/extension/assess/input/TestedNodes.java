package io.sunder.extension.assess.input;

import io.sunder.extension.assess.input.DeclaredCluster.Node;
import io.sunder.harness.scenario.TopicSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** Chooses the nodes that stand for a large cluster in a test. */
final class TestedNodes {
    private static final int MAX_BROKERS = 6;
    private static final int MAX_CONTROLLERS = 5;

    private TestedNodes() {}

    /**
     * Returns the fewest controllers, but at least five, with which each zone's failure has its effect on the quorum.
     */
    static List<Node> controllers(List<Node> controllers, Notes notes) {
        Map<String, Long> all = countByZone(controllers);
        List<Node> chosen = new ArrayList<>();
        List<Node> others = new ArrayList<>(controllers);
        while (!others.isEmpty()
                && (chosen.size() < MAX_CONTROLLERS || !holdsQuorum(chosen).equals(holdsQuorum(controllers)))) {
            Map<String, Long> taken = countByZone(chosen);
            ToDoubleFunction<Node> share =
                    node -> (double) taken.getOrDefault(node.zone(), 0L) / all.getOrDefault(node.zone(), 1L);
            move(
                    others,
                    chosen,
                    Comparator.comparingDouble(share).thenComparingLong(node -> -all.getOrDefault(node.zone(), 0L)));
        }
        if (others.isEmpty()) {
            return controllers;
        }
        notes.scaled(chosen.size() + " of " + controllers.size() + " controllers");
        return chosen;
    }

    /** Returns for each zone of some voters whether the others are no majority. */
    private static Map<String, Boolean> holdsQuorum(List<Node> voters) {
        Map<String, Boolean> holds = new HashMap<>();
        countByZone(voters).forEach((zone, count) -> holds.put(zone, 2 * count >= voters.size()));
        return holds;
    }

    private static Map<String, Long> countByZone(List<Node> nodes) {
        return nodes.stream().collect(Collectors.groupingBy(Node::zone, Collectors.counting()));
    }

    private static void move(List<Node> from, List<Node> to, Comparator<Node> preference) {
        Node next = from.stream().min(preference).orElseThrow();
        from.remove(next);
        to.add(next);
    }

    /** Begins with the tested combined nodes, and then prefers the brokers whose zone or settings are still rare. */
    static List<Node> brokers(
            List<Node> brokers,
            List<Node> combined,
            List<TopicSpec> topics,
            Function<Node, Map<String, String>> settingsOf,
            Notes notes) {
        List<Node> chosen = new ArrayList<>(combined);
        List<Node> others = new ArrayList<>(brokers);
        combined.forEach(others::remove);
        Set<String> missingZones = new HashSet<>(countByZone(brokers).keySet());
        missingZones.removeAll(countByZone(combined).keySet());
        int limit = topics.stream()
                .mapToInt(TopicSpec::replicationFactor)
                .reduce(
                        Math.max(MAX_BROKERS, combined.size() + Math.min(missingZones.size(), ClusterSize.MAX_ZONES)),
                        Math::max);
        if (brokers.size() <= limit) {
            chosen.addAll(others);
            return chosen;
        }
        notes.scaled(limit + " of " + brokers.size() + " brokers");
        while (chosen.size() < limit) {
            Map<String, Long> taken = countByZone(chosen);
            List<Map<String, String>> settings = chosen.stream().map(settingsOf).toList();
            move(
                    others,
                    chosen,
                    Comparator.<Node, Long>comparing(node -> taken.getOrDefault(node.zone(), 0L))
                            .thenComparingInt(node -> Collections.frequency(settings, settingsOf.apply(node))));
        }
        return chosen;
    }
}
