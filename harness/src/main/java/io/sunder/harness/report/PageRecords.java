package io.sunder.harness.report;

import io.sunder.histories.check.AnomalyPlaces;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.check.HistoryIndex;
import io.sunder.histories.check.Records;
import io.sunder.histories.history.Event;
import io.sunder.histories.history.OpenOperation;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.verdict.Findings;
import it.unimi.dsi.fastutil.longs.Long2ObjectLinkedOpenHashMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The records whose story a page can tell: those with a finding, those that took their offsets, and an even sample of the others. */
final class PageRecords {
    private static final int MOST_SAMPLED = 40_000;

    /** With so many a page still opens. Further ones are in its counts, extents and bars, but have no story of their own. */
    private static final int MOST_WITH_FINDINGS = 200_000;

    private static final int MOST_ERROR_CHARS = 160;

    /** Who did something, and when, in nanoseconds. */
    private record Step(long process, long time, long offset) {
        List<Number> json() {
            return List.of(process, PageSeries.ms(time), offset);
        }
    }

    private static final class Life {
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
    private final List<Long2ObjectLinkedOpenHashMap<Life>> byKey = new ArrayList<>();
    private final long all;
    private final long stride;
    private long withFindings;

    PageRecords(CheckedHistory checked, List<Findings> findings) {
        index = checked.history();
        all = IntStream.range(0, index.keys())
                .mapToLong(key -> index.key(key).records().size())
                .sum();
        stride = Math.max(1, (all + MOST_SAMPLED - 1) / MOST_SAMPLED);
        IntStream.range(0, index.keyNumbers().count()).forEach(key -> byKey.add(new Long2ObjectLinkedOpenHashMap<>()));
        for (int number = 0; number < findings.size(); number++) {
            for (AnomalyPlaces places : checked.places()) {
                if (places.kind() == findings.get(number).kind()
                        && places.anomalyClass() == findings.get(number).anomalyClass()) {
                    mark(places, number);
                }
            }
        }
        IntStream.range(0, index.keys()).forEach(this::sample);
    }

    private void mark(AnomalyPlaces places, int finding) {
        int key = index.keyNumbers().id(places.key());
        places.values().forEach(value -> {
            if (withFindings++ < MOST_WITH_FINDINGS) {
                keep(key, value).findings.add(finding);
            }
        });
    }

    private void sample(int key) {
        Records records = index.key(key).records();
        for (Records.Conflict conflict : records.conflicts()) {
            long one = records.value(conflict.row());
            long other = records.value(conflict.otherRow());
            if (byKey.get(key).containsKey(one) || byKey.get(key).containsKey(other)) {
                keep(key, one);
                keep(key, other);
            }
        }
        for (long row = key % stride; row < records.size(); row += stride) {
            keep(key, records.value((int) row));
        }
    }

    private Life keep(int key, long value) {
        return byKey.get(key).computeIfAbsent(value, (long absent) -> new Life());
    }

    void invoked(Event event, OpenOperation operation) {
        for (int i = 0; i < event.sends(); i++) {
            operation.note(event.sendKey(i), i, event.sendValue(i));
            Life life = byKey.get(event.sendKey(i)).get(event.sendValue(i));
            if (life != null) {
                life.sent = new Step(event.process(), event.time(), Event.UNKNOWN_OFFSET);
            }
        }
    }

    void completed(Event event, OpenOperation operation) {
        for (int note = 0; note < operation.notes(); note++) {
            Life life = byKey.get(operation.key(note)).get(operation.mark(note));
            if (life != null) {
                life.completed = new Step(
                        event.process(), event.time(), offset(event, operation.key(note), operation.mark(note)));
                life.outcome = event.type().json() + (operation.kind() == OperationKind.TXN ? "-txn" : "");
                life.error = event.error()
                        .map(error -> error.substring(0, Math.min(MOST_ERROR_CHARS, error.length())))
                        .orElse("");
            }
        }
        for (int group = 0; group < event.groups(); group++) {
            for (int i = event.groupStart(group); i < event.groupEnd(group); i++) {
                Life life = byKey.get(event.groupKey(group)).get(event.recordValue(i));
                if (life != null) {
                    life.lastRead = new Step(event.process(), event.time(), event.recordOffset(i));
                    life.firstRead = life.reads++ == 0 ? life.lastRead : life.firstRead;
                }
            }
        }
    }

    private static long offset(Event event, int key, long value) {
        for (int i = 0; i < event.sends(); i++) {
            if (event.sendKey(i) == key && event.sendValue(i) == value) {
                return event.sendOffset(i);
            }
        }
        return Event.UNKNOWN_OFFSET;
    }

    /** A row a record: {@code [key, value, findings, outcome, error, reads, sent, completed, first read, last read]}; see run.js. */
    List<List<Object>> json() {
        List<List<Object>> rows = new ArrayList<>();
        for (int key = 0; key < byKey.size(); key++) {
            String name = index.keyNumbers().name(key);
            byKey.get(key).long2ObjectEntrySet().forEach(entry -> {
                Life life = entry.getValue();
                rows.add(List.of(
                        name,
                        index.values().text(entry.getLongKey()),
                        life.findings,
                        life.outcome,
                        life.error,
                        life.reads,
                        json(life.sent),
                        json(life.completed),
                        json(life.firstRead),
                        json(life.reads > 1 ? life.lastRead : null)));
            });
        }
        return rows;
    }

    private static List<Number> json(@Nullable Step step) {
        return step == null ? List.of() : step.json();
    }

    /** What was left out, a sentence each. */
    List<String> thinned() {
        List<String> notes = new ArrayList<>();
        if (stride > 1) {
            notes.add("Of the records without an anomaly, one in " + stride + " is shown (" + Pages.grouped(all)
                    + " records in all). Rates, lag and the slowest send count every record.");
        }
        if (withFindings > MOST_WITH_FINDINGS) {
            notes.add("All " + Pages.grouped(withFindings)
                    + " anomalies of records are counted and drawn as bars; the first "
                    + Pages.grouped(MOST_WITH_FINDINGS)
                    + " have a dot and a story here, and sunder explain tells the others.");
        }
        return notes;
    }
}
