package io.sunder.harness.cli.warning;

import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.Selector.ClusterRole;
import io.sunder.harness.fault.Selector.PartitionRole;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.histories.history.PartitionName;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the roles that several faults use, and for which each of them draws its own node. The role {@code any} is not
 * reported, because it is obviously random.
 */
final class RedrawnRoles {
    private RedrawnRoles() {}

    /** Returns a warning for each such role. */
    static Stream<String> in(Scenario scenario) {
        Map<Selector, Set<String>> users = new LinkedHashMap<>();
        for (FaultSpec spec : scenario.faults()) {
            spec.fault().selectors().stream()
                    .filter(selector -> hasChoice(selector, scenario))
                    .forEach(selector -> users.computeIfAbsent(widened(selector), any -> new LinkedHashSet<>())
                            .add(spec.id()));
        }
        return users.entrySet().stream()
                .filter(role -> role.getValue().size() > 1)
                .map(role -> "the faults " + String.join(", ", role.getValue()) + " each draw their own "
                        + role.getKey() + ", so they may hit different nodes; to mean the same, write 'nodes: {NAME: "
                        + role.getKey() + "}' and use the name");
    }

    /** Treats {@code isr-follower} as {@code follower}, because using one of each is the same mistake. */
    private static Selector widened(Selector selector) {
        return selector instanceof Selector.ByPartitionRole role
                ? new Selector.ByPartitionRole(PartitionRole.FOLLOWER, role.partition())
                : selector;
    }

    /**
     * Returns whether a role can select different nodes. With two nodes it cannot: only one is a follower, a standby or
     * the other one, and a majority is both.
     */
    private static boolean hasChoice(Selector selector, Scenario scenario) {
        int nodes = selector.isController()
                ? scenario.cluster().controllers()
                : scenario.cluster().brokers();
        if (selector instanceof Selector.ByPartitionRole role) {
            nodes = scenario.topics().stream()
                    .filter(topic -> topic.name().equals(PartitionName.topicOf(role.partition())))
                    .mapToInt(TopicSpec::replicationFactor)
                    .findFirst()
                    .orElse(nodes);
        }
        return selector.isRandom() && nodes > 2 && !selector.equals(new Selector.ByClusterRole(ClusterRole.ANY));
    }
}
