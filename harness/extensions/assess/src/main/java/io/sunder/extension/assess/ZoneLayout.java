package io.sunder.extension.assess;

import static io.sunder.extension.assess.Settings.SOUND_COUNT;

import io.sunder.extension.assess.input.Configuration;
import io.sunder.harness.broker.Node;
import io.sunder.harness.scenario.Racks;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The zones of a configuration, and the nodes in them. */
record ZoneLayout(Configuration configuration) {

    /** Returns all zones, the one with the most brokers first. */
    List<String> names() {
        return configuration.zones().entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .distinct()
                .sorted(Comparator.comparingInt(zone -> -brokersIn(zone).size()))
                .toList();
    }

    /**
     * Returns the zones whose failure is worth testing. Of zones with equal numbers of brokers and controllers, only
     * the first is returned. If fewer than three zones have brokers, all zones are returned, since Kafka decides which
     * one gets most replicas of the offsets topic.
     */
    List<String> differing() {
        Set<List<Integer>> seen = new HashSet<>();
        return names().stream()
                .filter(zone -> seen.add(List.of(
                                brokersIn(zone).size(), controllersIn(zone).size()))
                        || withBrokers() < SOUND_COUNT)
                .toList();
    }

    /** Returns the number of zones that have a broker. */
    long withBrokers() {
        return names().stream().filter(zone -> !brokersIn(zone).isEmpty()).count();
    }

    List<Integer> brokers() {
        return ids(1, configuration.scenario().cluster().brokers());
    }

    /** Returns the ids of the controllers, which are those of brokers if the nodes are combined. */
    List<Integer> controllers() {
        return ids(
                new Settings(configuration.scenario()).isCombined() ? 1 : Node.FIRST_CONTROLLER,
                configuration.scenario().cluster().controllers());
    }

    private static List<Integer> ids(int first, int count) {
        return IntStream.range(first, first + count).boxed().toList();
    }

    List<Integer> brokersIn(String zone) {
        return in(zone, brokers());
    }

    List<Integer> controllersIn(String zone) {
        return in(zone, controllers());
    }

    private List<Integer> in(String zone, List<Integer> nodes) {
        return nodes.stream()
                .filter(id -> zone.equals(configuration.zones().get(id)))
                .toList();
    }

    /** Returns a copy in which some nodes are spread over at least three zones, which include all of theirs. */
    Configuration spreading(List<Integer> nodes) {
        List<String> targets = new ArrayList<>(Stream.concat(
                        nodes.stream()
                                .flatMap(id ->
                                        Stream.ofNullable(configuration.zones().get(id))),
                        names().stream())
                .distinct()
                .toList());
        while (targets.size() < SOUND_COUNT) {
            targets.add("new-zone-" + (targets.size() + 1));
        }
        Map<Integer, String> zones = new HashMap<>(configuration.zones());
        for (int i = 0; i < nodes.size(); i++) {
            zones.put(nodes.get(i), targets.get(i % targets.size()));
        }
        return configuration.withZones(zones);
    }

    /** Returns a copy in which each broker has its zone as its {@code broker.rack}. */
    Configuration withRacks() {
        Map<String, String> racks = new HashMap<>();
        names().forEach(zone -> brokersIn(zone).forEach(id -> racks.put(Racks.RACK + "@" + id, zone)));
        return configuration.with(file -> file.withAll("properties", racks));
    }
}
