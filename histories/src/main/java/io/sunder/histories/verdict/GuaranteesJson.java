package io.sunder.histories.verdict;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.StrictJson;
import io.sunder.histories.history.StrictJson.OmittedIfEmpty;
import io.sunder.histories.verdict.GuaranteeResult.Gap;
import io.sunder.histories.verdict.GuaranteeResult.Status;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Converts {@link Guarantees} to and from the fields that {@code verdict.json} and {@code results.jsonl} share. */
public final class GuaranteesJson {
    private GuaranteesJson() {}

    private record Fields(
            @JsonProperty(defaultValue = "\"\"") String headline,
            @OmittedIfEmpty List<String> allowedBy,
            @OmittedIfEmpty List<String> waived,
            Optional<DurabilitySettings> effective,
            @OmittedIfEmpty boolean faultless,
            @JsonProperty(defaultValue = "{}") Map<String, ObjectNode> guarantees) {}

    /** The fields of one guarantee. Durability also has those of its {@link RecordCounts}. */
    private record Entry(
            Status status, String summary, @OmittedIfEmpty List<Gap> notChecked) {}

    /** Adds {@code headline}, {@code guarantees} and the other components of {@code Fields} to an object. */
    public static void write(Guarantees all, ObjectNode parent) {
        Map<String, ObjectNode> entries = new LinkedHashMap<>();
        for (GuaranteeResult result : all.results()) {
            ObjectNode entry = tree(new Entry(result.status(), result.summary(), List.of()));
            if (result.guarantee() == Guarantee.DURABILITY) {
                entry.setAll(tree(all.records()));
            }
            // The gaps come last.
            entries.put(
                    result.guarantee().json(),
                    entry.setAll(tree(new Entry(result.status(), result.summary(), result.gaps()))));
        }
        Optional<DurabilitySettings> effective =
                Optional.of(all.settings()).filter(settings -> !settings.equals(DurabilitySettings.NONE));
        parent.setAll(
                tree(new Fields(all.headline(), all.allowedBy(), all.waived(), effective, all.faultless(), entries)));
    }

    private static ObjectNode tree(Object value) {
        return StrictJson.MAPPER.valueToTree(value);
    }

    /**
     * Reads the fields that {@link #write} adds. A guarantee that they lack is not checked.
     *
     * @throws io.sunder.histories.history.MalformedEventException if a field is malformed
     */
    public static Guarantees read(JsonNode parent) {
        Fields fields = StrictJson.read(parent, "result", Fields.class);
        List<GuaranteeResult> results = new ArrayList<>();
        RecordCounts records = RecordCounts.NONE;
        for (Guarantee guarantee : Guarantee.values()) {
            JsonNode node = fields.guarantees.get(guarantee.json());
            if (node != null) {
                Entry entry = StrictJson.read(node, guarantee.json(), Entry.class);
                results.add(new GuaranteeResult(guarantee, entry.status, entry.summary, entry.notChecked));
                if (guarantee == Guarantee.DURABILITY) {
                    records = StrictJson.read(node, guarantee.json(), RecordCounts.class);
                }
            }
        }
        return new Guarantees(
                fields.headline,
                fields.allowedBy,
                records,
                results,
                fields.waived,
                fields.effective.orElse(DurabilitySettings.NONE),
                fields.faultless);
    }
}
