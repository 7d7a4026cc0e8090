package io.sunder.harness.hunt;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.timeline.Phase;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Finds the states of an episode at which a hunt can branch. A state is the last three changes of a partition, if they
 * came in quick succession. Brokers are named by their order in it, so equal states of other brokers have equal names.
 */
final class PartitionStates {
    private static final int CHANGES = 3;
    private static final int WINDOW_MS = 1_500;

    /** A change of one replica, such as its election. */
    record Change(int timeMs, String kind, int broker) {}

    private PartitionStates() {}

    /** Returns the name of each state that the episode reached while it had faults, with its first time after a bound. */
    static Map<String, Integer> firstTimesMs(HistoryIndex index, int afterMs) {
        long lastHealNanos = index.faults().all().stream()
                .mapToLong(fault -> fault.endTime().orElse(0))
                .max()
                .orElse(0);
        Map<String, Integer> times = new TreeMap<>();
        for (int number = 0; number < index.partitionCount(); number++) {
            add(changes(index, index.partition(number).name()), afterMs, millis(lastHealNanos), times);
        }
        return times;
    }

    /** Adds the states of one partition, whose changes are in the order of time. */
    static void add(List<Change> changes, int afterMs, int beforeMs, Map<String, Integer> times) {
        for (int end = CHANGES; end <= changes.size(); end++) {
            List<Change> last = changes.subList(end - CHANGES, end);
            int timeMs = last.get(CHANGES - 1).timeMs;
            if (afterMs < timeMs && timeMs < beforeMs && timeMs - last.get(0).timeMs <= WINDOW_MS) {
                times.merge(name(last), timeMs, Math::min);
            }
        }
    }

    private static String name(List<Change> changes) {
        List<Integer> brokers = changes.stream().map(Change::broker).distinct().toList();
        return String.join(
                ", ",
                changes.stream()
                        .map(change -> (char) ('A' + brokers.indexOf(change.broker)) + " " + change.kind)
                        .toList());
    }

    private static List<Change> changes(HistoryIndex index, String partition) {
        List<Change> changes = new ArrayList<>();
        index.cluster().replicas().elections(partition).stream()
                .filter(leader -> leader.epoch() > 0)
                .forEach(leader -> changes.add(new Change(millis(leader.time()), "leads", leader.broker())));
        index.cluster().replicas().truncations(partition).stream()
                .map(truncation -> truncation.cause())
                .forEach(cause -> changes.add(new Change(millis(cause.timeNanos()), "truncates", cause.broker())));
        List<Phase> phases = index.cluster().partition(partition).phases();
        for (int i = 1; i < phases.size(); i++) {
            List<Integer> before = phases.get(i - 1).state().isr();
            List<Integer> after = phases.get(i).state().isr();
            int timeMs = millis(phases.get(i).observedNanos());
            before.stream()
                    .filter(broker -> !after.contains(broker))
                    .forEach(broker -> changes.add(new Change(timeMs, "leaves the ISR", broker)));
            after.stream()
                    .filter(broker -> !before.contains(broker))
                    .forEach(broker -> changes.add(new Change(timeMs, "joins the ISR", broker)));
        }
        changes.sort(Comparator.comparingInt(Change::timeMs));
        return changes;
    }

    /** Rounds up, so that a branch at this time comes after the change. */
    private static int millis(long nanos) {
        return (int) TimeUnit.NANOSECONDS.toMillis(nanos) + 1;
    }
}
