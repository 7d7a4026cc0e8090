package io.sunder.harness.fault;

import io.sunder.harness.target.Node;
import io.sunder.harness.target.TargetFile;
import io.sunder.harness.yaml.YamlValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** What a scenario has that its faults may name: nodes and partitions. Whatever else a fault names is an error, at its place. */
public final class ClusterNames {
    private static final int FEWEST = 3;

    private final Set<String> partitions;
    private final Set<String> internal;
    private final int brokers;
    private final int controllers;

    /** @param partitions the keys of all partitions, {@code topic-number} */
    public ClusterNames(Collection<String> partitions, int brokers, int controllers) {
        this(partitions, List.of(), brokers, controllers);
    }

    /** @param coordinatorTopics the internal topics that the workload uses; partition 0 of each has roles and elections */
    public ClusterNames(
            Collection<String> partitions, Collection<String> coordinatorTopics, int brokers, int controllers) {
        this.internal = coordinatorTopics.stream().map(topic -> topic + "-0").collect(Collectors.toUnmodifiableSet());
        this.partitions = Set.copyOf(partitions);
        this.brokers = brokers;
        this.controllers = controllers;
    }

    /** A partition's key. */
    public String partition(YamlValue value) {
        if (!partitions.contains(value.text())) {
            throw value.error("no topic of this scenario has a partition '" + value.text() + "'");
        }
        return value.text();
    }

    /** The key of a partition whose leader and ISR are observed: one of the scenario's, or an internal one. */
    public String observedPartition(YamlValue value) {
        requireObserved(value.text(), value);
        return value.text();
    }

    private void requireObserved(String key, YamlValue at) {
        if (!partitions.contains(key) && !isInternal(key)) {
            throw at.error("no topic of this scenario has a partition '" + key + "'"
                    + (key.startsWith("__") ? "; the internal ones of its workload: " + new TreeSet<>(internal) : ""));
        }
    }

    boolean isInternal(String key) {
        return internal.contains(key);
    }

    String topic(YamlValue value) {
        if (partitions.stream()
                .noneMatch(key -> key.substring(0, key.lastIndexOf('-')).equals(value.text()))) {
            throw value.error("there is no topic '" + value.text() + "' in this scenario");
        }
        return value.text();
    }

    /** The id of a broker. */
    int broker(YamlValue value) {
        return value.integer(1, brokers);
    }

    /** One node, or a list of them. */
    Selector nodes(YamlValue value) {
        if (!value.isList()) {
            return node(value.text(), value);
        }
        List<Selector> parts =
                value.list().stream().map(part -> node(part.text(), part)).toList();
        if (parts.isEmpty()) {
            throw value.error("at least one node was expected");
        }
        return new Selector.All(parts);
    }

    /** The node that this text names. */
    Selector node(String text, YamlValue at) {
        Selector selector = Selector.parse(text)
                .orElseThrow(() -> at.error("'" + text.trim() + "' names no node; " + Selector.FORMS
                        + (at.path().endsWith(".from") ? ", or client," : "") + " was expected"));
        if (selector instanceof Selector.ById byId && !exists(byId.id())) {
            throw at.error("there is no node " + byId.id() + "; brokers are 1.." + brokers + ", controllers 101.."
                    + (100 + controllers));
        }
        if (selector instanceof Selector.ByPartitionRole role) {
            requireObserved(role.key(), at);
        }
        if (selector instanceof Selector.OtherThan other
                && node(other.excluded().toString(), at).isController()) {
            throw at.error("'" + selector + "' chooses among brokers, and '" + other.excluded() + "' is a controller");
        }
        return selector;
    }

    private boolean exists(int id) {
        return switch (Node.Role.of(id)) {
            case BROKER -> id >= 1 && id <= brokers;
            case CONTROLLER -> id < Node.FIRST_CONTROLLER + controllers;
            // Only the target knows, and is asked before the run.
            case SERVICE -> id < Node.FIRST_SERVICE + TargetFile.MOST_SERVICES;
        };
    }

    /**
     * Brokers alone.
     *
     * @param only what only brokers can do, for the message
     */
    Selector brokers(YamlValue value, String only) {
        Selector selector = nodes(value);
        List<Selector> parts = selector instanceof Selector.All all ? all.parts() : List.of(selector);
        for (Selector part : parts) {
            if (part.isController() || part.isService()) {
                throw value.error("'" + part + "' is a " + (part.isService() ? "service" : "controller")
                        + "; only brokers " + only);
            }
        }
        return selector;
    }

    /** Different nodes by their ids alone. */
    List<Integer> ids(YamlValue value) {
        List<Integer> ids = new ArrayList<>();
        for (YamlValue each : value.list()) {
            if (!(node(each.text(), each) instanceof Selector.ById byId)) {
                throw each.error("the id of a node was expected");
            }
            ids.add(byId.id());
        }
        return ids;
    }

    static void requireDistinct(YamlValue value, List<Integer> ids) {
        if (ids.stream().distinct().count() != ids.size()) {
            throw value.error("a node stands in it twice: " + ids);
        }
    }

    /** Nodes in the order of their turns: {@code brokers}, {@code controllers}, {@code all}, or as listed. */
    Selector inTurn(YamlValue value) {
        return switch (value.isList() ? "" : value.text()) {
            case "brokers" -> Selector.All.ids(1, brokers);
            case "controllers" -> Selector.All.ids(Node.FIRST_CONTROLLER, controllers);
            case "all" -> everybody();
            default -> nodes(value);
        };
    }

    /** Controllers first, as it has to be in an upgrade: they must know what brokers of the new version tell them. */
    Selector everybody() {
        List<Selector> all = new ArrayList<>(
                Selector.All.ids(Node.FIRST_CONTROLLER, controllers).parts());
        all.addAll(Selector.All.ids(1, brokers).parts());
        return new Selector.All(all);
    }

    /** Between fewer there is neither a node between halves nor a majority that leaves somebody out. */
    void requireThree(YamlValue value, LinkGroup links) {
        int members = switch (links) {
            case FETCH -> brokers;
            case QUORUM -> controllers;
            case NODES, CONTROLLER -> brokers + controllers;
            case CLIENT -> throw value.error("parts nodes, and links of clients lead from no node");
        };
        if (members < FEWEST) {
            throw value.error(
                    "needs " + FEWEST + " nodes, and " + members + " have links of '" + YamlValue.word(links) + "'");
        }
    }
}
