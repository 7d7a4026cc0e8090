package io.sunder.histories.verdict;

import io.sunder.histories.history.FollowerLimit;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * How a broker fared as a follower, in one partition or in all. In the second case, each duration is the longest of any
 * partition, and the ISR exits are added up.
 *
 * @param partition the partition, or the one with the longest lag
 * @param disturbedPartitions in how many it left the ISR, lagged by a second, or lagged by 100 ms and had a fault
 * @param lag the highest age of the oldest record that the leader had and the follower lacked
 * @param lagRecords the highest number of offsets that it is known to have lacked in {@code partition}
 * @param lagBytes their size, from the mean size of those that it fetched; empty without a trace
 * @param behindAtEnd whether it certainly still lacked a record of {@code partition} when the run ended
 * @param copiedBytesPerSecond during its bottleneck, in all partitions that shared it; without one, during the whole
 *     run. Empty if the trace does not show that
 * @param outOfIsr its total time outside the ISR
 * @param isrExits how often it left the ISR, by the id of the leader of the smaller ISR; -1 if there was none
 * @param catchUp the longest time from the heal of a fault of this broker or its links until it was in the ISR, and had
 *     the records that the leader had at the heal; empty if no such fault was healed
 * @param bottlenecks what kept it behind when it had its longest lag, in the order of time
 */
public record FollowerResult(
        int broker,
        String partition,
        int disturbedPartitions,
        TimeBounds lag,
        long lagRecords,
        OptionalLong lagBytes,
        boolean behindAtEnd,
        OptionalLong copiedBytesPerSecond,
        TimeBounds outOfIsr,
        Map<Integer, Integer> isrExits,
        Optional<TimeBounds> catchUp,
        List<Bottleneck> bottlenecks) {
    /** Orders results by how far they fell behind, and then by their time outside the ISR. */
    public static final Comparator<FollowerResult> BY_SEVERITY = Comparator.<FollowerResult>comparingLong(
                    result -> result.lag.atLeastMs())
            .thenComparingLong(result -> result.outOfIsr.atLeastMs());

    public FollowerResult {
        isrExits = Collections.unmodifiableMap(new TreeMap<>(isrExits));
        bottlenecks = List.copyOf(bottlenecks);
    }

    /** Combines the results of one broker in at least one partition. */
    public static FollowerResult combine(List<FollowerResult> partitions) {
        FollowerResult worst = Collections.max(partitions, BY_SEVERITY);
        Map<Integer, Integer> exits = new TreeMap<>();
        partitions.forEach(each -> each.isrExits.forEach((leader, count) -> exits.merge(leader, count, Integer::sum)));
        return new FollowerResult(
                worst.broker,
                worst.partition,
                partitions.stream().mapToInt(each -> each.disturbedPartitions).sum(),
                partitions.stream().map(each -> each.lag).reduce(TimeBounds.ZERO, TimeBounds::max),
                worst.lagRecords,
                worst.lagBytes,
                worst.behindAtEnd,
                partitions.stream()
                        .filter(worst::sharesBottleneck)
                        .flatMapToLong(each -> each.copiedBytesPerSecond.stream())
                        .reduce(Long::sum),
                partitions.stream().map(each -> each.outOfIsr).reduce(TimeBounds.ZERO, TimeBounds::max),
                exits,
                partitions.stream().flatMap(each -> each.catchUp.stream()).reduce(TimeBounds::max),
                worst.bottlenecks);
    }

    private boolean sharesBottleneck(FollowerResult other) {
        return bottlenecks.equals(other.bottlenecks)
                || bottlenecks.stream()
                        .anyMatch(own -> other.bottlenecks.stream().anyMatch(own::overlaps));
    }

    /** Returns the figure that a limit applies to, if the run has one. */
    Optional<TimeBounds> figure(FollowerLimit limit) {
        return switch (limit) {
            case LAG -> Optional.of(lag);
            case OUT_OF_ISR -> Optional.of(outOfIsr);
            case CATCH_UP -> catchUp;
        };
    }

    /** Returns whether a figure is certainly above a limit. Any exit from the ISR is above a limit of zero. */
    boolean exceeds(FollowerLimit limit, long limitMs) {
        return figure(limit).filter(time -> time.atLeastMs() > limitMs).isPresent()
                || (limit == FollowerLimit.OUT_OF_ISR && limitMs == 0 && !isrExits.isEmpty());
    }

    /** Returns how often it left an ISR. */
    public int isrExitCount() {
        return isrExits.values().stream().mapToInt(Integer::intValue).sum();
    }
}
