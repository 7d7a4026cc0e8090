package io.sunder.histories.verdict;

import io.sunder.histories.history.Guarantee;
import io.sunder.histories.verdict.GuaranteeResult.Gap;
import io.sunder.histories.verdict.GuaranteeResult.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The answer of a run: what happened, and the status of each guarantee. The terminal, {@code verdict.json}, the HTML
 * report, JUnit and the summaries of campaigns all show this table.
 *
 * @param headline the first line, such as {@code 465 of 2,284 acknowledged records were lost; 462 of them had been read}
 * @param allowedBy the settings and faults that permit the loss or the duplicates in the headline, such as {@code acks=1}
 * @param results one for each guarantee, in their order; none if there is no verdict
 */
public record Guarantees(String headline, List<String> allowedBy, RecordCounts records, List<GuaranteeResult> results) {
    /** The answer of a run that has no verdict. */
    public static final Guarantees NONE = new Guarantees("", List.of(), RecordCounts.NONE, List.of());

    public Guarantees {
        allowedBy = List.copyOf(allowedBy);
        results = List.copyOf(results);
    }

    /** Returns whether records were lost or duplicated with permission. Such a result is shown in amber. */
    public boolean hasAllowedDamage() {
        return !allowedBy.isEmpty();
    }

    /** Returns the result for a guarantee, which is not checked if there is no verdict. */
    public GuaranteeResult of(Guarantee guarantee) {
        Gap missing = new Gap("all guarantees", "there is no verdict");
        return results.stream()
                .filter(result -> result.guarantee() == guarantee)
                .findFirst()
                .orElse(new GuaranteeResult(guarantee, Status.NOT_CHECKED, missing.why(), List.of(missing)));
    }

    /** Adds the fields {@code headline}, {@code allowed-by} and {@code guarantees} to an object. */
    public void write(ObjectNode parent) {
        parent.put("headline", headline);
        allowedBy.forEach(setting -> parent.withArrayProperty("allowed-by").add(setting));
        ObjectNode all = parent.putObject("guarantees");
        for (GuaranteeResult result : results) {
            ObjectNode node = all.putObject(result.guarantee().json())
                    .put("status", result.status().json())
                    .put("summary", result.summary());
            if (result.guarantee() == Guarantee.DURABILITY) {
                node.put("acknowledged", records.acknowledged())
                        .put("lost", records.lost())
                        .put("lost-after-read", records.lostAfterRead())
                        .put("undecided", records.undecided());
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
                        counts.path("lost-after-read").asLong(0),
                        counts.path("undecided").asLong(0)),
                results);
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
