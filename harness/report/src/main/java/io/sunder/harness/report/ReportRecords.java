package io.sunder.harness.report;

import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.check.finding.AnomalyLocations;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.OpenOperation;
import io.sunder.histories.verdict.Findings;
import it.unimi.dsi.fastutil.longs.Long2ObjectLinkedOpenHashMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The records that the HTML report can trace: those with a finding, those that share their offsets, and a uniform
 * sample of the rest.
 */
final class ReportRecords {
    private static final int MAX_SAMPLED = 40_000;

    /** Keeps the report small enough to open. Further records are counted and drawn, but cannot be traced. */
    private static final int MAX_WITH_FINDINGS = 200_000;

    private static final int MAX_ERROR_CHARS = 160;

    /** One step of a record's trace: the name of the client, the time in nanoseconds, and the offset. */
    private record Step(String client, long time, long offset) {
        List<Object> json() {
            return List.of(client, PartitionLanes.ms(time), offset);
        }
    }

    private static final class Trace {
        private final Set<Integer> findings = new TreeSet<>();
        private @Nullable Step sent;
        private @Nullable Step completed;
        private @Nullable Step firstRead;
        private @Nullable Step lastRead;
        private String outcome = "";
        private String error = "";
        private int reads;
    }

    private final HistoryIndex index;
    private final List<Long2ObjectLinkedOpenHashMap<Trace>> byPartition = new ArrayList<>();
    private final long totalRecords;
    private final long stride;
    private long withFindings;

    ReportRecords(CheckedHistory checked, List<Findings> findings) {
        index = checked.history();
        totalRecords = IntStream.range(0, index.partitionCount())
                .mapToLong(partition -> index.partition(partition).records().size())
                .sum();
        stride = Math.max(1, (totalRecords + MAX_SAMPLED - 1) / MAX_SAMPLED);
        IntStream.range(0, index.partitionIds().count())
                .forEach(partition -> byPartition.add(new Long2ObjectLinkedOpenHashMap<>()));
        for (int number = 0; number < findings.size(); number++) {
            for (AnomalyLocations places : checked.locations()) {
                if (places.kind() == findings.get(number).kind()
                        && places.anomalyClass() == findings.get(number).anomalyClass()) {
                    mark(places, number);
                }
            }
        }
        IntStream.range(0, index.partitionCount()).forEach(this::sample);
    }

    private void mark(AnomalyLocations places, int finding) {
        int partition = index.partitionIds().id(places.partition());
        places.values().forEach(value -> {
            if (withFindings++ < MAX_WITH_FINDINGS) {
                keep(partition, value).findings.add(finding);
            }
        });
    }

    private void sample(int partition) {
        Records records = index.partition(partition).records();
        for (Records.Conflict conflict : records.conflicts()) {
            long one = records.value(conflict.row());
            long other = records.value(conflict.otherRow());
            if (byPartition.get(partition).containsKey(one)
                    || byPartition.get(partition).containsKey(other)) {
                keep(partition, one);
                keep(partition, other);
            }
        }
        for (long row = partition % stride; row < records.size(); row += stride) {
            keep(partition, records.value((int) row));
        }
    }

    private Trace keep(int partition, long value) {
        return byPartition.get(partition).computeIfAbsent(value, (long absent) -> new Trace());
    }

    void invoked(Event event, OpenOperation operation) {
        for (int i = 0; i < event.sends(); i++) {
            operation.note(event.sendPartition(i), i, event.sendValue(i));
            Trace trace = byPartition.get(event.sendPartition(i)).get(event.sendValue(i));
            if (trace != null) {
                trace.sent = new Step(index.clients().producer(event.process()), event.time(), Event.UNKNOWN_OFFSET);
            }
        }
    }

    void completed(Event event, OpenOperation operation) {
        for (int note = 0; note < operation.notes(); note++) {
            Trace trace = byPartition.get(operation.partition(note)).get(operation.mark(note));
            if (trace != null) {
                trace.completed =
                        new Step("", event.time(), offset(event, operation.partition(note), operation.mark(note)));
                trace.outcome = event.type().json() + (operation.kind() == OperationKind.TXN ? "-txn" : "");
                trace.error = event.error()
                        .map(error -> error.substring(0, Math.min(MAX_ERROR_CHARS, error.length())))
                        .orElse("");
            }
        }
        for (int group = 0; group < event.groups(); group++) {
            for (int i = event.groupStart(group); i < event.groupEnd(group); i++) {
                Trace trace = byPartition.get(event.groupPartition(group)).get(event.recordValue(i));
                if (trace != null) {
                    trace.lastRead =
                            new Step(index.clients().consumer(event.process()), event.time(), event.recordOffset(i));
                    trace.firstRead = trace.reads++ == 0 ? trace.lastRead : trace.firstRead;
                }
            }
        }
    }

    private static long offset(Event event, int partition, long value) {
        for (int i = 0; i < event.sends(); i++) {
            if (event.sendPartition(i) == partition && event.sendValue(i) == value) {
                return event.sendOffset(i);
            }
        }
        return Event.UNKNOWN_OFFSET;
    }

    /**
     * Returns one array per record for run.js:
     * {@code [partition, value, findings, outcome, error, reads, sent, completed, first read, last read]}.
     */
    List<List<Object>> json() {
        List<List<Object>> rows = new ArrayList<>();
        for (int partition = 0; partition < byPartition.size(); partition++) {
            String name = index.partitionIds().name(partition);
            byPartition.get(partition).long2ObjectEntrySet().forEach(entry -> {
                Trace trace = entry.getValue();
                rows.add(List.of(
                        name,
                        index.values().text(entry.getLongKey()),
                        trace.findings,
                        trace.outcome,
                        trace.error,
                        trace.reads,
                        json(trace.sent),
                        json(trace.completed),
                        json(trace.firstRead),
                        json(trace.reads > 1 ? trace.lastRead : null)));
            });
        }
        return rows;
    }

    private static List<Object> json(@Nullable Step step) {
        return step == null ? List.of() : step.json();
    }

    /** Returns notes that describe the omitted records. */
    List<String> omissions() {
        List<String> notes = new ArrayList<>();
        if (stride > 1) {
            notes.add("Of the records without an anomaly, one in " + stride + " is shown ("
                    + HtmlTemplates.grouped(totalRecords)
                    + " records in all). Rates, lag and the slowest send count every record.");
        }
        if (withFindings > MAX_WITH_FINDINGS) {
            notes.add("All " + HtmlTemplates.grouped(withFindings)
                    + " record anomalies are counted and drawn as bars; the first "
                    + HtmlTemplates.grouped(MAX_WITH_FINDINGS)
                    + " can be traced here. Use 'sunder explain' for the others.");
        }
        return notes;
    }
}
