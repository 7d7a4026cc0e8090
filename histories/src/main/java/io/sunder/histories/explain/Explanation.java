package io.sunder.histories.explain;

import io.sunder.histories.explain.Explanation.Happening;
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
 * The story of one record.
 *
 * @param history the file's name, without its folder
 * @param events number of events in it
 * @param outcome the verdict on the whole history
 * @param key the topic-partition
 * @param offsets the offsets that it is about, ascending; none if no offset is known
 * @param values the values that were seen there, the one asked about first
 * @param happenings what happened, in order
 * @param findings what the checkers found of it
 * @param extents how far those findings reach, each with its causes, a sentence a line
 */
public record Explanation(
        String history,
        long events,
        Outcome outcome,
        String key,
        List<Long> offsets,
        List<RecordValue> values,
        List<Happening> happenings,
        List<Finding> findings,
        List<String> extents) {
    private static final int EVENT_WIDTH = 9;
    private static final int TIME_WIDTH = 12;

    public Explanation {
        offsets = List.copyOf(offsets);
        values = List.copyOf(values);
        happenings = List.copyOf(happenings);
        findings = List.copyOf(findings);
        extents = List.copyOf(extents);
    }

    /**
     * As lines of text for a terminal, each ended by {@code \n}: what the record is, what happened in order, and what the
     * checkers say.
     */
    public String toText() {
        StringBuilder text = new StringBuilder();
        text.append(Printable.line(headline())).append('\n');
        text.append(String.format(Locale.ROOT, "  %s, %,d events, verdict %s%n%n", history, events, outcome.json()));
        text.append(right("event", EVENT_WIDTH))
                .append(right("time", TIME_WIDTH))
                .append('\n');
        for (Happening happening : happenings) {
            text.append(right(Long.toString(happening.event()), EVENT_WIDTH))
                    .append(right(String.format(Locale.ROOT, "%.3f s", happening.time() / 1e9), TIME_WIDTH))
                    .append("  ")
                    .append(Printable.line(happening.text()))
                    .append('\n');
        }
        text.append("\nWhat the checkers say\n");
        if (findings.isEmpty()) {
            text.append("  nothing is wrong with it\n");
        }
        findings.forEach(finding -> finding(text, finding));
        extents.forEach(line -> text.append("  ").append(Printable.line(line)).append('\n'));
        return text.toString();
    }

    private String headline() {
        String where = offsets.isEmpty()
                ? " at no known offset"
                : (offsets.size() == 1 ? " offset " : " offsets ")
                        + offsets.stream().map(String::valueOf).collect(Collectors.joining(" and "));
        return key + where + ": value "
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
                .ifPresent(clause -> text.append("      allowed by ")
                        .append(Printable.line(clause))
                        .append('\n'));
        if (!finding.example().around().isEmpty()) {
            text.append("      around it: ")
                    .append(Printable.line(String.join("; ", finding.example().around())))
                    .append('\n');
        }
    }

    private static String right(String word, int width) {
        return " ".repeat(Math.max(1, width - word.length())) + word;
    }

    /**
     * As one line of JSON: {@code {"format":"sunder-explain/1","history":"...","events":17,"verdict":"invalid","key":"orders-0",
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
        node.put("key", key);
        ArrayNode where = node.putArray("offsets");
        offsets.forEach(offset -> where.add(offset.longValue()));
        ArrayNode what = node.putArray("values");
        values.forEach(value -> what.add(json(value)));
        ArrayNode happened = node.putArray("happened");
        for (Happening happening : happenings) {
            happened.addObject()
                    .put("event", happening.event())
                    .put("time", happening.time())
                    .put("kind", happening.kind().json())
                    .put("text", happening.text());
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
        node.put("key", example.key());
        example.offset().ifPresent(offset -> node.put("offset", offset));
        example.value().ifPresent(value -> node.set("value", json(value)));
        ArrayNode events = node.putArray("events");
        example.events().forEach(event -> events.add(event.longValue()));
        node.put("explanation", example.explanation());
        example.clause().ifPresent(clause -> node.put("clause", clause));
        ArrayNode around = node.putArray("around");
        example.around().forEach(around::add);
    }

    /**
     * Something that happened to a record, or around it.
     *
     * @param event index of the event that shows it
     * @param time nanoseconds since start
     * @param kind what sort of thing
     * @param text one phrase
     */
    public record Happening(long event, long time, Kind kind, String text) {
        /** Sorts of things that happen. */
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

            /** The word used in JSON. */
            public String json() {
                return json;
            }
        }
    }
}
