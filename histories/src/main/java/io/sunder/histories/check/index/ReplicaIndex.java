package io.sunder.histories.check.index;

import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.ReplicaLogs;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import it.unimi.dsi.fastutil.longs.LongList;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The direct reads of one partition's replicas, and the regressions between consecutive reads. Two overlapping reads of
 * a replica have no known order, so a read that started before the previous one completed is ignored.
 */
public final class ReplicaIndex {
    private final Map<Integer, ObservedLog> logs = new TreeMap<>();
    private final List<HighWatermarkDrop> highWatermarkDrops = new ArrayList<>();
    private final List<LostRecords> lostRecords = new ArrayList<>();
    private final List<EpochDrop> epochDrops = new ArrayList<>();
    private final Set<EpochStart> droppedAt = new HashSet<>();
    private final RisingOffsets highWatermarks = new RisingOffsets();
    private final Map<Integer, RisingOffsets> highWatermarksByReplica = new HashMap<>(0);
    private final List<HighWatermarkRead> highWatermarkReads = new ArrayList<>(0);
    private final List<LogEnd> logEnds = new ArrayList<>(0);
    private final Map<Integer, LongList> fullReadEvents = new HashMap<>(0);
    private final Map<Integer, List<ReplicaOffsets>> reads = new HashMap<>(0);

    /** A replica's log end offset at some moment between two events. */
    public record LogEnd(int replica, long endOffset, long requestEvent, long event) {}

    /** The high watermark that the read of a replica returned, and the event that completed the read. */
    private record HighWatermarkRead(int replica, long offset, long event) {}

    /** The start offset of an epoch in a replica's log. */
    private record EpochStart(int replica, long start) {}

    /** A replica reported a smaller high watermark than before. */
    public record HighWatermarkDrop(
            int replica,
            long previous,
            long previousRequestEvent,
            long previousEvent,
            long highWatermark,
            long event) {}

    /**
     * A replica no longer has records that were below its high watermark.
     *
     * @param offset the offset of the first such record
     * @param observedAt index of the read that contained that record
     * @param committed the highest high watermark that the replica had reported
     * @param event index of the read that lacks the records
     * @param firstReplaced the position of the first offset that now holds another value, or -1 if the records are only
     *     missing
     * @param offsets the offsets of all such records, ascending
     * @param values the values of all such records
     */
    public record LostRecords(
            int replica,
            long offset,
            long observedAt,
            long committed,
            long event,
            int firstReplaced,
            LongList offsets,
            LongList values) {
        /** Returns whether any of the offsets now holds another value. */
        public boolean replaced() {
            return firstReplaced >= 0;
        }

        /** Returns the number of affected records. */
        public long count() {
            return offsets.size();
        }
    }

    /** The leader epochs in a log, or their start offsets, decrease. */
    public record EpochDrop(int replica, long previousEpoch, long previousStart, long epoch, long start, long event) {}

    void read(Event event, int log, long invoked) {
        int replica = event.replicaLogs().replica();
        long highWatermark = event.replicaLogs().highWatermark(log);
        highWatermarks.addLater(highWatermark, event.index());
        highWatermarksByReplica
                .computeIfAbsent(replica, _ -> new RisingOffsets())
                .addLater(highWatermark, event.index());
        highWatermarkReads.add(new HighWatermarkRead(replica, highWatermark, event.index()));
        if (event.replicaLogs().start(log) == 0) {
            fullReadEvents.computeIfAbsent(replica, _ -> new LongArrayList()).add(event.index());
        }
        if (event.replicaLogs().hasEnd(log)) {
            logEnds.add(new LogEnd(replica, event.replicaLogs().end(log), invoked, event.index()));
        }
        ObservedLog previousLog = logs.get(replica);
        if (previousLog == null) {
            previousLog = new ObservedLog(replica);
            logs.put(replica, previousLog);
        }
        if (invoked < previousLog.event()) {
            return;
        }
        if (previousLog.event() != Records.NONE) {
            findRegressions(previousLog, event, log);
        }
        epochs(event, log);
        reads.computeIfAbsent(replica, _ -> new ArrayList<>()).add(new ReplicaOffsets(event, log, invoked));
        previousLog.replace(event, log, invoked);
    }

    private void findRegressions(ObservedLog previousLog, Event event, int log) {
        long highWatermark = event.replicaLogs().highWatermark(log);
        if (highWatermark < previousLog.highWatermark()) {
            highWatermarkDrops.add(new HighWatermarkDrop(
                    previousLog.replica(),
                    previousLog.highWatermark(),
                    previousLog.invoked(),
                    previousLog.event(),
                    highWatermark,
                    event.index()));
        }
        findLostRecords(previousLog, event, log);
    }

    /** Finds the records of the previous read that the new read lacks, in one merge pass over both. */
    private void findLostRecords(ObservedLog previousLog, Event event, int log) {
        ReplicaLogs read = event.replicaLogs();
        long limit = Math.min(previousLog.committed(), read.end(log));
        int next = read.recordStart(log);
        int first = Records.NONE;
        LongArrayList offsets = new LongArrayList(0);
        LongArrayList values = new LongArrayList(0);
        int firstReplaced = -1;
        for (int i = previousLog.atOrBeyond(read.start(log));
                i < previousLog.size() && previousLog.offset(i) < limit;
                i++) {
            while (next < read.recordEnd(log) && event.recordOffset(next) < previousLog.offset(i)) {
                next++;
            }
            boolean present = next < read.recordEnd(log) && event.recordOffset(next) == previousLog.offset(i);
            if (!present || event.recordValue(next) != previousLog.value(i)) {
                first = first == Records.NONE ? i : first;
                offsets.add(previousLog.offset(i));
                values.add(previousLog.value(i));
                firstReplaced = present && firstReplaced < 0 ? offsets.size() - 1 : firstReplaced;
            }
        }
        if (first != Records.NONE) {
            lostRecords.add(new LostRecords(
                    previousLog.replica(),
                    previousLog.offset(first),
                    previousLog.observedAt(first),
                    previousLog.committed(),
                    event.index(),
                    firstReplaced,
                    offsets,
                    values));
        }
    }

    /** Finds epoch regressions. Each is counted once, although repeated reads report it again. */
    private void epochs(Event event, int log) {
        ReplicaLogs read = event.replicaLogs();
        for (int i = read.epochFirst(log) + 1; i < read.epochEnd(log); i++) {
            boolean back = read.epoch(i) < read.epoch(i - 1) || read.epochStart(i) < read.epochStart(i - 1);
            if (back && droppedAt.add(new EpochStart(read.replica(), read.epochStart(i)))) {
                epochDrops.add(new EpochDrop(
                        read.replica(),
                        read.epoch(i - 1),
                        read.epochStart(i - 1),
                        read.epoch(i),
                        read.epochStart(i),
                        event.index()));
            }
        }
    }

    /** Returns the replicas' logs, ordered by node id. */
    public List<ObservedLog> logs() {
        return List.copyOf(logs.values());
    }

    /** Returns the reads of a replica that were requested after an event, in order. */
    public List<ReplicaOffsets> readsAfter(int replica, long event) {
        List<ReplicaOffsets> all = reads.getOrDefault(replica, List.of());
        int first = all.size();
        while (first > 0 && all.get(first - 1).requestEvent() > event) {
            first--;
        }
        return all.subList(first, all.size());
    }

    /** Returns the replicas' logs if they are dumps, which list their batches, and otherwise none. */
    public List<ObservedLog> dumpedLogs() {
        return logs.values().stream().allMatch(log -> log.batches().isEmpty()) ? List.of() : logs();
    }

    /** Returns the rising high watermarks of all replicas. */
    public RisingOffsets highWatermarks() {
        return highWatermarks;
    }

    /** Returns the highest high watermark that reads of one replica returned before an event, or 0. */
    public long highWatermarkBefore(int replica, long event) {
        return highWatermarksByReplica
                .getOrDefault(replica, new RisingOffsets())
                .highestBefore(event);
    }

    /** Returns the highest high watermark that reads of one replica returned from one event until another, or 0. */
    public long highWatermarkBetween(int replica, long fromEvent, long toEvent) {
        return highWatermarkReads.stream()
                .filter(read -> read.replica == replica && fromEvent <= read.event && read.event < toEvent)
                .mapToLong(HighWatermarkRead::offset)
                .max()
                .orElse(0);
    }

    /** Returns whether a replica's log was read from offset 0 between two events. */
    boolean wasReadFully(int replica, long fromEvent, long toEvent) {
        return fullReadEvents
                .getOrDefault(replica, LongList.of())
                .longStream()
                .anyMatch(event -> fromEvent < event && event < toEvent);
    }

    /** Returns the log end offsets of the reads that have one, in event order. */
    public List<LogEnd> logEnds() {
        return logEnds;
    }

    public List<HighWatermarkDrop> highWatermarkDrops() {
        return highWatermarkDrops;
    }

    public List<LostRecords> lostRecords() {
        return lostRecords;
    }

    public List<EpochDrop> epochDrops() {
        return epochDrops;
    }
}
