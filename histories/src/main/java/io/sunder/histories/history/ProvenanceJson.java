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
     * "client":{"name":"kafka-clients","version":"4.4.0","built-in":true},"defects":[],"claims":{},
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
        ObjectNode claims = node.putObject("claims");
        provenance.claims().stream()
                .map(word -> word.split("=", 2))
                .forEach(parts -> claims.put(parts[0], parts.length == 1 ? "" : parts[1]));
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

    /** Reads the field from an object. Invalid parts are ignored, because no outcome depends on them. */
    public static Optional<Provenance> read(JsonNode owner) {
        JsonNode node = owner.path(FIELD);
        if (!node.path("broker").isObject()) {
            return Optional.empty();
        }
        List<String> claims = new ArrayList<>();
        node.path("claims")
                .forEachEntry((name, value) -> claims.add(name
                        + text(value)
                                .filter(text -> !text.isEmpty())
                                .map("="::concat)
                                .orElse("")));
        return Optional.of(new Provenance(
                text(node.path("sunder")).orElse(""),
                text(node.path("about")).orElse(""),
                software(node.path("broker")),
                texts(node.path("upgrades")),
                software(node.path("client")),
                node.path("client").path("built-in").booleanValue(true),
                texts(node.path("defects")),
                claims,
                settings(node.path("settings")),
                text(node.path("runtime")).equals(Optional.of(Provenance.SIMULATION)),
                texts(node.path("warnings"))));
    }

    private static Software software(JsonNode node) {
        return new Software(text(node.path("name")).orElse(""), text(node.path("version")), text(node.path("build")));
    }

    private static List<ChangedSetting> settings(JsonNode node) {
        List<ChangedSetting> settings = new ArrayList<>();
        node.forEachEntry((scope, entries) -> entries.forEachEntry((name, entry) -> settings.add(new ChangedSetting(
                scope,
                name,
                text(entry.path("value")).orElse(""),
                text(entry.path("default")),
                entry.path("in-scenario").booleanValue(false)))));
        return settings;
    }

    private static List<String> texts(JsonNode array) {
        return array.valueStream().flatMap(item -> text(item).stream()).toList();
    }

    private static Optional<String> text(JsonNode node) {
        return node.isString() ? Optional.of(node.asString()) : Optional.empty();
    }
}
