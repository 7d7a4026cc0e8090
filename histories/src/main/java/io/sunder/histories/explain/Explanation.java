package io.sunder.histories.explain;

import io.sunder.histories.explain.Explanation.TimelineEntry;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import io.sunder.histories.verdict.Findings.Finding;
import io.sunder.histories.verdict.Findings.RecordValue;
import io.sunder.histories.verdict.Printable;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The timeline and findings of one record.
 *
 * @param history the name of the history file, without its directory
 * @param events the number of events in the history
 * @param outcome the outcome of the whole history
 * @param partition the topic-partition
 * @param offsets the record's offsets, ascending; empty if none is known
 * @param values the values observed at these offsets, starting with the requested one
 * @param timelineEntries the timeline, in order
 * @param findings the findings about the record
 * @param extents the extents that contain the record and their causes, as lines of text
 */
public record Explanation(
        String history,
        long events,
        Outcome outcome,
        String partition,
        List<Long> offsets,
        List<RecordValue> values,
        List<TimelineEntry> timelineEntries,
        List<Finding> findings,
        List<String> extents) {
    private static final int EVENT_WIDTH = 9;
    private static final int TIME_WIDTH = 12;

    public Explanation {
        offsets = List.copyOf(offsets);
        values = List.copyOf(values);
        timelineEntries = List.copyOf(timelineEntries);
        findings = List.copyOf(findings);
        extents = List.copyOf(extents);
    }

    /** Returns the record, its timeline and its findings as lines for a terminal, each terminated by {@code \n}. */
    public String toText() {
        StringBuilder text = new StringBuilder();
        text.append(Printable.line(headline())).append('\n');
        text.append(String.format(Locale.ROOT, "  %s, %,d events, verdict %s%n%n", history, events, outcome.json()));
        text.append(right("event", EVENT_WIDTH))
                .append(right("time", TIME_WIDTH))
                .append('\n');
        for (TimelineEntry timelineEntry : timelineEntries) {
            text.append(right(Long.toString(timelineEntry.event()), EVENT_WIDTH))
                    .append(right(String.format(Locale.ROOT, "%.3f s", timelineEntry.time() / 1e9), TIME_WIDTH))
                    .append("  ")
                    .append(Printable.line(timelineEntry.text()))
                    .append('\n');
        }
        text.append("\nFindings\n");
        if (findings.isEmpty()) {
            text.append("  no anomalies for this record\n");
        }
        findings.forEach(finding -> finding(text, finding));
        extents.forEach(line -> text.append("  ").append(Printable.line(line)).append('\n'));
        return text.toString();
    }

    private String headline() {
        String where = offsets.isEmpty()
                ? " at an unknown offset"
                : (offsets.size() == 1 ? " offset " : " offsets ")
                        + offsets.stream().map(String::valueOf).collect(Collectors.joining(" and "));
        return partition + where + ": value "
                + values.stream().map(RecordValue::toString).collect(Collectors.joining(" and value "));
    }

    private static void finding(StringBuilder text, Finding finding) {
        text.append("  ")
                .append(finding.kind().json())
                .append(" (")
                .append(finding.anomalyClass().json())
                .append("): ")
                .append(Printable.line(finding.example().explanation()))
                .append('\n');
        finding.example()
                .clause()
                .ifPresent(clause -> text.append("      allowed: ")
                        .append(Printable.line(clause))
                        .append('\n'));
        if (!finding.example().context().isEmpty()) {
            text.append("      context: ")
                    .append(Printable.line(String.join("; ", finding.example().context())))
                    .append('\n');
        }
    }

    private static String right(String word, int width) {
        return " ".repeat(Math.max(1, width - word.length())) + word;
    }

    /**
     * Returns the explanation as one line of JSON:
     * {@code {"format":"sunder-explain/1","history":"...","events":17,"verdict":"invalid","key":"orders-0",
     * "offsets":[1],"values":[317],"happened":[{"event":3,"time":3000000,"kind":"invoked","text":"..."}],
     * "findings":[{"kind":"lost-write","class":"violation","key":"orders-0","offset":1,"value":317,"events":[3,4,16],
     * "explanation":"..."}]}}. Times are nanoseconds since start, as in the history.
     */
    public String toJson() {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.put("format", "sunder-explain/1");
        node.put("history", history);
        node.put("events", events);
        node.put("verdict", outcome.json());
        node.put("key", partition);
        ArrayNode where = node.putArray("offsets");
        offsets.forEach(offset -> where.add(offset.longValue()));
        ArrayNode what = node.putArray("values");
        values.forEach(value -> what.add(json(value)));
        ArrayNode happened = node.putArray("happened");
        for (TimelineEntry timelineEntry : timelineEntries) {
            happened.addObject()
                    .put("event", timelineEntry.event())
                    .put("time", timelineEntry.time())
                    .put("kind", timelineEntry.kind().json())
                    .put("text", timelineEntry.text());
        }
        ArrayNode found = node.putArray("findings");
        findings.forEach(finding -> finding(found.addObject(), finding));
        extents.forEach(line -> node.withArrayProperty("extents").add(line.strip()));
        return node.toString();
    }

    private static JsonNode json(RecordValue value) {
        JsonNodeFactory nodes = JsonNodeFactory.instance;
        return value.integer() ? nodes.numberNode(new BigInteger(value.text())) : nodes.stringNode(value.text());
    }

    private static void finding(ObjectNode node, Finding finding) {
        AnomalyExample example = finding.example();
        node.put("kind", finding.kind().json());
        node.put("class", finding.anomalyClass().json());
        node.put("key", example.partition());
        example.offset().ifPresent(offset -> node.put("offset", offset));
        example.value().ifPresent(value -> node.set("value", json(value)));
        ArrayNode events = node.putArray("events");
        example.events().forEach(event -> events.add(event.longValue()));
        node.put("explanation", example.explanation());
        example.clause().ifPresent(clause -> node.put("clause", clause));
        ArrayNode around = node.putArray("around");
        example.context().forEach(around::add);
    }

    /**
     * One entry of a record's timeline.
     *
     * @param event index of the corresponding event
     * @param time nanoseconds since start
     * @param kind the type of the entry
     * @param text a one-line description
     */
    public record TimelineEntry(long event, long time, Kind kind, String text) {
        /** The type of a timeline entry. */
        public enum Kind {
            INVOKED("invoked"),
            COMPLETED("completed"),
            READ("read"),
            PASSED("passed"),
            END_OFFSET("end-offset"),
            FINAL_READ("final-read"),
            FAULT("fault"),
            CLUSTER("cluster"),
            REPLICA("replica");

            private final String json;

            Kind(String json) {
                this.json = json;
            }

            /** Returns the name used in JSON. */
            public String json() {
                return json;
            }
        }
    }
}
