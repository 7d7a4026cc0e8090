package io.sunder.harness.broker;

import io.sunder.harness.broker.NodeLayout.ControllerAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The settings with which a Kafka node finds the controllers. A scenario names them by id, since it knows no addresses.
 */
public final class QuorumSettings {
    /** The controllers that a node contacts while it knows no leader. By default, all. */
    public static final String BOOTSTRAP_SERVERS = "controller.quorum.bootstrap.servers";

    /** The feature, and the node property that carries the level with which a node is formatted. */
    public static final String METADATA_VERSION = "metadata.version";

    /** The level 3.9-IV0. With a lower one, the voters are part of every node's configuration. */
    public static final int FIRST_DYNAMIC_LEVEL = 21;

    private QuorumSettings() {}

    /** Returns whether a node with these overrides is part of a static quorum. */
    static boolean isStatic(Map<String, String> overrides) {
        return overrides.containsKey(METADATA_VERSION)
                && Integer.parseInt(overrides.get(METADATA_VERSION)) < FIRST_DYNAMIC_LEVEL;
    }

    /** Returns whether a value of {@link #BOOTSTRAP_SERVERS} is a list of ids of this many controllers. */
    public static boolean namesControllers(String value, int controllers) {
        return ids(value).stream()
                .allMatch(id -> id.matches("1\\d\\d")
                        && Integer.parseInt(id) >= Node.FIRST_CONTROLLER
                        && Integer.parseInt(id) < Node.FIRST_CONTROLLER + controllers);
    }

    /** Returns a node's setting, given its overrides. */
    static Map<String, String> properties(NodeLayout layout, Map<String, String> overrides) {
        if (isStatic(overrides)) {
            return Map.of(
                    "controller.quorum.voters",
                    layout.controllers().stream()
                            .map(ControllerAddress::asVoter)
                            .collect(Collectors.joining(",")));
        }
        String chosen = overrides.get(BOOTSTRAP_SERVERS);
        return Map.of(
                BOOTSTRAP_SERVERS,
                layout.controllers().stream()
                        .filter(each -> chosen == null
                                || ids(chosen)
                                        .contains(Integer.toString(each.node().id())))
                        .map(ControllerAddress::toString)
                        .collect(Collectors.joining(",")));
    }

    private static List<String> ids(String list) {
        return Arrays.stream(list.split(",", -1)).map(String::strip).toList();
    }
}
