package io.sunder.harness.report;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;

/**
 * A row of the sequence diagram. Times are in milliseconds. In JSON, a row is its type and an array of its components,
 * whose order diagram-rows.js depends on.
 */
@JsonFormat(shape = JsonFormat.Shape.ARRAY)
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, include = JsonTypeInfo.As.WRAPPER_ARRAY)
@JsonSubTypes({
    @JsonSubTypes.Type(value = DiagramRow.Arrow.class, name = "arrow"),
    @JsonSubTypes.Type(value = DiagramRow.Change.class, name = "change"),
    @JsonSubTypes.Type(value = DiagramRow.Gap.class, name = "gap"),
    @JsonSubTypes.Type(value = DiagramRow.Omitted.class, name = "omitted")
})
sealed interface DiagramRow {
    /** Takes the place of a partition in the label that counts the partitions that the report does not draw. */
    String OTHER_PARTITIONS = "*";

    /**
     * A message, or the end of the wait of a held message.
     *
     * @param releases the sequence number of the held message whose wait ends; otherwise -1
     * @param from with {@code to}, the index of a lane
     * @param learned the states of partitions that the receiver learns from this message
     * @param fields the body, from {@link DecodedFields}
     */
    record Arrow(
            double at,
            long sequence,
            long releases,
            int from,
            int to,
            String api,
            boolean response,
            long request,
            long connection,
            int bytes,
            int folded,
            Fate fate,
            double heldMs,
            List<ArrowLabel> labels,
            List<ArrowLabel> learned,
            int version,
            String fields)
            implements DiagramRow {}

    /**
     * A committed change of the metadata.
     *
     * @param leader the leader of the label's partition, or -1
     * @param until the sequence number of the partition's next change, which may be omitted; -1 if there is none
     */
    record Change(double at, long sequence, ArrowLabel label, int leader, long until, String fields)
            implements DiagramRow {}

    /** Traffic that is missing from the trace. */
    record Gap(double at, long sequence, String text) implements DiagramRow {}

    /** Entries after {@code at} that are in the trace but not in the report. */
    record Omitted(double at, long count) implements DiagramRow {}

    /** What became of a message on its link. */
    enum Fate {
        @JsonProperty("")
        FORWARDED,
        @JsonProperty("delayed")
        DELAYED,
        /** Held, and then discarded. */
        @JsonProperty("discarded")
        DISCARDED,
        /** Still held at the end of the trace. */
        @JsonProperty("held")
        HELD,
        @JsonProperty("dropped")
        DROPPED,
        @JsonProperty("intercepted")
        INTERCEPTED,
        @JsonProperty("injected")
        INJECTED;

        static Fate of(PairedMessage paired) {
            return switch (paired.message().handling()) {
                case FORWARDED -> FORWARDED;
                case HELD ->
                    paired.release()
                            .map(release -> release.delivered() ? DELAYED : DISCARDED)
                            .orElse(HELD);
                case DROPPED -> DROPPED;
                case INTERCEPTED -> INTERCEPTED;
                case INJECTED -> INJECTED;
            };
        }
    }
}
