package io.sunder.histories.check.finding;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.rule.Excuse.Permission;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.check.timeline.Election;
import io.sunder.histories.check.timeline.PartitionTimeline;
import io.sunder.histories.check.timeline.ReplicaTimeline;
import io.sunder.histories.check.timeline.ReplicaTimeline.LogTruncation;
import io.sunder.histories.check.timeline.ReplicaTimeline.ReplicaReport;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.Extent.Cause;
import io.sunder.histories.verdict.Extent.OffsetRange;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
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
 * replicas then truncate to that log (KIP-101).
 */
public final class AnomalyLocations {
    private static final long NO_VALUE = Long.MAX_VALUE;

    private final AnomalyKind kind;
    private final AnomalyClass anomalyClass;
    private final boolean onlyRequired;
    private final String partition;
    private final LongArrayList offsets = new LongArrayList();
    private final LongArrayList lastOffsets = new LongArrayList();
    private final LongArrayList values = new LongArrayList();
    private final LongArrayList firstEvents = new LongArrayList();
    private final LongArrayList lastEvents = new LongArrayList();
    private final List<Optional<Permission>> permissions = new ArrayList<>();

    AnomalyLocations(AnomalyKind kind, AnomalyClass anomalyClass, boolean onlyRequired, String partition) {
        this.kind = kind;
        this.anomalyClass = anomalyClass;
        this.onlyRequired = onlyRequired;
        this.partition = partition;
    }

    void add(Anomaly anomaly) {
        List<Long> events = anomaly.events();
        permissions.add(anomaly.ruling().permission());
        offsets.add(anomaly.offsets().map(OffsetRange::first).orElse(-1L).longValue());
        lastOffsets.add(anomaly.offsets().map(OffsetRange::last).orElse(-1L).longValue());
        values.add(anomaly.value()
                .map(value -> value.id().orElse(NO_VALUE))
                .orElse(NO_VALUE)
                .longValue());
        firstEvents.add(events.isEmpty() ? 0L : Collections.min(events).longValue());
        lastEvents.add(events.isEmpty() ? 0L : Collections.max(events).longValue());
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
        return values.longStream().filter(value -> value != NO_VALUE);
    }

    /**
     * The place of one finding.
     *
     * @param offset the first affected offset; negative if it is unknown
     * @param value the id of the affected value, if any
     * @param firstEvent index of the first event that proves the finding
     * @param lastEvent index of the last one
     */
    public record FindingPlace(long offset, OptionalLong value, long firstEvent, long lastEvent) {}

    /** Returns the place of each finding. */
    public Stream<FindingPlace> places() {
        return IntStream.range(0, offsets.size())
                .mapToObj(i -> new FindingPlace(
                        offsets.getLong(i),
                        values.getLong(i) == NO_VALUE ? OptionalLong.empty() : OptionalLong.of(values.getLong(i)),
                        firstEvents.getLong(i),
                        lastEvents.getLong(i)));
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
        Records records =
                history.partition(history.partitionIds().id(partition)).records();
        Causes causes = new Causes(
                history.cluster().partition(partition),
                kind.canResultFromTruncation() ? history.cluster().replicas() : new ReplicaTimeline());
        Map<Optional<Cause>, ExtentBuilder> builders = new LinkedHashMap<>();
        for (int i = 0; i < offsets.size(); i++) {
            long writtenEvent = writtenEvent(i, records);
            long writtenNanos = history.times().time(writtenEvent);
            long detectedNanos = history.times().time(lastEvents.getLong(i));
            builders.computeIfAbsent(
                            causes.decisive(
                                    permissions.get(i), offsets.getLong(i), writtenEvent, writtenNanos, detectedNanos),
                            cause -> new ExtentBuilder())
                    .add(offsets.getLong(i), lastOffsets.getLong(i), writtenNanos, detectedNanos);
        }
        return builders.entrySet().stream()
                .map(each -> each.getValue().extent(causes, each.getKey()))
                .sorted(Comparator.comparingLong(Extent::fromNanos))
                .toList();
    }

    /**
     * Returns the first event at which the record was certainly at its offset. A truncation during its send removed
     * another record.
     */
    private long writtenEvent(int i, Records records) {
        int row = values.getLong(i) == NO_VALUE ? Records.NONE : records.rowOf(values.getLong(i));
        boolean fromItsSend = row != Records.NONE
                && records.acked(row)
                && (kind.isAcknowledgedLoss() || records.invoked(row) == firstEvents.getLong(i));
        return fromItsSend ? records.completed(row) : firstEvents.getLong(i);
    }

    /** Accumulates the findings that have the same cause. */
    private final class ExtentBuilder {
        private final LongArrayList firsts = new LongArrayList();
        private final LongArrayList lasts = new LongArrayList();
        private long count;
        private long from = Long.MAX_VALUE;
        private long to = Long.MIN_VALUE;
        private long detectedNanos = Long.MAX_VALUE;

        void add(long first, long last, long writtenAtNanos, long detectedAtNanos) {
            count++;
            if (first >= 0) {
                firsts.add(first);
                lasts.add(last);
            }
            from = Math.min(from, writtenAtNanos);
            to = Math.max(to, writtenAtNanos);
            detectedNanos = Math.min(detectedNanos, detectedAtNanos);
        }

        Extent extent(Causes causes, Optional<Cause> decisive) {
            long[] starts = firsts.longStream().sorted().toArray();
            long[] ends = lasts.longStream().sorted().toArray();
            List<OffsetRange> ranges = new ArrayList<>();
            int first = 0;
            for (int i = 1; i <= starts.length; i++) {
                if (i == starts.length || starts[i] - ends[i - 1] > 1) {
                    ranges.add(new OffsetRange(starts[first], ends[i - 1]));
                    first = i;
                }
            }
            // The last copy of a lost record may be truncated after the loss is detected, but a regression has no later
            // cause.
            boolean regression =
                    kind == AnomalyKind.HIGH_WATERMARK_REGRESSION || kind == AnomalyKind.END_OFFSET_REGRESSION;
            List<Cause> all = decisive.stream()
                    .flatMap(cause -> causes.causesOf(cause, starts[0], ends[ends.length - 1], from).stream())
                    .filter(cause -> !regression || cause.timeNanos() <= detectedNanos)
                    .toList();
            return new Extent(partition, count, ranges, from, to, detectedNanos, all);
        }
    }

    /** Finds the elections and truncations of one partition that caused a finding. */
    private static final class Causes {
        private final List<ReplicaReport> roles;
        private final List<LogTruncation> cuts;
        private final PartitionTimeline leaders;

        private final Map<ReplicaReport, Cause> elections = new LinkedHashMap<>();

        Causes(PartitionTimeline leaders, ReplicaTimeline timeline) {
            String partition = leaders.name();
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
            if (offset < 0 || (permission.isPresent() && excusing.isEmpty())) {
                return Optional.empty();
            }

            List<Cause> truncations = cuts.stream()
                    .filter(cut -> cut.cause().timeNanos() >= writtenNanos && cut.removes(offset, offset))
                    .map(LogTruncation::cause)
                    .toList();
            Stream<ReplicaReport> starts = excusing.isPresent()
                    ? elections.keySet().stream().filter(start -> isStartOf(start, excusing.get()))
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

        private static boolean isStartOf(ReplicaReport start, Election election) {
            return start.broker() == election.to()
                    && start.epoch() == election.after().epoch();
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
                if (cause.timeNanos() >= writtenNanos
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
