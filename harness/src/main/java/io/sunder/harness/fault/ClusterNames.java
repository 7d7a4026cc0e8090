package io.sunder.harness.fault;

import io.sunder.harness.target.Node;
import io.sunder.harness.target.TargetFile;
import io.sunder.harness.yaml.YamlValue;
import io.sunder.workloads.client.PartitionNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The nodes and partitions of a scenario. Resolves the names in faults, and reports where one is unknown. */
public final class ClusterNames {
    private static final int MIN_NODES = 3;

    private final Set<String> partitions;
    private final Set<String> internal;
    private final int brokers;
    private final int controllers;

    /** Creates the names of a scenario without internal topics. Partitions are named {@code topic-number}. */
    public ClusterNames(Collection<String> partitions, int brokers, int controllers) {
        this(partitions, List.of(), brokers, controllers);
    }

    /**
     * Creates the names of a scenario.
     *
     * @param coordinatorTopics the internal topics that the workload uses; faults may refer to partition 0 of each
     */
    public ClusterNames(
            Collection<String> partitions, Collection<String> coordinatorTopics, int brokers, int controllers) {
        this.internal = coordinatorTopics.stream().map(topic -> topic + "-0").collect(Collectors.toUnmodifiableSet());
        this.partitions = Set.copyOf(partitions);
        this.brokers = brokers;
        this.controllers = controllers;
    }

    /** Reads the name of a partition of the scenario's topics. */
    public String partition(YamlValue value) {
        if (!partitions.contains(value.text())) {
            throw value.error("no topic of this scenario has a partition '" + value.text() + "'");
        }
        return value.text();
    }

    /** Reads the name of a partition whose leader and ISR are observed, including internal partitions. */
    public String observedPartition(YamlValue value) {
        requireObserved(value.text(), value);
        return value.text();
    }

    private void requireObserved(String partition, YamlValue at) {
        if (!partitions.contains(partition) && !isInternal(partition)) {
            throw at.error("no topic of this scenario has a partition '" + partition + "'"
                    + (partition.startsWith("__")
                            ? "; the workload's internal partitions are " + new TreeSet<>(internal)
                            : ""));
        }
    }

    boolean isInternal(String partition) {
        return internal.contains(partition);
    }

    String topic(YamlValue value) {
        if (partitions.stream().map(PartitionNames::topic).noneMatch(value.text()::equals)) {
            throw value.error("there is no topic '" + value.text() + "' in this scenario");
        }
        return value.text();
    }

    /** Reads a broker id. */
    int broker(YamlValue value) {
        return value.integer(1, brokers);
    }

    /** Reads one node or a list of nodes. */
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

    /** Parses a selector, and reports errors at the position of {@code at}. */
    Selector node(String text, YamlValue at) {
        Selector selector = Selector.parse(text)
                .orElseThrow(() -> at.error("'" + text.trim() + "' is not a node; " + Selector.FORMS
                        + (at.path().endsWith(".from") ? ", or client," : "") + " was expected"));
        if (selector instanceof Selector.ById byId && !exists(byId.id())) {
            throw at.error("there is no node " + byId.id() + "; brokers are 1.." + brokers + ", controllers 101.."
                    + (100 + controllers));
        }
        if (selector instanceof Selector.ByPartitionRole role) {
            requireObserved(role.partition(), at);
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
            // Only the target defines its services. They are checked before the run.
            case SERVICE -> id < Node.FIRST_SERVICE + TargetFile.MAX_SERVICES;
        };
    }

    /**
     * Reads a selector that may select only brokers.
     *
     * @param capability completes the error message "only brokers ..."
     */
    Selector brokers(YamlValue value, String capability) {
        Selector selector = nodes(value);
        List<Selector> parts = selector instanceof Selector.All all ? all.parts() : List.of(selector);
        for (Selector part : parts) {
            if (part.isController() || part.isService()) {
                throw value.error("'" + part + "' is a " + (part.isService() ? "service" : "controller")
                        + "; only brokers " + capability);
            }
        }
        return selector;
    }

    /** Reads a list of node ids. Roles are not allowed. */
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
            throw value.error("a node appears twice: " + ids);
        }
    }

    /** Reads nodes in restart order: {@code brokers}, {@code controllers}, {@code all}, or a list. */
    Selector restartOrder(YamlValue value) {
        return switch (value.isList() ? "" : value.text()) {
            case "brokers" -> Selector.All.ids(1, brokers);
            case "controllers" -> Selector.All.ids(Node.FIRST_CONTROLLER, controllers);
            case "all" -> allNodes();
            default -> nodes(value);
        };
    }

    /** Returns all nodes, controllers first: in an upgrade, they must understand the requests of upgraded brokers. */
    Selector allNodes() {
        List<Selector> all = new ArrayList<>(
                Selector.All.ids(Node.FIRST_CONTROLLER, controllers).parts());
        all.addAll(Selector.All.ids(1, brokers).parts());
        return new Selector.All(all);
    }

    /** Requires three nodes, the minimum for a bridge between halves or for a majority that excludes a node. */
    void requireThree(YamlValue value, LinkGroup links) {
        int members = switch (links) {
            case FETCH -> brokers;
            case QUORUM -> controllers;
            case NODES, CONTROLLER -> brokers + controllers;
            case CLIENT -> throw value.error("this fault partitions nodes, so it cannot be limited to client links");
        };
        if (members < MIN_NODES) {
            throw value.error("needs " + MIN_NODES + " nodes, and " + members + " have links of '"
                    + YamlValue.keyword(links) + "'");
        }
    }
}
