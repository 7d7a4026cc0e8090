package io.sunder.histories.explain;

import io.sunder.histories.explain.Explanation.TimelineEntry;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import io.sunder.histories.verdict.Findings.Finding;
import io.sunder.histories.verdict.Findings.RecordValue;
import io.sunder.histories.verdict.Plurals;
import io.sunder.histories.verdict.Printable;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.VerdictJson;
import io.sunder.histories.verdict.VerdictText;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The timeline and findings of one record.
 *
 * @param verdict the verdict on the whole history
 * @param partition the topic-partition
 * @param offsets the record's offsets, ascending; empty if none is known
 * @param values the values observed at these offsets, starting with the requested one
 * @param timeline the timeline, in order
 * @param findings the findings about the record
 * @param extents the extents that contain the record and their causes, as lines of text
 * @param clues what the trace and the server logs add to the cause, as lines of text
 * @param messages the messages of the protocol trace around the record or the first finding; empty if the history
 *     has no trace file
 */
public record Explanation(
        Verdict verdict,
        String partition,
        List<Long> offsets,
        List<RecordValue> values,
        List<TimelineEntry> timeline,
        List<Finding> findings,
        List<String> extents,
        List<String> clues,
        Optional<MessageList> messages) {

    public Explanation {
        offsets = List.copyOf(offsets);
        values = List.copyOf(values);
        timeline = List.copyOf(timeline);
        findings = List.copyOf(findings);
        extents = List.copyOf(extents);
        clues = List.copyOf(clues);
    }

    static Explanation withoutRecord(
            Verdict verdict, String partition, List<TimelineEntry> timeline, List<Finding> findings) {
        return new Explanation(
                verdict, partition, List.of(), List.of(), timeline, findings, List.of(), List.of(), Optional.empty());
    }

    /** Returns a copy with messages. */
    Explanation withMessages(Optional<MessageList> list) {
        return new Explanation(verdict, partition, offsets, values, timeline, findings, extents, clues, list);
    }

    Explanation withTimeline(List<TimelineEntry> entries) {
        return new Explanation(verdict, partition, offsets, values, entries, findings, extents, clues, messages);
    }

    /** Returns a copy with the clues, which need the logs of the run. */
    public Explanation withClues(List<String> lines) {
        return new Explanation(verdict, partition, offsets, values, timeline, findings, extents, lines, messages);
    }

    /** Returns the few entries that tell how the first finding came about, by time. */
    public List<TimelineEntry> story() {
        return Story.of(verdict, timeline, findings);
    }

    /**
     * Returns the verdict's first line, the story, the findings and the timeline as lines for a terminal, each
     * terminated by {@code \n}.
     *
     * @param withMessages whether to list the messages of the protocol trace
     */
    public String toText(boolean withMessages) {
        StringBuilder text = new StringBuilder();
        line(text, VerdictText.label(verdict) + "  " + verdict.guarantees().headline());
        line(text.append('\n'), headline());
        for (TimelineEntry entry : story()) {
            line(text, String.format(Locale.ROOT, "%9.3f s  %s", entry.time() / 1e9, entry.text()));
        }
        text.append(clues.isEmpty() ? "" : "\nFrom the trace and the server logs\n");
        clues.forEach(clue -> line(text, "  " + clue));
        text.append("\nFindings\n");
        if (findings.isEmpty()) {
            text.append("  no anomalies for this " + (values.isEmpty() ? "message" : "record") + "\n");
        }
        Set<String> printed = new HashSet<>();
        findings.forEach(finding -> finding(text, finding, printed));
        extents.forEach(line -> line(text, "  " + line));
        if (!timeline.isEmpty()) {
            String events = Plurals.counted(verdict.events(), "event");
            line(text.append('\n'), "Timeline (selected from the " + events + " of " + verdict.history() + ")");
            timeline(text, timeline);
        }
        messages.ifPresent(list -> text.append('\n')
                .append(withMessages ? list.toText() : "--verbose also lists the messages between the nodes.\n"));
        return text.toString();
    }

    /** Appends a table of entries. */
    static void timeline(StringBuilder text, List<TimelineEntry> entries) {
        text.append("       time     event\n");
        for (TimelineEntry entry : entries) {
            line(text, String.format(Locale.ROOT, "%9.3f s  %8d  %s", entry.time() / 1e9, entry.event(), entry.text()));
        }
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

    /** Appends a finding, and those of its circumstances that are not among the {@code printed} ones. */
    private static void finding(StringBuilder text, Finding finding, Set<String> printed) {
        AnomalyExample example = finding.example();
        String name = finding.kind().json() + " (" + finding.anomalyClass().json() + ")";
        line(text, "  " + name + ": " + example.explanation());
        example.describeClause(finding.anomalyClass())
                .filter(printed::add)
                .ifPresent(clause -> line(text, "      " + clause));
        String context = String.join("; ", example.context());
        if (!context.isEmpty() && printed.add(context)) {
            line(text, "      context: " + context);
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
     * "explanation":"..."}]}}. {@code headline} is the first line of the verdict, and {@code story} has the form of
     * {@code happened}. Times are nanoseconds since start, as in the history.
     */
    public String toJson() {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.put("format", "sunder-explain/1");
        node.put("history", verdict.history());
        node.put("events", verdict.events());
        node.put("verdict", verdict.outcome().json());
        node.put("headline", verdict.guarantees().headline());
        node.put("key", partition);
        ArrayNode where = node.putArray("offsets");
        offsets.forEach(offset -> where.add(offset.longValue()));
        ArrayNode what = node.putArray("values");
        values.forEach(value -> what.add(VerdictJson.value(value)));
        entries(node.putArray("story"), story());
        entries(node.putArray("happened"), timeline);
        ArrayNode found = node.putArray("findings");
        findings.forEach(finding -> finding(found.addObject(), finding));
        extents.forEach(line -> node.withArrayProperty("extents").add(line.strip()));
        clues.forEach(line -> node.withArrayProperty("clues").add(line));
        messages.ifPresent(list -> list.addTo(node));
        return node.toString();
    }

    static void entries(ArrayNode array, List<TimelineEntry> entries) {
        for (TimelineEntry entry : entries) {
            array.addObject()
                    .put("event", entry.event())
                    .put("time", entry.time())
                    .put("kind", entry.kind().json())
                    .put("text", entry.text());
        }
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
            WITNESS,
            HEAL,
            CLUSTER,
            REPLICA,
            OMITTED;

            /** Returns the name used in JSON. */
            public String json() {
                return name().toLowerCase(Locale.ROOT).replace('_', '-');
            }
        }
    }
}
