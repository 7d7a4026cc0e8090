package io.sunder.extension.assess.input;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.scenario.Racks;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the user's files say, in Kafka's names and before anything is assumed or scaled down. Not thread-safe. */
final class DeclaredCluster {

    /** The most nodes of one kind, and so the highest replication factor. */
    static final int MAX_REPLICAS = 1_000;

    /**
     * One process of Kafka.
     *
     * @param ephemeral whether it loses its disk when it is replaced
     */
    record Node(
            boolean broker, boolean controller, boolean ephemeral, Zones zones, Map<String, DeclaredSetting> settings) {

        /** Returns a node with the {@code process.roles} of its settings, which were found at {@code origin}. */
        static Node of(Map<String, DeclaredSetting> settings, String origin) {
            DeclaredSetting roles = settings.get("process.roles");
            if (roles == null || roles.value().isEmpty()) {
                DeclaredSetting zooKeeper = settings.get("zookeeper.connect");
                throw zooKeeper != null
                        ? usesZooKeeper(zooKeeper.origin())
                        : new ScenarioException(
                                origin, "this node has no process.roles; set it to broker, controller or both");
            }
            List<String> names = List.of(roles.resolved("process.roles").value().split("\\s*,\\s*"));
            if (!List.of("broker", "controller").containsAll(names)) {
                throw roles.error("process.roles must be broker, controller or both");
            }
            return new Node(names.contains("broker"), names.contains("controller"), false, Zones.UNKNOWN, settings);
        }

        Node with(Zones other) {
            return new Node(broker, controller, ephemeral, other, settings);
        }

        Node withEphemeral(boolean other) {
            return new Node(broker, controller, other, zones, settings);
        }

        Node withoutRack() {
            Map<String, DeclaredSetting> others = new LinkedHashMap<>(settings);
            others.remove(Racks.RACK);
            return new Node(broker, controller, ephemeral, zones, others);
        }

        /** Returns this node in one zone. */
        Node in(String zone) {
            return withoutRack().with(new Zones(List.of(zone), false, zones.setsRack()));
        }

        /** Returns the zone of a node that {@link Zones#place} has returned; empty if the cluster has none. */
        String zone() {
            return zones.named().stream().findFirst().orElse("");
        }

        Optional<DeclaredSetting> find(String name) {
            return Optional.ofNullable(settings.get(name));
        }
    }

    /** A topic. Without {@code replicas}, it has the cluster's default. */
    record Topic(DeclaredSetting name, Optional<DeclaredSetting> replicas, Map<String, DeclaredSetting> config) {}

    final List<Node> nodes = new ArrayList<>();
    final List<Topic> topics = new ArrayList<>();
    final List<DeclaredClient> producers = new ArrayList<>();
    final List<DeclaredClient> consumers = new ArrayList<>();

    /** The values that the applications give to settings that can lose data, whether or not they are tested. */
    final Map<Risk, List<DeclaredSetting>> mentions = new EnumMap<>(Risk.class);

    /** The versions that the files name, such as {@code 4.1.0} or {@code 3.6}. */
    final List<DeclaredSetting> versions = new ArrayList<>();

    Optional<DeclaredSetting> metadataVersion = Optional.empty();

    /** The places of the services of all Compose files, by name. */
    final Map<String, String> services = new LinkedHashMap<>();

    final Notes notes = new Notes();

    void mention(Risk risk, DeclaredSetting value) {
        mentions.computeIfAbsent(risk, _ -> new ArrayList<>()).add(value);
    }

    static ScenarioException usesZooKeeper(String origin) {
        return new ScenarioException(
                origin,
                "this cluster uses ZooKeeper, and Sunder runs only KRaft; assess the configuration that it will have"
                        + " after its migration");
    }
}
