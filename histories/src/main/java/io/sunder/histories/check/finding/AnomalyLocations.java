package io.sunder.histories.check.finding;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.rule.Excuse;
import io.sunder.histories.check.rule.Excuse.Permission;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.check.timeline.Election;
import io.sunder.histories.check.timeline.EventTimes;
import io.sunder.histories.check.timeline.OffsetLineage;
import io.sunder.histories.check.timeline.PartitionTimeline;
import io.sunder.histories.check.timeline.ReplicaTimeline;
import io.sunder.histories.check.timeline.ReplicaTimeline.LogTruncation;
import io.sunder.histories.check.timeline.ReplicaTimeline.ReplicaReport;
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
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The offsets and events of all findings of one kind and class in one partition, including those that are not kept as
 * examples. Groups the findings into extents by the election or truncation that made them final.
 *
 * <p>The cause of an excused finding is the election that its excuse holds. That of any other is searched among the
 * same elections: a loss becomes final with the first leader whose log ends at or before the offset, because all other
 * replicas then truncate to that log (KIP-101). An {@link OffsetLineage} corrects a cause that has only removed
 * another record at the same offset.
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
            long writtenEvent,
            long writtenNanos,
            long detectedEvent) {
        Causes causes = new Causes(
                history.cluster().partition(partition), history.cluster().replicas());
        return causes.decisive(
                        ruling.permission(),
                        offsets.first(),
                        writtenEvent,
                        writtenNanos,
                        history.times().time(detectedEvent))
                .map(cause -> causes.causesOf(cause, offsets.first(), offsets.last(), writtenNanos))
                .orElse(List.of());
    }

    /** Returns one extent for each cause, by time. */
    List<Extent> extents(HistoryIndex history) {
        EventTimes times = history.times();
        Records records =
                history.partition(history.partitionIds().id(partition)).records();
        Causes causes = new Causes(
                history.cluster().partition(partition),
                kind.canResultFromTruncation() || kind == AnomalyKind.NONMONOTONIC_POLL
                        ? history.cluster().replicas()
                        : new ReplicaTimeline());
        Map<Optional<Cause>, List<FindingPlace>> byCause = new LinkedHashMap<>();
        for (FindingPlace place : places) {
            long writtenEvent = writtenEvent(place, records);
            Optional<Cause> decisive = causes.decisive(
                    place.permission,
                    place.offset,
                    writtenEvent,
                    times.time(writtenEvent),
                    times.time(place.lastEvent));
            if (kind.isLoss() || kind == AnomalyKind.NONMONOTONIC_POLL) {
                decisive = decisive.map(cause -> corrected(cause, causes, place, records, times));
            }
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
                    .flatMap(cause -> causes.replacedLeader(cause, same, records, times));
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

    /** Returns the election that lost a finding's record, if a cause has only removed another one at its offset. */
    private Cause corrected(Cause cause, Causes causes, FindingPlace place, Records records, EventTimes times) {
        int row = kind.isLoss() && place.value.isPresent() ? records.rowOf(place.value.getAsLong()) : Records.NONE;
        boolean sent = row != Records.NONE && records.sent(row);
        return new OffsetLineage(place.lastOffset, causes.reports, causes.cuts)
                .insteadOf(
                        cause,
                        times.time(sent ? records.invoked(row) : place.firstEvent),
                        times.time(sent ? records.firstSeen(row) : place.firstEvent),
                        sent,
                        times.time(place.lastEvent))
                .map(causes.elections::get)
                .orElse(cause);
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

    /** Finds the elections and truncations of one partition that caused a finding. */
    private static final class Causes {
        private final List<ReplicaReport> reports;
        private final List<ReplicaReport> roles;
        private final List<LogTruncation> cuts;
        private final PartitionTimeline leaders;

        private final Map<ReplicaReport, Cause> elections = new LinkedHashMap<>();

        Causes(PartitionTimeline leaders, ReplicaTimeline timeline) {
            String partition = leaders.name();
            this.reports = timeline.of(partition);
            this.roles = timeline.roles(partition);
            this.cuts = timeline.truncations(partition);

            this.leaders = leaders;
            timeline.elections(partition)
                    .forEach(start ->
                            elections.put(start, ReplicaTimeline.election(partition, leaders.leaderChanges(), start)));
        }

        /** Returns the logged election or truncation that made a finding final. */
        Optional<Cause> decisive(
                Optional<Permission> permission,
                long offset,
                long writtenEvent,
                long writtenNanos,
                long detectedNanos) {
            Optional<Election> excusing = permission.flatMap(Permission::decidedBy);
            boolean elsewhere = permission.orElse(null) instanceof Excuse.Truncated truncated
                    && !truncated.partition().equals(leaders.name());
            if (offset < 0 || elsewhere || (permission.isPresent() && excusing.isEmpty())) {
                return Optional.empty();
            }

            List<Cause> truncations = cuts.stream()
                    .filter(cut -> cut.cause().timeNanos() >= writtenNanos && cut.removes(offset, offset))
                    .map(LogTruncation::cause)
                    .toList();
            Stream<ReplicaReport> starts = excusing.isPresent()
                    ? startOf(excusing.get(), offset).stream()
                    : elections.keySet().stream()
                            .filter(start -> start.logEnd() <= offset && start.time() <= detectedNanos)
                            .filter(start -> start.time() >= writtenNanos
                                    || (!truncations.isEmpty() && wasUnknownAt(start, writtenEvent)))
                            .filter(start -> !wasUndone(start, offset, truncations, detectedNanos));
            return starts.findFirst()
                    .map(elections::get)
                    .or(() -> truncations.stream()
                            .filter(cut -> cut.timeNanos() <= detectedNanos)
                            .findFirst());
        }

        /**
         * Returns the role change with which the winner of an election took over. A leader that returns from a disk
         * fault resumes an epoch that had begun before the loss. If it is elected again before it has appended
         * anything, that election makes the loss final. Otherwise its restart does, which is not an election.
         */
        private Optional<ReplicaReport> startOf(Election election, long offset) {
            Stream<ReplicaReport> later =
                    elections.keySet().stream().filter(start -> start.event() >= election.earliestEvent());
            if (!election.isRestart()) {
                return later.filter(start -> isStartOf(start, election)).findFirst();
            }
            return later.findFirst()
                    .filter(next -> next.broker() == election.to() && next.logEnd() <= offset)
                    .filter(next -> roles.stream()
                            .noneMatch(role ->
                                    isStartOf(role, election) && 0 <= role.logEnd() && role.logEnd() < next.logEnd()));
        }

        /** The same broker may have led in the same epoch before: until a restart, or in a deleted topic. */
        private static boolean isStartOf(ReplicaReport start, Election election) {
            return start.broker() == election.to()
                    && start.epoch() == election.after().epoch()
                    && start.event() >= election.earliestEvent();
        }

        /** Returns the leader whose acknowledgements of some lost records followed the election that replaced it. */
        Optional<ReplacedLeader> replacedLeader(
                Cause cause, List<FindingPlace> lost, Records records, EventTimes times) {
            Optional<Election> replacing = leaders.leaderChanges().stream()
                    .filter(election -> !election.afterMissedEpochs()
                            && elections.entrySet().stream()
                                    .anyMatch(start ->
                                            start.getValue().equals(cause) && isStartOf(start.getKey(), election)))
                    .findFirst();
            return replacing.flatMap(election -> {
                long learnedEvent = leaders.learnedBy(election.from(), election);
                int[] late = lost.stream()
                        .flatMapToLong(place -> place.value.stream())
                        .mapToInt(records::rowOf)
                        .filter(row -> row != Records.NONE && records.ackedWithOffset(row))
                        .filter(row -> records.invoked(row) < learnedEvent
                                && times.describedNanos(records.completed(row)) > cause.timeNanos())
                        .toArray();
                boolean proven = IntStream.of(late)
                        .anyMatch(row -> times.describedNanos(records.invoked(row)) > cause.timeNanos());
                return IntStream.of(late)
                        .mapToObj(records::completed)
                        .max(Comparator.naturalOrder())
                        .map(last ->
                                new ReplacedLeader(election.from(), late.length, times.describedNanos(last), proven));
            });
        }

        /** Returns whether the leader that an election deposed may still have accepted a record at an event. */
        private boolean wasUnknownAt(ReplicaReport start, long event) {
            return leaders.leaderChanges().stream()
                    .anyMatch(election ->
                            isStartOf(start, election) && event < leaders.learnedBy(election.from(), election));
        }

        /** Returns whether a later leader had kept the record, and so restored it. */
        private boolean wasUndone(ReplicaReport start, long offset, List<Cause> truncations, long detectedNanos) {
            return elections.keySet().stream()
                    .filter(later -> later.time() > start.time()
                            && later.time() <= detectedNanos
                            && later.logEnd() > offset
                            && later.broker() != start.broker())
                    .anyMatch(later -> endAtFirstRoleSince(start, later.broker()) > offset
                            && truncations.stream()
                                    .noneMatch(
                                            cut -> cut.broker() == later.broker() && cut.timeNanos() <= later.time()));
        }

        private long endAtFirstRoleSince(ReplicaReport start, int broker) {
            return roles.stream()
                    .filter(role -> role.broker() == broker && role.epoch() >= start.epoch())
                    .mapToLong(ReplicaReport::logEnd)
                    .findFirst()
                    .orElse(ReplicaTimeline.ABSENT);
        }

        /**
         * Returns the decisive cause and each broker's truncations of the offset range. Once a broker has lost the
         * whole range, its later truncations concern other records.
         */
        List<Cause> causesOf(Cause decisive, long first, long last, long writtenNanos) {
            Set<Cause> all = new LinkedHashSet<>();
            Map<Integer, Long> left = new HashMap<>();
            for (LogTruncation cut : cuts) {
                Cause cause = cut.cause();
                long highest = left.getOrDefault(cause.broker(), last);
                boolean ofLaterEpoch = decisive.election()
                        && cause.broker() == decisive.broker()
                        && cause.timeNanos() > decisive.timeNanos();
                if (cause.timeNanos() >= (decisive.election() ? writtenNanos : decisive.timeNanos())
                        && !ofLaterEpoch
                        && highest >= first
                        && cut.removes(first, highest)) {
                    all.add(cause);
                    left.put(cause.broker(), cut.to() - 1);
                }
            }
            all.add(decisive);
            return all.stream()
                    .sorted(Comparator.comparingLong(Cause::timeNanos))
                    .toList();
        }
    }
}
