package io.sunder.harness.fault;

import io.sunder.harness.link.LinkId;
import io.sunder.harness.target.Node;
import io.sunder.harness.yaml.YamlValue;
import io.sunder.harness.yaml.YamlValue.Entries;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;

/** Links that carry traffic of one sort. Ends are told by name: a node's id, or {@code client}. */
public enum LinkGroup {
    /** All links from node to node. */
    NODES,
    /** From broker to broker: followers fetch over them. */
    FETCH,
    /** From broker to controller: heartbeats, ISR changes, the metadata log. */
    CONTROLLER,
    /** From controller to controller: the quorum's votes and fetches. */
    QUORUM,
    /** From clients to brokers. */
    CLIENT;

    private static final String CLIENTS = "client";

    /** The group of this name. */
    static LinkGroup read(YamlValue word) {
        return Arrays.stream(values())
                .filter(group -> YamlValue.word(group).equals(word.text()))
                .findFirst()
                .orElseThrow(() -> word.error("'" + word.text() + "' is no group of links; one of "
                        + Arrays.stream(values()).map(YamlValue::word).collect(Collectors.joining(", "))
                        + " was expected"));
    }

    /** What {@code links} says among what a fault that parts nodes tells; all links between nodes if it says nothing. */
    static LinkGroup of(Entries entries) {
        return entries.find("links").map(LinkGroup::read).orElse(NODES);
    }

    /** Writes what {@link #of} reads. */
    void putInto(Map<String, Object> value) {
        if (this != NODES) {
            value.put("links", YamlValue.word(this));
        }
    }

    /** Whether the link is one of them. */
    boolean holds(LinkId link) {
        return switch (this) {
            case NODES -> !link.from().equals(CLIENTS);
            case FETCH -> isBroker(link.from()) && isBroker(link.to());
            case CONTROLLER -> isBroker(link.from()) && isController(link.to());
            case QUORUM -> isController(link.from()) && isController(link.to());
            case CLIENT -> link.from().equals(CLIENTS);
        };
    }

    private static boolean isBroker(String end) {
        return !end.equals(CLIENTS) && Integer.parseInt(end) < Node.FIRST_CONTROLLER;
    }

    private static boolean isController(String end) {
        return !end.equals(CLIENTS) && Node.Role.of(Integer.parseInt(end)) == Node.Role.CONTROLLER;
    }
}
