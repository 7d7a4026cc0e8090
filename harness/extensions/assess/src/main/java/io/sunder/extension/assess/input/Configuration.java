package io.sunder.extension.assess.input;

import io.sunder.harness.scenario.Scenario;
import java.util.List;
import java.util.Map;

/**
 * A user's cluster, topics and clients, ready to be tested. {@link ConfigurationFiles} reads one.
 *
 * @param scenario has no faults, no secrets, and nothing that needs a privilege
 * @param ephemeral whether a broker loses its disk whenever it fails or is restarted
 * @param ephemeralControllers the same for a controller that has a process of its own
 * @param origins by the name of a setting, the first place that sets it, such as {@code producer.properties:4}
 * @param notes how the scenario differs from the files
 */
public record Configuration(
        Scenario scenario,
        boolean ephemeral,
        boolean ephemeralControllers,
        Map<String, String> origins,
        List<Note> notes) {

    /** The key in {@code origins} of the first replication factor below three, of a topic or of the nodes. */
    public static final String FEW_REPLICAS = "replication factor";

    public Configuration {
        origins = Map.copyOf(origins);
        notes = List.copyOf(notes);
    }

    /** Returns a copy with another scenario. */
    public Configuration with(Scenario changed) {
        return new Configuration(changed, ephemeral, ephemeralControllers, origins, notes);
    }

    /** Returns a copy whose nodes keep their disks. */
    public Configuration withPersistentStorage() {
        return new Configuration(scenario, false, false, origins, notes);
    }
}
