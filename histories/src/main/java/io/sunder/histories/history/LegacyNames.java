package io.sunder.histories.history;

import java.util.HashMap;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * The alias table for names that earlier versions wrote into histories, scenarios and run directories. Readers accept
 * the old names through this table. Writers use only the current names.
 */
public enum LegacyNames {
    /** Fault effects, in histories and in the {@code effects} of a {@code run} fault. */
    FAULT_EFFECT(
            "parts=partition",
            "deafens=controller-partition",
            "ends=crash",
            "shuts-down=shutdown",
            "stills=pause",
            "takes=data-loss",
            "damages=corruption",
            "moves=reassignment",
            "elects=election",
            "elects-unclean=unclean-election"),
    /** Fields and keywords of a history's header and events. */
    HISTORY("does=effects", "said-by=reported-by"),
    /** Keys and keywords of scenario, schedule and target files. */
    SCENARIO(
            "whole=recovered-when",
            "most-brokers=max-brokers",
            "fitting=auto",
            "never-struck=not-injected",
            "given=existing",
            "does=effects"),
    /** Fields of the protocol of client programs. */
    CLIENT_PROTOCOL("sure=definite"),
    /** Fields and keywords of the files in run, campaign and hunt directories. */
    RESULT("ending=status");

    @SuppressWarnings("ImmutableEnumChecker") // Map.copyOf returns an immutable map
    private final Map<String, String> currentByOld;

    LegacyNames(String... aliases) {
        Map<String, String> names = new HashMap<>();
        for (String alias : aliases) {
            int separator = alias.indexOf('=');
            names.put(alias.substring(0, separator), alias.substring(separator + 1));
        }
        currentByOld = Map.copyOf(names);
    }

    /** Returns the current name for an old one, and any other name unchanged. */
    public String current(String name) {
        return currentByOld.getOrDefault(name, name);
    }

    /** Returns the field of a JSON object under its current name or an old one, or a missing node if it has neither. */
    public JsonNode field(JsonNode object, String currentName) {
        JsonNode value = object.path(currentName);
        for (Map.Entry<String, String> alias : currentByOld.entrySet()) {
            if (value.isMissingNode() && alias.getValue().equals(currentName)) {
                value = object.path(alias.getKey());
            }
        }
        return value;
    }
}
