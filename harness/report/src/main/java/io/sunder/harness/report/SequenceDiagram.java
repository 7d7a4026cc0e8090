package io.sunder.harness.report;

import static io.sunder.harness.report.PartitionLanes.ms;

import io.sunder.harness.report.MetadataDeliveries.Committed;
import io.sunder.histories.trace.AlterPartitionApi;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.MessageDelivery;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceGap;
import io.sunder.histories.trace.TraceMessage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Selects the entries of the trace that diagram.js can show. If they exceed the budget, it keeps the messages that
 * findings name, and then those nearest to the findings and the faults. Changes of leader and ISR and truncations are
 * rare and explain most, so they are kept at a much greater distance than other messages.
 */
final class SequenceDiagram {
    /** A row costs 1, and 1 more for each partition. This is about 20,000 messages, or 500 kB of the report. */
    static final int BUDGET = 40_000;

    /** A shorter delay is only noted on the message. A longer one also gets a row at the time of the delivery. */
    private static final long LONG_HOLD_NANOS = 250_000_000;

    private static final int FIRST_FINDING_WEIGHT = 10;
    private static final int FINDING_WEIGHT = 2;
    private static final int KEY_ENTRY_WEIGHT = 10_000;
    /** Converts a distance in sequence numbers from a highlighted message to a distance in time. */
    private static final long NANOS_PER_SEQUENCE = 1_000_000;

    private static final int MAX_CHANGES_PER_ARROW = 24;

    /** An entry. {@code message} is the entry itself, or the message that it delivers. */
    private record Entry(TraceEntry entry, Optional<PairedMessage> message, Optional<Committed> committed) {}

    private final List<DiagramFinding> findings;
    private final Set<String> partitions;
    private final DecodedFields fields;
    private final NavigableSet<Long> highlighted = new TreeSet<>();
    private final NavigableSet<Long> findingTimes = new TreeSet<>();
    private final NavigableSet<Long> faultTimes;
    private final NearestRows<Entry> entries;
    private final MetadataDeliveries metadata = new MetadataDeliveries();
    private final DiagramLanes lanes = new DiagramLanes();
    private final Map<String, MetadataChange> latestStates = new HashMap<>();
    /** For the sequence number of each earlier state of a partition, that of its successor. */
    private final Map<Long, Long> nextStates = new HashMap<>();
    /** The latest response with metadata, and the changes after it. Only these show whether it is a key entry. */
    private final List<Entry> waiting = new ArrayList<>();

    /**
     * Creates an empty diagram.
     *
     * @param faultNanos the times at which faults begin and end
     * @param partitions the partitions that the labels describe; others are only counted
     */
    SequenceDiagram(
            List<DiagramFinding> findings, Collection<Long> faultNanos, Collection<String> partitions, int budget) {
        this.findings = findings;
        this.faultTimes = new TreeSet<>(faultNanos.isEmpty() ? List.of(0L) : faultNanos);
        this.partitions = Set.copyOf(partitions);
        this.fields = new DecodedFields(this.partitions);
        this.entries = new NearestRows<>(budget);
        for (DiagramFinding finding : findings) {
            highlighted.addAll(finding.messages());
            findingTimes.add(finding.timeNanos());
        }
    }

    void sent(PairedMessage paired) {
        lanes.observe(paired.message());
        for (DiagramFinding finding : findings) {
            if (finding.collect(paired)) {
                highlighted.add(paired.message().sequence());
            }
        }
        add(new Entry(paired.message(), Optional.of(paired), metadata.commit(paired)));
    }

    void released(PairedMessage paired, MessageDelivery delivery) {
        Optional<Committed> committed = metadata.commit(paired);
        if (delivery.timeNanos() - paired.message().timeNanos() >= LONG_HOLD_NANOS
                || highlighted.contains(delivery.sequence())) {
            add(new Entry(delivery, Optional.of(paired), committed));
        }
    }

    void changed(MetadataChange change) {
        lanes.observe(change.state());
        if (change.state() instanceof MetadataChange.Partition state) {
            Optional<MetadataChange> previous = Optional.ofNullable(latestStates.get(state.partition()));
            // A new order of the replicas, as before each preferred election, would look like a repetition.
            boolean same = previous.map(last -> ArrowLabel.of(last.state())).equals(Optional.of(ArrowLabel.of(state)));
            if ((same || !partitions.contains(state.partition())) && !highlighted.contains(change.sequence())) {
                return;
            }
            latestStates.put(state.partition(), change);
            previous.ifPresent(last -> nextStates.put(last.sequence(), change.sequence()));
        } else if (change.initial() && !highlighted.contains(change.sequence())) {
            return;
        }
        metadata.add(change);
        waiting.add(new Entry(change, Optional.empty(), Optional.empty()));
    }

    void missed(TraceGap gap) {
        add(new Entry(gap, Optional.empty(), Optional.empty()));
    }

    private void add(Entry entry) {
        flush();
        waiting.add(entry);
    }

    private void flush() {
        for (Entry entry : waiting) {
            int parts = entry.message
                    .map(paired -> paired.message().body().partitions().size())
                    .orElse(1);
            int changes = entry.committed
                    .map(offsets -> metadata.changes(offsets).size())
                    .orElse(0);
            int cost = 1 + Math.min(parts, partitions.size() + 1) + Math.min(changes, MAX_CHANGES_PER_ARROW);
            entries.offer(entry, distance(entry.entry, changes > 0), cost);
        }
        waiting.clear();
    }

    private long distance(TraceEntry entry, boolean deliversChange) {
        if (highlighted.contains(entry.sequence())) {
            return NearestRows.ALWAYS;
        }
        long time = entry.timeNanos();
        long distance = Math.min(distance(faultTimes, time), distance(findingTimes, time) / FINDING_WEIGHT);
        long sequences = Math.min(Integer.MAX_VALUE, distance(highlighted, entry.sequence()));
        distance = Math.min(distance, sequences * NANOS_PER_SEQUENCE);
        if (!findings.isEmpty()) {
            distance = Math.min(distance, Math.abs(time - findings.get(0).timeNanos()) / FIRST_FINDING_WEIGHT);
        }
        return deliversChange || isKey(entry) ? distance / KEY_ENTRY_WEIGHT : distance;
    }

    private static long distance(NavigableSet<Long> points, long point) {
        Long below = points.floor(point);
        Long above = points.ceiling(point);
        return Math.min(below == null ? Long.MAX_VALUE : point - below, above == null ? Long.MAX_VALUE : above - point);
    }

    private static boolean isKey(TraceEntry entry) {
        if (!(entry instanceof TraceMessage message)) {
            return !(entry instanceof MessageDelivery);
        }
        MessageBody body = message.body();
        return body instanceof AlterPartitionApi.Request
                || body instanceof AlterPartitionApi.Response
                || (body instanceof FetchApi.Response response
                        && response.partitions().stream().anyMatch(result -> result.divergingEndOffset() >= 0));
    }

    /** Returns a sentence on what the diagram leaves out; empty if nothing. */
    String omission() {
        flush();
        long kept = entries.kept().size();
        return kept == entries.offered()
                ? ""
                : "To bound its size, this report contains " + HtmlTemplates.grouped(kept) + " of "
                        + HtmlTemplates.grouped(entries.offered())
                        + " entries of the trace: those that findings name, and those nearest to the findings and the"
                        + " faults. The diagram marks each omission.";
    }

    /** Returns the rows. A row of type {@code omitted} takes the place of the entries that exceed the budget. */
    List<DiagramRow> rows() {
        flush();
        List<DiagramRow> rows = new ArrayList<>();
        long position = 0;
        long timeNanos = 0;
        for (NearestRows.Kept<Entry> kept : entries.kept()) {
            if (kept.position() > position) {
                rows.add(new DiagramRow.Omitted(ms(timeNanos), kept.position() - position));
            }
            rows.add(row(kept.row()));
            position = kept.position() + 1;
            timeNanos = kept.row().entry.timeNanos();
        }
        if (position < entries.offered()) {
            rows.add(new DiagramRow.Omitted(ms(timeNanos), entries.offered() - position));
        }
        return rows;
    }

    private DiagramRow row(Entry row) {
        double at = ms(row.entry.timeNanos());
        long sequence = row.entry.sequence();
        return switch (row.entry) {
            case MetadataChange change -> {
                int leader = change.state() instanceof MetadataChange.Partition state ? state.leader() : -1;
                long until = nextStates.getOrDefault(sequence, -1L);
                yield new DiagramRow.Change(
                        at, sequence, ArrowLabel.of(change.state()), leader, until, fields.of(change.state()));
            }
            case TraceGap gap -> {
                String link = gap.from().isEmpty() ? "" : " from " + gap.from() + " to " + gap.to();
                yield new DiagramRow.Gap(
                        at, sequence, ArrowLabel.abbreviate("Traffic" + link + " is missing: " + gap.detail()));
            }
            case TraceMessage _, MessageDelivery _ -> arrow(row, at, sequence);
        };
    }

    private DiagramRow arrow(Entry row, double at, long sequence) {
        PairedMessage paired = row.message.orElseThrow();
        TraceMessage message = paired.message();
        return new DiagramRow.Arrow(
                at,
                sequence,
                row.entry instanceof MessageDelivery ? message.sequence() : -1,
                lanes.of(message.from(), message),
                lanes.of(message.to(), message),
                ArrowLabel.abbreviate(message.body().api()),
                message.body() instanceof MessageBody.ResponseBody,
                message.request(),
                message.connection(),
                message.bytes(),
                message.folded(),
                DiagramRow.Fate.of(paired),
                ms(paired.arrivalNanos() - message.timeNanos()),
                labels(paired),
                learned(row.committed),
                message.version(),
                fields.of(message.body()));
    }

    private List<ArrowLabel> labels(PairedMessage paired) {
        List<? extends MessageBody.Part> parts = paired.message().body().partitions();
        List<ArrowLabel> labels = new ArrayList<>(parts.stream()
                .filter(part -> partitions.contains(part.partition())
                        || part.partition().equals(MetadataChange.LOG))
                .limit(partitions.size() + 1L)
                .map(part -> ArrowLabel.of(part, paired))
                .toList());
        if (labels.size() < parts.size()) {
            int others = parts.size() - labels.size();
            String text = others + (others == 1 ? " partition" : " partitions") + " not in this report";
            labels.add(new ArrowLabel(DiagramRow.OTHER_PARTITIONS, text, ArrowLabel.Tone.PLAIN));
        }
        Stream.of(ArrowLabel.of(paired.message().body()))
                .filter(label -> !label.text().isEmpty())
                .forEach(labels::add);
        return labels;
    }

    /** Returns the latest states of partitions that a response commits, oldest first. */
    private List<ArrowLabel> learned(Optional<Committed> committed) {
        List<ArrowLabel> states = committed.stream()
                .flatMap(offsets -> metadata.changes(offsets).stream())
                .filter(change -> change.state() instanceof MetadataChange.Partition)
                .map(change -> ArrowLabel.of(change.state()))
                .toList();
        return states.subList(Math.max(0, states.size() - MAX_CHANGES_PER_ARROW), states.size());
    }

    /** Returns the data for diagram.js, with all times in milliseconds. */
    Map<String, Object> json() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("rows", rows().toArray(DiagramRow[]::new)); // unlike a list, an array gives Jackson the base type
        json.put("lanes", lanes.all());
        List<TraceMessage> steps = entries.kept().stream()
                .flatMap(kept -> kept.row().message.stream())
                .map(PairedMessage::message)
                .filter(message -> highlighted.contains(message.sequence()))
                .toList();
        json.put(
                "findings",
                findings.stream()
                        .map(finding -> finding.json(partitionOf(finding, steps)))
                        .toList());
        return json;
    }

    /**
     * Returns the partition of the faulty step. An application's finding names its input, but the step may write the
     * output.
     */
    private String partitionOf(DiagramFinding finding, List<TraceMessage> steps) {
        return steps.stream()
                .filter(message ->
                        message.sequence() == finding.step() && !message.body().concerns(finding.partition()))
                .flatMap(message -> message.body().partitions().stream())
                .map(MessageBody.Part::partition)
                .filter(partitions::contains)
                .findFirst()
                .orElse(finding.partition());
    }
}
