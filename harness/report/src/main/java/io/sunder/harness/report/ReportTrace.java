package io.sunder.harness.report;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.MessageDelivery;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceGap;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TraceSummary;
import io.sunder.histories.verdict.Plurals;
import io.sunder.histories.verdict.Verdict;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads the protocol trace once for the HTML report, for both the sequence diagram and the view of the followers. */
final class ReportTrace {
    /** Bounds the requests that wait for a response, and the held messages. Many of them wait forever. */
    private static final int MAX_WAITING = 20_000;

    private final SequenceDiagram diagram;
    private final FollowerFetching fetching;
    private final Map<Long, PairedMessage> unanswered = new LinkedHashMap<>();
    private final Map<Long, PairedMessage> held = new LinkedHashMap<>();
    private Supplier<TraceSummary> reading = TraceFile.none()::summary;
    private long gaps;

    /**
     * What messages.html and followers.html say about the trace.
     *
     * @param warnings why the trace is absent or incomplete
     * @param omission which messages the diagram leaves out; empty if it has all
     */
    record Notes(boolean present, String size, List<String> warnings, String omission) {}

    ReportTrace(SequenceDiagram diagram, FollowerFetching fetching) {
        this.diagram = diagram;
        this.fetching = fetching;
    }

    /** Prepares both views for some partitions of a run. */
    static ReportTrace of(Verdict verdict, List<String> partitions, HistoryIndex history) {
        List<Long> faultNanos = verdict.faults().stream()
                .flatMap(fault -> Stream.of(fault.beginNanos(), fault.endNanos().orElse(fault.beginNanos())))
                .toList();
        return new ReportTrace(
                new SequenceDiagram(DiagramFinding.all(verdict), faultNanos, partitions, SequenceDiagram.BUDGET),
                new FollowerFetching(history, partitions));
    }

    /** Returns the data for diagram.js and followers.js, after the trace was read. */
    Map<String, Object> json() {
        return Map.of("diagram", diagram.json(), "fetching", fetching.json());
    }

    /** Passes the next read of a trace to both views. */
    void follow(TraceFile trace) {
        reading = trace.readLater(this::accept);
    }

    /** Completes the read. A damaged trace is shown up to the damage. */
    Notes read() {
        TraceSummary summary;
        try {
            summary = reading.get();
        } catch (HistoryException e) {
            fetching.finish(TraceSummary.absent("it cannot be read"));
            return notes("", List.of("The protocol trace cannot be read to its end: " + e.getMessage() + "."));
        }
        fetching.finish(summary);
        if (summary.status() == TraceSummary.Status.ABSENT) {
            return new Notes(false, "", List.of("There is no protocol trace: " + summary.reason() + "."), "");
        }
        List<String> warnings = new ArrayList<>();
        if (summary.status() == TraceSummary.Status.TRUNCATED) {
            warnings.add("The protocol trace is incomplete: " + summary.describe() + ".");
        }
        if (gaps > 0) {
            warnings.add("The protocol trace has " + Plurals.counted(gaps, "gap")
                    + " where traffic could not be decoded. After a gap, the absence of a message proves nothing.");
        }
        return notes("Protocol trace: " + summary.describe() + ".", warnings);
    }

    private Notes notes(String size, List<String> warnings) {
        return new Notes(true, size, warnings, diagram.omission());
    }

    void accept(TraceEntry entry) {
        fetching.accept(entry);
        switch (entry) {
            case TraceMessage message -> {
                var paired = new PairedMessage(message, Optional.ofNullable(unanswered.remove(message.request())));
                if (message.body() instanceof MessageBody.RequestBody) {
                    remember(unanswered, paired);
                }
                if (message.handling() == TraceMessage.Handling.HELD) {
                    remember(held, paired);
                }
                diagram.sent(paired);
            }
            case MessageDelivery delivery -> {
                Optional.ofNullable(held.remove(delivery.message())).ifPresent(paired -> {
                    paired.release(delivery);
                    diagram.released(paired, delivery);
                });
            }
            case MetadataChange change -> {
                diagram.changed(change);
            }
            case TraceGap gap -> {
                gaps++;
                diagram.missed(gap);
            }
        }
    }

    private static void remember(Map<Long, PairedMessage> waiting, PairedMessage paired) {
        if (waiting.size() == MAX_WAITING) {
            waiting.remove(waiting.keySet().iterator().next());
        }
        waiting.put(paired.message().sequence(), paired);
    }
}
