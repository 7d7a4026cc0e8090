package io.sunder.histories.history;

import io.sunder.histories.history.Provenance.ChangedSetting;
import io.sunder.histories.history.Provenance.Software;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Converts a {@link Provenance} to and from the field {@code tested} of a history header, a verdict or a result. */
public final class ProvenanceJson {
    private static final String FIELD = "tested";

    private ProvenanceJson() {}

    /**
     * Adds the field to an object: {@code "tested":{"sunder":"0.1.0","broker":{"name":"kafka","version":"4.4.0"},
     * "client":{"name":"kafka-clients","version":"4.4.0","built-in":true},"defects":[],"require":["contract"],
     * "settings":{"broker":{"replica.lag.time.max.ms":{"value":"1000","default":"30000"}}}}}.
     */
    public static void put(ObjectNode owner, Provenance provenance) {
        ObjectNode node = owner.putObject(FIELD).put("sunder", provenance.sunder());
        if (!provenance.about().isEmpty()) {
            node.put("about", provenance.about());
        }
        if (provenance.simulated()) {
            node.put("runtime", Provenance.SIMULATION);
        }
        put(node.putObject("broker"), provenance.broker());
        provenance
                .upgrades()
                .forEach(target -> node.withArrayProperty("upgrades").add(target));
        put(node.putObject("client"), provenance.client()).put("built-in", provenance.builtInClient());
        provenance.defects().forEach(node.putArray("defects")::add);
        provenance.warnings().forEach(text -> node.withArrayProperty("warnings").add(text));
        provenance
                .requirements()
                .forEach(word -> node.withArrayProperty("require").add(word));
        ObjectNode settings = node.putObject("settings");
        for (ChangedSetting setting : provenance.settings()) {
            ObjectNode entry = settings.withObjectProperty(setting.scope()).putObject(setting.name());
            entry.put("value", setting.value());
            setting.kafkaDefault().ifPresent(value -> entry.put("default", value));
            if (setting.inScenario()) {
                entry.put("in-scenario", true);
            }
        }
    }

    private static ObjectNode put(ObjectNode node, Software software) {
        node.put("name", software.name());
        software.version().ifPresent(version -> node.put("version", version));
        software.build().ifPresent(build -> node.put("build", build));
        return node;
    }

    /** Reads the field from an object. A part of the wrong type causes a {@link MalformedEventException}. */
    public static Optional<Provenance> read(JsonNode owner) {
        JsonNode node = StrictJson.object(owner, FIELD);
        if (node.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Provenance(
                text(node, "sunder").orElse(""),
                text(node, "about").orElse(""),
                software(StrictJson.object(node, "broker")),
                StrictJson.list(node, "upgrades", String.class),
                software(StrictJson.object(node, "client")),
                StrictJson.field(node.path("client"), "built-in", Boolean.class).orElse(true),
                StrictJson.list(node, "defects", String.class),
                StrictJson.list(node, "require", String.class),
                settings(StrictJson.object(node, "settings")),
                text(node, "runtime").equals(Optional.of(Provenance.SIMULATION)),
                StrictJson.list(node, "warnings", String.class)));
    }

    private static Software software(JsonNode node) {
        return new Software(text(node, "name").orElse(""), text(node, "version"), text(node, "build"));
    }

    private static List<ChangedSetting> settings(JsonNode node) {
        List<ChangedSetting> settings = new ArrayList<>();
        for (String scope : node.propertyNames()) {
            for (String name : StrictJson.object(node, scope).propertyNames()) {
                JsonNode entry = StrictJson.object(node.get(scope), name);
                boolean inScenario =
                        StrictJson.field(entry, "in-scenario", Boolean.class).orElse(false);
                settings.add(new ChangedSetting(
                        scope, name, text(entry, "value").orElse(""), text(entry, "default"), inScenario));
            }
        }
        return settings;
    }

    private static Optional<String> text(JsonNode owner, String name) {
        return StrictJson.field(owner, name, String.class);
    }
}
