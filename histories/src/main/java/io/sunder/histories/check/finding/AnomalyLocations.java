package io.sunder.histories.check.finding;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.rule.Excuse.Permission;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.check.timeline.EventTimes;
import io.sunder.histories.check.timeline.LogLineage.Sighting;
import io.sunder.histories.check.timeline.ReplicaTimeline;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.Extent.Cause;
import io.sunder.histories.verdict.Extent.OffsetRange;
import io.sunder.histories.verdict.Extent.ReplacedLeader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The offsets and events of all findings of one kind and class in one partition, including those that are not kept as
 * examples. Groups the findings into extents by the election or truncation that made them final.
 */
public final class AnomalyLocations {

    private final AnomalyKind kind;
    private final AnomalyClass anomalyClass;
    private final boolean onlyRequired;
    private final String partition;
    private final List<FindingPlace> places = new ArrayList<>();

    AnomalyLocations(AnomalyKind kind, AnomalyClass anomalyClass, boolean onlyRequired, String partition) {
        this.kind = kind;
        this.anomalyClass = anomalyClass;
        this.onlyRequired = onlyRequired;
        this.partition = partition;
    }

    void add(Anomaly anomaly) {
        List<Long> events = anomaly.events();
        places.add(new FindingPlace(
                anomaly.offsets().map(OffsetRange::first).orElse(Event.UNKNOWN_OFFSET),
                anomaly.offsets().map(OffsetRange::last).orElse(Event.UNKNOWN_OFFSET),
                anomaly.value().map(Anomaly.Value::id).orElse(OptionalLong.empty()),
                events.isEmpty() ? 0 : events.get(0),
                events.isEmpty() ? 0 : events.get(events.size() - 1),
                anomaly.ruling().permission(),
                anomaly.client()));
    }

    public AnomalyKind kind() {
        return kind;
    }

    public AnomalyClass anomalyClass() {
        return anomalyClass;
    }

    /** Returns whether the contract allows these findings, and only the requirements make them violations. */
    public boolean onlyRequired() {
        return onlyRequired;
    }

    public String partition() {
        return partition;
    }

    /** Returns the ids of the affected values, as assigned by the history's index. */
    public LongStream values() {
        return places().flatMapToLong(place -> place.value.stream());
    }

    /**
     * The place of one finding.
     *
     * @param offset the first affected offset; negative if it is unknown
     * @param lastOffset the last one
     * @param value the id of the affected value, if any
     * @param firstEvent index of the first event that proves the finding
     * @param lastEvent index of the last one
     * @param permission what permits the finding, if anything does
     * @param client the name of the reader that went back, if one did
     */
    public record FindingPlace(
            long offset,
            long lastOffset,
            OptionalLong value,
            long firstEvent,
            long lastEvent,
            Optional<Permission> permission,
            Optional<String> client) {}

    /** Returns the place of each finding. */
    public Stream<FindingPlace> places() {
        return places.stream();
    }

    /** Returns the fewest ranges that have the same offsets, in ascending order. */
    public static List<OffsetRange> union(Stream<OffsetRange> ranges) {
        List<OffsetRange> union = new ArrayList<>();
        ranges.sorted(Comparator.comparingLong(OffsetRange::first)).forEachOrdered(range -> {
            int last = union.size() - 1;
            if (last >= 0 && range.first() - union.get(last).last() <= 1) {
                union.set(last, union.get(last).span(range));
            } else {
                union.add(range);
            }
        });
        return union;
    }

    /**
     * Returns the election and the truncations that removed a range of offsets, by time; empty if the history records
     * none.
     */
    public static List<Cause> causesOfLoss(
            HistoryIndex history,
            String partition,
            OffsetRange offsets,
            Ruling ruling,
            int broker,
            long writtenNanos,
            long detectedEvent) {
        RemovalCauses causes = new RemovalCauses(
                history.cluster().partition(partition), history.cluster().replicas());
        Sighting first = new Sighting(offsets.first(), writtenNanos, writtenNanos, false, () -> Optional.of(broker));
        return causes.decisive(ruling.permission(), first, history.times().time(detectedEvent))
                .map(cause -> causes.causesOf(cause, offsets.first(), offsets.last(), writtenNanos))
                .orElse(List.of());
    }

    /** Returns one extent for each cause, by time. */
    List<Extent> extents(HistoryIndex history, ServingBrokers brokers) {
        EventTimes times = history.times();
        Records records =
                history.partition(history.partitionIds().id(partition)).records();
        RemovalCauses causes = new RemovalCauses(
                history.cluster().partition(partition),
                kind.canResultFromTruncation() || kind == AnomalyKind.NONMONOTONIC_POLL
                        ? history.cluster().replicas()
                        : new ReplicaTimeline());
        Map<Optional<Cause>, List<FindingPlace>> byCause = new LinkedHashMap<>();
        for (FindingPlace place : places) {
            Optional<Cause> decisive = causes.decisive(
                    place.permission, sighting(place, history, records, brokers), times.time(place.lastEvent));
            byCause.computeIfAbsent(decisive, cause -> new ArrayList<>()).add(place);
        }
        List<Extent> extents = new ArrayList<>();
        byCause.forEach((decisive, same) -> {
            LongSummaryStatistics written = same.stream()
                    .mapToLong(place -> times.time(writtenEvent(place, records)))
                    .summaryStatistics();
            long detectedNanos = same.stream()
                    .mapToLong(place -> times.time(place.lastEvent))
                    .min()
                    .orElseThrow();
            List<OffsetRange> ranges = union(same.stream()
                    .filter(place -> place.offset >= 0)
                    .map(place -> new OffsetRange(place.offset, place.lastOffset)));
            List<Cause> all = decisive.stream()
                    .flatMap(cause -> causes
                            .causesOf(
                                    cause,
                                    ranges.get(0).first(),
                                    ranges.get(ranges.size() - 1).last(),
                                    written.getMin())
                            .stream())
                    .filter(cause -> mayHaveLaterCause() || cause.timeNanos() <= detectedNanos)
                    .toList();
            List<String> clients = same.stream()
                    .flatMap(place -> place.client.stream())
                    .distinct()
                    .sorted()
                    .toList();
            Optional<ReplacedLeader> replaced = decisive.filter(cause -> kind.isLoss())
                    .flatMap(cause -> causes.replacedLeader(
                            cause, same.stream().flatMapToLong(place -> place.value.stream()), records, times));
            Acks usual = history.contracts(partition).weakest().acks();
            boolean onlySent = kind.isAcknowledgedLoss()
                    && same.stream()
                            .mapToInt(place ->
                                    place.value.isPresent() ? records.rowOf(place.value.getAsLong()) : Records.NONE)
                            .allMatch(row -> row != Records.NONE
                                    && !records.inTransaction(row)
                                    && records.acks(row, usual) == Acks.NONE);
            extents.add(new Extent(
                    partition,
                    same.size(),
                    ranges,
                    written.getMin(),
                    written.getMax(),
                    detectedNanos,
                    all,
                    clients,
                    replaced,
                    onlySent));
        });
        extents.sort(Comparator.comparingLong(Extent::fromNanos));
        return extents;
    }

    /** Identifies the record of a finding by its send, or else by the first event that shows it. */
    private Sighting sighting(FindingPlace place, HistoryIndex history, Records records, ServingBrokers brokers) {
        EventTimes times = history.times();
        // A consumer that went back has lost the last record that it had read.
        long offset = kind == AnomalyKind.NONMONOTONIC_POLL ? place.lastOffset : place.offset;
        int row = kind == AnomalyKind.NONMONOTONIC_POLL ? readRow(offset, place, records) : lostRow(place, records);
        if (row != Records.NONE && records.sent(row) && records.firstSeen(row) != Records.NONE) {
            String producer = history.clients().producer(records.process(row));
            // With acks=0, a send can complete before its record is written.
            long seen = records.wasRead(row) && !records.ackedWithOffset(row)
                    ? records.firstRead(row)
                    : records.firstSeen(row);
            return new Sighting(
                    offset,
                    times.time(records.invoked(row)),
                    times.time(seen),
                    true,
                    () -> brokers.acknowledged(producer, partition, offset, records.completed(row))
                            .filter(_ -> records.isAcknowledgedOccurrence(row)));
        }
        long nanos = times.time(writtenEvent(place, records));
        return new Sighting(
                offset,
                nanos,
                nanos,
                false,
                () -> place.client.flatMap(consumer -> brokers.served(consumer, partition, offset, place.firstEvent)));
    }

    /** A retry may have written the value again, at another offset. */
    private int lostRow(FindingPlace place, Records records) {
        int first = (kind.isLoss() && place.value.isPresent()) ? records.rowOf(place.value.getAsLong()) : Records.NONE;
        return first == Records.NONE
                ? first
                : records.occurrences(first)
                        .intStream()
                        .filter(copy -> records.offset(copy) == place.offset)
                        .findFirst()
                        .orElse(first);
    }

    /** Returns the record that the first event of a finding has read at an offset, if only one is possible. */
    private static int readRow(long offset, FindingPlace place, Records records) {
        int[] rows = records.readAt(offset)
                .filter(row -> records.firstRead(row) <= place.firstEvent && place.firstEvent <= records.lastRead(row))
                .toArray();
        return rows.length == 1 ? rows[0] : Records.NONE;
    }

    /** The last copy of a lost record may be truncated after the loss is detected. A regression has no later cause. */
    private boolean mayHaveLaterCause() {
        return kind != AnomalyKind.HIGH_WATERMARK_REGRESSION && kind.guarantee() != Guarantee.MONOTONIC_READS;
    }

    /**
     * Returns the first event at which the record was certainly at its offset. A truncation during its send removed
     * another record.
     */
    private long writtenEvent(FindingPlace place, Records records) {
        int row = place.value.isPresent() ? records.rowOf(place.value.getAsLong()) : Records.NONE;
        boolean fromItsSend = row != Records.NONE
                && records.acked(row)
                && (kind.isAcknowledgedLoss() || records.invoked(row) == place.firstEvent);
        return fromItsSend ? records.completed(row) : place.firstEvent;
    }
}
