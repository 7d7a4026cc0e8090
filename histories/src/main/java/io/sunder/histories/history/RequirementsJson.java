package io.sunder.histories.history;

import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Converts {@link Requirements} to and from the fields that headers and verdicts share. */
public final class RequirementsJson {
    private RequirementsJson() {}

    /** Sets {@code "require":["contract","order"]}, {@code "assume":{"acks":"all"}} and the waiver, unless empty. */
    public static void write(Requirements requirements, ObjectNode parent) {
        if (!requirements.written().isEmpty()) {
            requirements.written().forEach(parent.putArray("require")::add);
        }
        if (requirements.allowsMissingEvidence()) {
            parent.put(Requirements.WAIVER, true);
        }
        if (!requirements.settings().isEmpty()) {
            parent.set("assume", requirements.settings().toJson());
        }
    }

    /**
     * Reads the fields that {@link #write} sets, and the {@code claim} of an older header, which combined them.
     *
     * @throws IllegalArgumentException if any part is unknown, since it would pass without being checked
     */
    static Requirements read(JsonNode header) {
        ObjectNode claim = StrictJson.field(header, "claim", ObjectNode.class)
                .map(ObjectNode::deepCopy)
                .orElseGet(JsonNodeFactory.instance::objectNode);
        List<String> words = new ArrayList<>(StrictJson.list(header, "require", String.class));
        words.addAll(StrictJson.list(claim, "guarantees", String.class));
        ObjectNode fields = claim.without("guarantees");
        StrictJson.field(header, "assume", ObjectNode.class).ifPresent(fields::setAll);
        boolean waived =
                StrictJson.field(header, Requirements.WAIVER, Boolean.class).orElse(false);

        return Requirements.parse(words)
                .and(Requirements.assuming(ContractOverrides.ofJson(fields)))
                .allowingMissingEvidence(waived);
    }
}
