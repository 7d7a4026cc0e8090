package io.sunder.extension.assess.input;

import io.sunder.extension.assess.input.DeclaredCluster.Node;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.scenario.Racks;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Where the files allow a node to run, apart from its {@code broker.rack}.
 *
 * @param named the zones that it may be in; empty if the files do not name them
 * @param spread whether a rule spreads the nodes of its kind over zones; a rack alone does not
 * @param setsRack whether a broker gets its zone as {@code broker.rack}
 */
record Zones(List<String> named, boolean spread, boolean setsRack) {

    static final Zones UNKNOWN = new Zones(List.of(), false, false);
    static final Zones ANY_RACK = new Zones(List.of(), true, true);

    private static final int USUAL_COUNT = 3;
    private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";

    /** Reads the specification of a pod. {@code rackLabel} is the label of the machines that becomes the rack. */
    static Zones ofPod(Optional<YamlValue> pod, Optional<String> rackLabel) {
        Predicate<String> isZone = label -> label.contains("zone") || rackLabel.equals(Optional.of(label));
        List<String> named = pod.stream()
                .flatMap(spec -> Stream.concat(
                        YamlPath.entries(spec, "nodeSelector").entrySet().stream()
                                .filter(selector -> isZone.test(selector.getKey()))
                                .map(Map.Entry::getValue),
                        YamlPath.items(spec, "affinity", "nodeAffinity", REQUIRED, "nodeSelectorTerms").stream()
                                .flatMap(term -> YamlPath.items(term, "matchExpressions").stream())
                                .filter(match -> isZone.test(YamlPath.text(match, "key"))
                                        && YamlPath.text(match, "operator").equals("In"))
                                .flatMap(match -> YamlPath.items(match, "values").stream())))
                .map(YamlValue::text)
                .toList();
        boolean spread = pod.stream()
                .flatMap(spec -> Stream.concat(
                        YamlPath.find(spec, "topologySpreadConstraints").stream(),
                        YamlPath.find(spec, "affinity", "podAntiAffinity").stream()))
                .flatMap(rules -> YamlPath.flattened("", rules).entrySet().stream())
                .anyMatch(rule -> rule.getKey().endsWith("topologyKey")
                        && isZone.test(rule.getValue().value()));
        return new Zones(named, spread, rackLabel.isPresent());
    }

    /**
     * Returns the nodes, brokers first, each in one zone. If nothing tells of zones, they stay without.
     *
     * @param count the number of zones, if the user has stated it
     */
    static List<Node> place(List<Node> declared, Optional<Integer> count, Notes notes) {
        List<Node> nodes = withRacksAsZones(declared);
        if (count.isEmpty()
                && nodes.stream()
                        .map(Node::zones)
                        .allMatch(zones -> zones.named.isEmpty() && !zones.spread && !zones.setsRack)) {
            return nodes;
        }
        List<String> named = namesOf(nodes.stream());
        List<String> assumed = Stream.concat(
                        named.stream(), IntStream.range(0, 26).mapToObj(i -> "zone-" + (char) ('a' + i)))
                .distinct()
                .limit(Math.max(named.size(), count.orElse(USUAL_COUNT)))
                .toList();
        List<Node> placed = new ArrayList<>();
        for (Node node : nodes) {
            List<String> possible = node.zones().named.isEmpty() ? assumed : node.zones().named;
            if (node.zones().named.isEmpty() && !node.broker() && !node.zones().spread) {
                possible = namesOf(placed.stream().filter(Node::broker));
                notes.assumed("the controllers are spread over the zones of the brokers; a node affinity or their"
                        + " broker.rack can name others");
            } else if (possible.size() > 1 && !node.zones().spread && count.isEmpty()) {
                possible = possible.subList(0, 1);
                notes.untested(
                        "the failure of a zone, since nothing enforces the spread of the nodes, and 'rack' does not; add"
                                + " topologySpreadConstraints to their pods, or state the number of zones with --zones");
            } else if (node.zones().named.isEmpty()) {
                notes.assumed("the nodes are spread over " + assumed.size()
                        + " zones; --zones, a node affinity or broker.rack can state others");
            }
            List<String> used = placed.stream()
                    .filter(other -> other.broker() == node.broker() && other.controller() == node.controller())
                    .map(Node::zone)
                    .toList();
            placed.add(node.in(
                    Collections.min(possible, Comparator.comparingInt(zone -> Collections.frequency(used, zone)))));
        }
        return placed;
    }

    private static List<String> namesOf(Stream<Node> nodes) {
        return nodes.flatMap(node -> node.zones().named.stream()).distinct().toList();
    }

    /** The value of a variable is never saved, so all racks are renamed if one comes from a variable. */
    private static List<Node> withRacksAsZones(List<Node> nodes) {
        boolean rename = nodes.stream()
                .flatMap(node -> node.find(Racks.RACK).stream())
                .anyMatch(DeclaredSetting::isFromVariable);
        Map<String, String> names = new LinkedHashMap<>();
        return nodes.stream()
                .sorted(Comparator.comparing(node -> !node.broker()))
                .map(node -> node.find(Racks.RACK)
                        .map(rack -> rack.resolved(Racks.RACK).value())
                        .filter(rack -> !rack.isEmpty())
                        .map(rack -> rename ? names.computeIfAbsent(rack, _ -> "zone-" + (names.size() + 1)) : rack)
                        .map(rack -> node.with(new Zones(List.of(rack), false, true)))
                        .orElse(node))
                .toList();
    }
}
