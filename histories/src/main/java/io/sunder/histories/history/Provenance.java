package io.sunder.histories.history;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a run tested. It is written once, to the history header, and every result of the run repeats it. It contains no
 * secrets.
 *
 * @param sunder the version of Sunder
 * @param about the scenario's description; may be empty
 * @param broker the program that the nodes ran at the start
 * @param upgrades the targets to which faults may switch nodes, such as {@code kafka:4.4.0}
 * @param client the client library that performed the workload's operations
 * @param builtInClient whether that is Sunder's own client, and not a client under test
 * @param defects the ids of the defects that were planted in the brokers
 * @param requirements the {@linkplain Requirements#words words} of the scenario's requirements
 * @param settings the settings that differ from Kafka's defaults
 * @param simulated whether the programs ran in the simulator, and not on real nodes
 * @param warnings the ways in which the run may differ from its scenario, such as a setting that is not in effect
 */
public record Provenance(
        String sunder,
        String about,
        Software broker,
        List<String> upgrades,
        Software client,
        boolean builtInClient,
        List<String> defects,
        List<String> requirements,
        List<ChangedSetting> settings,
        boolean simulated,
        List<String> warnings) {
    /** The name of Kafka's Java client. */
    public static final String JAVA_CLIENT = "kafka-clients";

    static final String SIMULATION = "simulation";

    public Provenance {
        upgrades = List.copyOf(upgrades);
        defects = List.copyOf(defects);
        requirements = List.copyOf(requirements);
        settings = List.copyOf(settings);
        warnings = List.copyOf(warnings);
    }

    /**
     * A broker or a client library.
     *
     * @param name such as {@code kafka}, {@code target-broker} or {@code kafka-clients}
     * @param version such as {@code 4.4.0}; empty if the program does not report one
     * @param build what distinguishes programs of one version: a commit id, a checksum, an image or a command
     */
    public record Software(String name, Optional<String> version, Optional<String> build) {
        /** Returns a text such as {@code kafka 4.4.0 (commit 0123abcd)}. */
        public String describe() {
            return name + " " + version.orElse("of unknown version")
                    + build.map(text -> " (" + text + ")").orElse("");
        }
    }

    /**
     * A setting whose value differs from Kafka's default.
     *
     * @param scope {@code broker}, {@code feature}, {@code topic}, {@code producer}, {@code transactional-producer} or
     *     {@code consumer}
     * @param name the setting's name, followed by {@code @} and a node id or a topic if it applies only there
     * @param kafkaDefault empty if Kafka has no default, or no such setting
     * @param inScenario whether the scenario or the command line set it, and not Sunder or an existing cluster
     */
    public record ChangedSetting(
            String scope, String name, String value, Optional<String> kafkaDefault, boolean inScenario) {
        /** Returns a text such as {@code broker replica.lag.time.max.ms=1000 (Kafka: 30000)}. */
        public String describe() {
            return scope + " " + name + "=" + value
                    + kafkaDefault.map(text -> " (Kafka: " + text + ")").orElse("");
        }
    }

    /** Returns a copy with another broker. */
    public Provenance withBroker(Software other) {
        return new Provenance(
                sunder,
                about,
                other,
                upgrades,
                client,
                builtInClient,
                defects,
                requirements,
                settings,
                simulated,
                warnings);
    }

    /** Returns one line with the programs and their versions, the planted defects and the requirements. */
    public String describe() {
        return String.join("; ", parts());
    }

    /** Returns the parts of {@link #describe}, such as {@code broker kafka 4.4.0}. */
    public List<String> parts() {
        List<String> parts = new ArrayList<>(List.of("broker " + broker.describe()));
        if (!upgrades.isEmpty()) {
            parts.add("switched to " + String.join(", ", upgrades));
        }
        if (!defects.isEmpty()) {
            parts.add((defects.size() == 1 ? "planted defect " : "planted defects ") + String.join(", ", defects));
        }
        parts.add("client " + client.describe());
        if (!requirements.isEmpty()) {
            parts.add("requires " + String.join(", ", requirements));
        }
        if (simulated) {
            parts.add("runtime " + SIMULATION);
        }
        parts.add("Sunder " + sunder);
        return parts;
    }
}
