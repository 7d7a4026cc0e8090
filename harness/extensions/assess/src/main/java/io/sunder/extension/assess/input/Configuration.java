package io.sunder.extension.assess.input;

import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioDocument;
import io.sunder.harness.scenario.TopicSpec;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * A user's cluster, topics and clients, ready to be tested. {@link ConfigurationFiles} reads one.
 *
 * @param scenario has one topic of each kind, no faults, no secrets, and nothing that needs a privilege
 * @param zones by its id in the scenario, the zone in which each node runs; empty if the files have no zones. Kafka
 *     places replicas by zone only if the brokers also have {@code broker.rack}
 * @param autoCommitting the settings of a consumer that commits automatically, which need not be that of the scenario
 * @param origins by the name of a setting, the first place that sets it, such as {@code producer.properties:4}
 * @param otherTopics the topics that are replicated like one of the scenario
 * @param notes how the scenario differs from the files
 */
public record Configuration(
        Scenario scenario,
        Map<Integer, String> zones,
        Set<Property> properties,
        Optional<Map<String, String>> autoCommitting,
        Map<String, String> origins,
        List<TopicSpec> otherTopics,
        List<Note> notes) {

    /** The key in {@code origins} of the first replication factor below three, of a topic or of the nodes. */
    public static final String FEW_REPLICAS = "replication factor";

    /** The settings that decide a guarantee. */
    public static final Set<String> DECIDING = Set.copyOf(SettingFilter.DECIDING);

    /** A fact about the files that a scenario cannot express. */
    public enum Property {
        /** A broker loses its disk whenever it fails or is restarted. */
        EPHEMERAL_BROKERS,
        /** A controller that has a process of its own loses its disk whenever it fails or is restarted. */
        EPHEMERAL_CONTROLLERS,
        /** A producer uses transactions. */
        TRANSACTIONS,
        /** The files show no settings of a client, so those of the Java client are assumed. */
        DEFAULT_CLIENT
    }

    public Configuration {
        zones = Map.copyOf(zones);
        properties = Set.copyOf(properties);
        origins = Map.copyOf(origins);
        otherTopics = List.copyOf(otherTopics);
        notes = List.copyOf(notes);
    }

    public boolean has(Property property) {
        return properties.contains(property);
    }

    /** Returns the weaknesses of the controllers, which neither a suite nor a user's scenario aims at. */
    public List<Note> notesOnTheQuorum() {
        if (has(Property.EPHEMERAL_CONTROLLERS)) {
            return List.of(new Note(
                    Note.Kind.UNTESTED,
                    "the controllers' ephemeral storage, with which a restart of most of them loses all topics; give"
                            + " them persistent storage"));
        }
        return scenario.cluster().controllers() < 3
                ? List.of(new Note(
                        Note.Kind.ASSUMED,
                        "no controller loses its disk; with fewer than three, no quorum would be left"))
                : List.of();
    }

    /** Returns a copy with an edit of its scenario, in which every value is written out. */
    public Configuration with(UnaryOperator<ScenarioDocument> edit) {
        Scenario changed = edit.apply(scenario.inFull()).compile();
        return new Configuration(changed, zones, properties, autoCommitting, origins, otherTopics, notes);
    }

    /** Returns a copy whose nodes are in other zones. */
    public Configuration withZones(Map<Integer, String> changed) {
        return new Configuration(scenario, changed, properties, autoCommitting, origins, otherTopics, notes);
    }

    /** Returns a copy whose nodes keep their disks. */
    public Configuration withPersistentStorage() {
        Set<Property> others = new HashSet<>(properties);
        others.removeAll(Set.of(Property.EPHEMERAL_BROKERS, Property.EPHEMERAL_CONTROLLERS));
        return new Configuration(scenario, zones, others, autoCommitting, origins, otherTopics, notes);
    }
}
