package io.sunder.histories.check.index;

import io.sunder.histories.check.timeline.ClusterTimeline;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.check.timeline.ObservedState;
import io.sunder.histories.check.timeline.PartitionTimeline;
import io.sunder.histories.check.timeline.Phase;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Divides a run into the periods of its faults. Faults that overlap share a period. A period is active until their last
 * heal, and for at least a second. Its recovery then lasts until every ISR is full, or the next fault begins.
 */
public final class FaultPeriods {
    /** The position of the time outside all periods. */
    public static final int WITHOUT_FAULTS = -1;

    /** Stands for a time that does not come. */
    public static final long NEVER = Long.MAX_VALUE;

    private static final long MIN_ACTIVE_NANOS = 1_000_000_000;

    private final List<Period> periods = new ArrayList<>();
    private final NavigableMap<Long, Integer> byStart = new TreeMap<>();

    /**
     * One period, with times in nanoseconds since the start.
     *
     * @param healNanos the last heal, or {@link #NEVER}
     * @param isrFullNanos from when every ISR was full again, or {@link #NEVER}; empty if the history shows no ISR
     */
    public record Period(
            List<RecordedFault> faults,
            long fromNanos,
            long healNanos,
            long activeUntilNanos,
            long recoveredNanos,
            OptionalLong isrFullNanos) {}

    FaultPeriods(ClusterTimeline cluster) {
        List<List<RecordedFault>> groups = new ArrayList<>();
        long healNanos = Long.MIN_VALUE;
        for (RecordedFault fault : cluster.faults().all()) {
            if (fault.tookEffect()) {
                if (fault.beginTime() >= healNanos) {
                    groups.add(new ArrayList<>());
                }
                groups.get(groups.size() - 1).add(fault);
                healNanos = Math.max(healNanos, fault.endTime().orElse(NEVER));
            }
        }
        Optional<NavigableMap<Long, Long>> incomplete = Optional.of(cluster)
                .filter(any -> !groups.isEmpty() && !cluster.partitions().isEmpty())
                .map(FaultPeriods::incompleteIsrs);
        for (int i = 0; i < groups.size(); i++) {
            add(groups.get(i), i + 1 < groups.size() ? groups.get(i + 1).get(0).beginTime() : NEVER, incomplete);
        }
    }

    private void add(List<RecordedFault> faults, long nextNanos, Optional<NavigableMap<Long, Long>> incomplete) {
        long fromNanos = faults.get(0).beginTime();
        long healNanos = faults.stream()
                .mapToLong(fault -> fault.endTime().orElse(NEVER))
                .max()
                .orElseThrow();
        OptionalLong isrFullNanos = incomplete.stream()
                .map(all -> all.lowerEntry(nextNanos))
                .mapToLong(last -> last == null ? healNanos : Math.max(healNanos, last.getValue()))
                .findAny();
        long activeUntilNanos = Math.min(nextNanos, Math.max(healNanos, fromNanos + MIN_ACTIVE_NANOS));
        long recoveredNanos = Math.min(nextNanos, Math.max(activeUntilNanos, isrFullNanos.orElse(0)));
        byStart.put(fromNanos, periods.size());
        periods.add(
                new Period(List.copyOf(faults), fromNanos, healNanos, activeUntilNanos, recoveredNanos, isrFullNanos));
    }

    /** Returns the disjoint intervals in which any partition lacked its leader or an ISR member, as ends by start. */
    private static NavigableMap<Long, Long> incompleteIsrs(ClusterTimeline cluster) {
        NavigableMap<Long, Long> all = new TreeMap<>();
        for (String name : cluster.partitions()) {
            PartitionTimeline timeline = cluster.partition(name);
            List<Phase> phases = timeline.phases();
            boolean mayShrink = timeline.mayHaveBeenReassigned(EventIndex.NONE, EventIndex.NEVER);
            boolean deleted = cluster.faults().topicDeletionEvent(name) != EventIndex.NEVER;
            int full = 0;
            for (int i = 0; i < phases.size(); i++) {
                ObservedState state = phases.get(i).state();
                // A reassignment first adds replicas, and then removes others for good.
                int size = state.isr().size();
                full = Math.max(
                        full,
                        mayShrink
                                ? Math.min(
                                        size,
                                        phases.get(phases.size() - 1)
                                                .state()
                                                .isr()
                                                .size())
                                : size);
                if ((!state.hasLeader() || size < full) && (i + 1 < phases.size() || !deleted)) {
                    long toNanos = i + 1 < phases.size() ? phases.get(i + 1).beganNanos() : NEVER;
                    all.merge(phases.get(i).beganNanos(), toNanos, Math::max);
                }
            }
        }
        NavigableMap<Long, Long> disjoint = new TreeMap<>();
        all.forEach((from, to) -> {
            Map.Entry<Long, Long> last = disjoint.lastEntry();
            disjoint.merge(last != null && from <= last.getValue() ? last.getKey() : from, to, Math::max);
        });
        return disjoint;
    }

    public List<Period> all() {
        return Collections.unmodifiableList(periods);
    }

    /** Returns the position of the period that contains a time, including its recovery, or {@link #WITHOUT_FAULTS}. */
    public int at(long nanos) {
        Map.Entry<Long, Integer> last = byStart.floorEntry(nanos);
        return last != null && nanos < periods.get(last.getValue()).recoveredNanos ? last.getValue() : WITHOUT_FAULTS;
    }

    /** Returns the position of the period with which an interval overlaps most, or {@link #WITHOUT_FAULTS}. */
    public int during(long fromNanos, long toNanos) {
        int best = WITHOUT_FAULTS;
        long longestNanos = 0;
        Map.Entry<Long, Integer> first = byStart.floorEntry(fromNanos);
        for (int i = first == null ? 0 : first.getValue();
                i < periods.size() && periods.get(i).fromNanos < toNanos;
                i++) {
            long nanos =
                    Math.min(toNanos, periods.get(i).recoveredNanos) - Math.max(fromNanos, periods.get(i).fromNanos);
            if (nanos > longestNanos) {
                best = i;
                longestNanos = nanos;
            }
        }
        return best;
    }
}
