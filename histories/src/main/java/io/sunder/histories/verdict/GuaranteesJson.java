package io.sunder.histories.verdict;

import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.StrictJson;
import io.sunder.histories.verdict.GuaranteeResult.Gap;
import io.sunder.histories.verdict.GuaranteeResult.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Converts {@link Guarantees} to and from the fields that {@code verdict.json} and {@code results.jsonl} share. */
public final class GuaranteesJson {
    private GuaranteesJson() {}

    /**
     * Adds the fields {@code headline}, {@code allowed-by}, {@code waived}, {@code effective}, {@code faultless} and
     * {@code guarantees} to an object.
     */
    public static void write(Guarantees guarantees, ObjectNode parent) {
        parent.put("headline", guarantees.headline());
        guarantees
                .allowedBy()
                .forEach(setting -> parent.withArrayProperty("allowed-by").add(setting));
        guarantees
                .waived()
                .forEach(missing -> parent.withArrayProperty("waived").add(missing));
        if (!guarantees.settings().equals(DurabilitySettings.NONE)) {
            parent.set("effective", StrictJson.MAPPER.valueToTree(guarantees.settings()));
        }
        if (guarantees.faultless()) {
            parent.put("faultless", true);
        }
        RecordCounts records = guarantees.records();
        ObjectNode all = parent.putObject("guarantees");
        for (GuaranteeResult result : guarantees.results()) {
            ObjectNode node = all.putObject(result.guarantee().json())
                    .put("status", result.status().json())
                    .put("summary", result.summary());
            if (result.guarantee() == Guarantee.DURABILITY) {
                node.put("acknowledged", records.acknowledged())
                        .put("lost", records.lost())
                        .put("forbidden", records.forbidden())
                        .put("lost-after-read", records.lostAfterRead())
                        .put("undecided", records.undecided());
                if (records.onlySent() > 0) {
                    node.put("only-sent", records.onlySent());
                }
            }
            result.gaps()
                    .forEach(gap -> node.withArrayProperty("not-checked")
                            .addObject()
                            .put("what", gap.what())
                            .put("why", gap.why()));
        }
    }

    /**
     * Reads the fields that {@link #write} adds. A guarantee that they lack is not checked.
     *
     * @throws IllegalArgumentException if a status is unknown
     * @throws io.sunder.histories.history.MalformedEventException if the effective settings are malformed
     */
    public static Guarantees read(JsonNode parent) {
        List<GuaranteeResult> results = new ArrayList<>();
        for (Guarantee guarantee : Guarantee.values()) {
            Optional<JsonNode> found = parent.path("guarantees").optional(guarantee.json());
            found.ifPresent(node -> results.add(read(guarantee, node)));
        }
        JsonNode counts = parent.path("guarantees").path(Guarantee.DURABILITY.json());
        return new Guarantees(
                parent.path("headline").asString(""),
                parent.path("allowed-by").valueStream().map(JsonNode::asString).toList(),
                new RecordCounts(
                        counts.path("acknowledged").asLong(0),
                        counts.path("lost").asLong(0),
                        counts.path("forbidden").asLong(0),
                        counts.path("lost-after-read").asLong(0),
                        counts.path("undecided").asLong(0),
                        counts.path("only-sent").asLong(0)),
                results,
                StrictJson.list(parent, "waived", String.class),
                StrictJson.field(parent, "effective", DurabilitySettings.class).orElse(DurabilitySettings.NONE),
                parent.path("faultless").asBoolean(false));
    }

    private static GuaranteeResult read(Guarantee guarantee, JsonNode node) {
        return new GuaranteeResult(
                guarantee,
                Status.valueOf(node.path("status")
                        .asString("")
                        .toUpperCase(Locale.ROOT)
                        .replace('-', '_')),
                node.path("summary").asString(""),
                node.path("not-checked")
                        .valueStream()
                        .map(gap -> new Gap(
                                gap.path("what").asString(""), gap.path("why").asString("")))
                        .toList());
    }
}
