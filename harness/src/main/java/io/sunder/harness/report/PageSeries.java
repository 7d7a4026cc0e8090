package io.sunder.harness.report;

import io.sunder.histories.check.FinalReads.KeyFinalRead;
import io.sunder.histories.check.HistoryIndex;
import io.sunder.histories.check.ReplicaTimeline.ReplicaReport;
import io.sunder.histories.history.Event;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.HistoryReader.HistoryVisitor;
import io.sunder.histories.history.OpenOperation;
import io.sunder.histories.history.OperationKind;
import it.unimi.dsi.fastutil.longs.Long2LongOpenHashMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** What a page draws over time, from one pass over a history, in memory that does not depend on its length. */
final class PageSeries implements HistoryVisitor {
    private static final int MOST_BUCKETS = 1_500;
    private static final long SHORTEST_BUCKET_NANOS = 250_000_000;

    /**
     * A partition's state from a time on, in nanoseconds.
     *
     * @param leader -1 if there is none
     */
    record Term(long time, int leader, int epoch, List<Integer> isr) {}

    private final class PartitionSeries {
        private final List<Term> terms = new ArrayList<>();
        /** By process, the offset that it reads next. */
        private final Long2LongOpenHashMap positions = new Long2LongOpenHashMap();

        private final long[] lag = new long[buckets];
        private long end;
        private long slowest = Long.MAX_VALUE;
    }

    private final HistoryIndex index;
    private final PageRecords records;
    private final long from;
    private final long to;
    private final long step;
    private final int buckets;
    private final Map<String, long[]> counts = new LinkedHashMap<>();
    private final long[] slowest;
    private final Map<String, PartitionSeries> partitions = new LinkedHashMap<>();
    private final List<Optional<KeyFinalRead>> finalReads;
    private int bucket;

    /** @param keys the partitions that are drawn one by one */
    PageSeries(HistoryIndex index, List<String> keys, PageRecords records) {
        this.index = index;
        this.records = records;
        finalReads = IntStream.range(0, index.keys()).mapToObj(index::finalRead).toList();
        long first = index.times().time(0);
        to = Math.max(index.times().lastTime(), first + 1_000_000);
        from = first < to / 2 ? 0 : first;
        step = Math.max((to - from) / MOST_BUCKETS + 1, Math.min(SHORTEST_BUCKET_NANOS, (to - from) / 20));
        buckets = (int) ((to - from) / step) + 1;
        slowest = new long[buckets];
        List.of("ok", "fail", "info", "read").forEach(name -> counts.put(name, new long[buckets]));
        keys.forEach(key -> partitions.put(key, new PartitionSeries()));
    }

    /** Nanoseconds as the page has them: milliseconds with one decimal. */
    static double ms(long nanos) {
        return Math.round(nanos / 1e5) / 10.0;
    }

    /** Ends the buckets before a time. The lag of each is that of the slowest consumer behind the newest acknowledged record. */
    private void advance(long time) {
        for (; bucket < Math.min(buckets - 1, (time - from) / step); bucket++) {
            for (PartitionSeries partition : partitions.values()) {
                // While nobody reads, the lag grows from where the last one stood.
                partition.slowest =
                        partition.positions.values().longStream().min().orElse(partition.slowest);
                partition.lag[bucket] = Math.max(0, partition.end - partition.slowest);
            }
        }
    }

    @Override
    public void invoked(Event event, OpenOperation operation) {
        records.invoked(event, operation);
    }

    @Override
    public void completed(Event event, OpenOperation operation) {
        advance(event.time());
        records.completed(event, operation);
        count(event.type().json(), operation.notes());
        if (operation.notes() > 0) {
            slowest[bucket] = Math.max(slowest[bucket], event.time() - operation.invokeTime());
        }
        for (int i = 0; i < event.sends() && event.type() == EventType.OK; i++) {
            PartitionSeries partition = partition(event.sendKey(i));
            if (partition != null) {
                partition.end = Math.max(partition.end, event.sendOffset(i) + 1);
            }
        }
        for (int group = 0; group < event.groups(); group++) {
            polled(event, group);
        }
        if (event.type() == EventType.INFO
                || event.kind() == OperationKind.ASSIGN
                || event.kind() == OperationKind.SUBSCRIBE) {
            crashed(event);
        }
    }

    private void polled(Event event, int group) {
        // The final read takes everything at once, and would dwarf all else.
        if (finalReads
                .get(event.groupKey(group))
                .filter(read -> read.process() == event.process() && read.askedAt() < event.index())
                .isPresent()) {
            return;
        }
        count("read", event.groupEnd(group) - event.groupStart(group));
        PartitionSeries partition = partition(event.groupKey(group));
        long last = event.recordOffset(event.groupEnd(group) - 1);
        if (partition != null && last >= 0) {
            partition.positions.put(event.process(), last + 1);
        }
    }

    private void count(String what, int more) {
        Objects.requireNonNull(counts.get(what))[bucket] += more;
    }

    private @Nullable PartitionSeries partition(int key) {
        return partitions.get(index.keyNumbers().name(key));
    }

    @Override
    public void crashed(Event event) {
        partitions.values().forEach(partition -> partition.positions.remove(event.process()));
    }

    @Override
    public void rebalanced(Event event) {
        crashed(event);
    }

    @Override
    public void observed(Event event) {
        partitions.forEach((key, partition) -> {
            JsonNode row = event.partitions().path(key);
            if (row.has("leader")) {
                Term now = new Term(
                        event.time(),
                        row.path("leader").canConvertToInt()
                                ? row.path("leader").asInt()
                                : -1,
                        row.path("epoch").asInt(-1),
                        row.path("isr").valueStream().map(id -> id.asInt(-1)).toList());
                Term before = partition.terms.isEmpty() ? null : partition.terms.get(partition.terms.size() - 1);
                // An older epoch is told by a broker that is behind.
                if (before == null
                        || (now.epoch >= before.epoch
                                && !now.equals(new Term(now.time, before.leader, before.epoch, before.isr)))) {
                    partition.terms.add(now);
                }
            }
        });
    }

    /** As the observer saw them; none of a partition that is not drawn. */
    List<Term> terms(String key) {
        PartitionSeries partition = partitions.get(key);
        return partition == null ? List.of() : partition.terms;
    }

    /** All times in milliseconds; see run.js. */
    Map<String, Object> json() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("from", ms(from));
        json.put("to", ms(to));
        json.put("step", step / 1e6);
        json.put("counts", counts);
        json.put("slowest", Arrays.stream(slowest).mapToDouble(PageSeries::ms).toArray());
        json.put(
                "partitions",
                partitions.entrySet().stream()
                        .map(each -> Map.of(
                                "key",
                                each.getKey(),
                                "lag",
                                each.getValue().lag,
                                "terms",
                                each.getValue().terms.stream()
                                        .map(term -> List.of(ms(term.time), term.leader, term.epoch, term.isr))
                                        .toList(),
                                "offsets",
                                offsets(each.getKey()),
                                "cuts",
                                index.replicas().cuts(each.getKey()).stream()
                                        .map(cut -> List.of(
                                                ms(cut.cause().time()),
                                                cut.from(),
                                                cut.to(),
                                                cut.cause().text()))
                                        .toList()))
                        .toList());
        return json;
    }

    /** {@code [time, broker, log end, high watermark]}: each election, truncation and silence, and a row a bucket of the others. */
    private List<List<Number>> offsets(String key) {
        List<List<Number>> rows = new ArrayList<>();
        Map<Integer, Long> due = new HashMap<>();
        for (ReplicaReport report : index.replicas().of(key)) {
            boolean cut = report.truncatedTo() >= 0;
            boolean decisive = cut || report.logEnd() < 0 || !report.role().isEmpty();
            if (decisive || report.time() >= due.getOrDefault(report.broker(), Long.MIN_VALUE)) {
                due.put(report.broker(), report.time() + (decisive ? 0 : step));
                rows.add(List.of(
                        ms(report.time()),
                        report.broker(),
                        cut ? report.truncatedTo() : report.logEnd(),
                        report.highWatermark()));
            }
        }
        return rows;
    }
}
