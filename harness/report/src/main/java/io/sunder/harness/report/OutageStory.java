package io.sunder.harness.report;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.sunder.harness.io.console.Console;
import io.sunder.harness.report.TerminalTimeline.Entry;
import io.sunder.harness.report.TerminalTimeline.Label;
import io.sunder.histories.check.index.FaultPeriods;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.verdict.Outage;
import io.sunder.histories.verdict.OutageText;
import io.sunder.histories.verdict.Plurals;
import io.sunder.histories.verdict.Printable;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.VerdictJson;
import io.sunder.histories.verdict.VerdictText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Tells how one outage came about and ended: the faults, the changes of its partition, and each of its causes. */
public final class OutageStory {

    private final Verdict verdict;
    private final Outage outage;
    private final int others;
    private final TerminalTimeline timeline;
    private final List<Entry> entries = new ArrayList<>();

    private OutageStory(HistoryIndex history, Verdict verdict, Outage outage, int others) {
        this.verdict = verdict;
        this.outage = outage;
        this.others = others;
        this.timeline = new TerminalTimeline(
                history,
                ReplicationChange.all(history).stream()
                        .filter(change -> change.partitions().contains(outage.partition()))
                        .toList());

        // The story begins with the faults that the outage is counted for.
        long fromNanos = MILLISECONDS.toNanos(outage.fromMs());
        long toNanos = MILLISECONDS.toNanos(outage.toMs());
        int period = history.faultPeriods().during(fromNanos, toNanos);
        long startNanos = period == FaultPeriods.WITHOUT_FAULTS
                ? fromNanos
                : Math.min(fromNanos, history.faultPeriods().all().get(period).fromNanos());
        List<Entry> events = timeline.complete().stream()
                .filter(entry -> entry.nanos() >= startNanos && entry.nanos() <= toNanos)
                .toList();
        long before = events.stream().filter(entry -> entry.nanos() < fromNanos).count();
        events.stream().skip(Math.max(0, before - TerminalTimeline.MAX_ENTRIES)).forEach(entries::add);

        for (Outage.Part part : outage.causes()) {
            long nanos = Math.max(timeline.outageNanos(outage.fromMs()), MILLISECONDS.toNanos(part.fromMs()));
            entries.add(new Entry(nanos, Label.OUTAGE, OutageText.describe(part, true)));
        }
        entries.add(new Entry(toNanos, Label.OUTAGE, "ends"));
        entries.sort(Comparator.comparingLong(Entry::nanos));
    }

    /**
     * Returns the story of an outage, if there are that many.
     *
     * @param rank 1 for the longest outage, 2 for the second longest, and so on
     */
    public static Optional<OutageStory> of(
            HistoryIndex history, Verdict verdict, Optional<String> partition, int rank) {
        List<Outage> candidates = verdict.outages().stream()
                .filter(outage -> partition.stream().allMatch(outage.partition()::equals))
                .sorted(Comparator.comparingLong(Outage::ms).reversed())
                .toList();
        return candidates.stream()
                .skip(rank - 1L)
                .findFirst()
                .map(outage -> new OutageStory(history, verdict, outage, candidates.size() - rank));
    }

    /** Prints the verdict's first line, and the story. */
    public void print(Console console) {
        console.result(VerdictText.label(verdict) + "  " + verdict.guarantees().headline());
        console.result("");
        console.result(Printable.line(new OutageText.Group(List.of(outage)).headline()));
        timeline.print(entries, console.width(), console::print);
        if (others > 0) {
            console.result("");
            console.result(Plurals.counted(others, "shorter outage") + "; --outage N selects the N-th longest.");
        }
    }

    /** Returns the story as one line of JSON, with the outage as in a verdict. Times in the story are nanoseconds. */
    public String toJson() {
        ObjectNode node = JsonNodeFactory.instance
                .objectNode()
                .put("format", "sunder-explain/1")
                .put("history", verdict.history())
                .put("events", verdict.events())
                .put("verdict", verdict.outcome().json())
                .put("headline", verdict.guarantees().headline())
                .put("key", outage.partition());
        node.set("outage", VerdictJson.outage(outage));
        ArrayNode story = node.putArray("story");
        entries.forEach(entry -> story.addObject()
                .put("time", entry.nanos())
                .put("kind", entry.label().name().toLowerCase(Locale.ROOT))
                .put("text", entry.text()));
        return node.toString();
    }
}
