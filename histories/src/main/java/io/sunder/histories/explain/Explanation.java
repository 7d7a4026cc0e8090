package io.sunder.histories.explain;

import io.sunder.histories.explain.Explanation.TimelineEntry;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import io.sunder.histories.verdict.Findings.Finding;
import io.sunder.histories.verdict.Findings.RecordValue;
import io.sunder.histories.verdict.Printable;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import io.sunder.histories.verdict.VerdictJson;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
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
 * @param timeline the timeline, in order
 * @param findings the findings about the record
 * @param extents the extents that contain the record and their causes, as lines of text
 * @param messages the messages of the protocol trace around the record or the first finding; empty if the history
 *     has no trace file
 */
public record Explanation(
        String history,
        long events,
        Outcome outcome,
        String partition,
        List<Long> offsets,
        List<RecordValue> values,
        List<TimelineEntry> timeline,
        List<Finding> findings,
        List<String> extents,
        Optional<MessageList> messages) {

    public Explanation {
        offsets = List.copyOf(offsets);
        values = List.copyOf(values);
        timeline = List.copyOf(timeline);
        findings = List.copyOf(findings);
        extents = List.copyOf(extents);
    }

    static Explanation withoutRecord(
            Verdict verdict, String partition, List<TimelineEntry> timeline, List<Finding> findings) {
        return new Explanation(
                verdict.history(),
                verdict.events(),
                verdict.outcome(),
                partition,
                List.of(),
                List.of(),
                timeline,
                findings,
                List.of(),
                Optional.empty());
    }

    /** Returns a copy with messages. */
    Explanation withMessages(Optional<MessageList> list) {
        return new Explanation(history, events, outcome, partition, offsets, values, timeline, findings, extents, list);
    }

    /** Returns the record, its timeline and its findings as lines for a terminal, each terminated by {@code \n}. */
    public String toText() {
        StringBuilder text = new StringBuilder();
        line(text, headline());
        text.append(String.format(Locale.ROOT, "  %s, %,d events, verdict %s%n%n", history, events, outcome.json()));
        text.append(timeline.isEmpty() ? "" : "    event        time\n");
        for (TimelineEntry entry : timeline) {
            text.append(String.format(Locale.ROOT, " %8d %9.3f s  ", entry.event(), entry.time() / 1e9));
            line(text, entry.text());
        }
        messages.ifPresent(list -> text.append(timeline.isEmpty() ? "" : "\n").append(list.toText()));
        text.append("\nFindings\n");
        if (findings.isEmpty()) {
            text.append("  no anomalies for this " + (values.isEmpty() ? "message" : "record") + "\n");
        }
        findings.forEach(finding -> finding(text, finding));
        extents.forEach(line -> line(text, "  " + line));
        return text.toString();
    }

    private String headline() {
        if (values.isEmpty() && offsets.isEmpty()) {
            return (partition.isEmpty() ? "" : partition + ": ")
                    + (findings.isEmpty() ? "messages" : findings.get(0).kind().json());
        }
        String where = offsets.isEmpty()
                ? " at an unknown offset"
                : (offsets.size() == 1 ? " offset " : " offsets ")
                        + offsets.stream().map(String::valueOf).collect(Collectors.joining(" and "));
        return partition + where + ": value "
                + values.stream().map(RecordValue::toString).collect(Collectors.joining(" and value "));
    }

    private static void finding(StringBuilder text, Finding finding) {
        AnomalyExample example = finding.example();
        String name = finding.kind().json() + " (" + finding.anomalyClass().json() + ")";
        line(text, "  " + name + ": " + example.explanation());
        example.clause().ifPresent(clause -> line(text, "      allowed: " + clause));
        if (!example.context().isEmpty()) {
            line(text, "      context: " + String.join("; ", example.context()));
        }
    }

    private static void line(StringBuilder text, String line) {
        text.append(Printable.line(line)).append('\n');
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
        values.forEach(value -> what.add(VerdictJson.value(value)));
        ArrayNode happened = node.putArray("happened");
        for (TimelineEntry entry : timeline) {
            happened.addObject()
                    .put("event", entry.event())
                    .put("time", entry.time())
                    .put("kind", entry.kind().json())
                    .put("text", entry.text());
        }
        ArrayNode found = node.putArray("findings");
        findings.forEach(finding -> finding(found.addObject(), finding));
        extents.forEach(line -> node.withArrayProperty("extents").add(line.strip()));
        messages.ifPresent(list -> list.addTo(node));
        return node.toString();
    }

    private static void finding(ObjectNode node, Finding finding) {
        node.put("kind", finding.kind().json());
        node.put("class", finding.anomalyClass().json());
        VerdictJson.example(node, finding.example());
        node.withArrayProperty("around"); // present even if it is empty, unlike in a verdict
    }

    /** One entry of a record's timeline: an event's index, its time in nanoseconds, and a one-line description. */
    public record TimelineEntry(long event, long time, Kind kind, String text) {
        /** The type of a timeline entry. */
        public enum Kind {
            INVOKED,
            COMPLETED,
            READ,
            PASSED,
            END_OFFSET,
            FINAL_READ,
            FAULT,
            CLUSTER,
            REPLICA;

            /** Returns the name used in JSON. */
            public String json() {
                return name().toLowerCase(Locale.ROOT).replace('_', '-');
            }
        }
    }
}
