package io.sunder.harness.report;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.timeline.ClusterTimeline;
import io.sunder.histories.check.timeline.Election;
import io.sunder.histories.check.timeline.ObservedState;
import io.sunder.histories.check.timeline.Phase;
import io.sunder.histories.check.timeline.ReplicaTimeline;
import io.sunder.histories.check.timeline.ReplicaTimeline.LogTruncation;
import io.sunder.histories.check.timeline.ReplicaTimeline.ReplicaReport;
import io.sunder.histories.history.TargetText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A change in the replication of a partition, or similar changes of several partitions.
 *
 * @param nanos the time of the first change, since the start of the history
 * @param detail the end of the sentence, such as {@code " from 517 to 100"}; may be empty
 */
record ReplicationChange(long nanos, Type type, List<Integer> brokers, List<String> partitions, String detail) {
    /** The types of changes, each with its sentence and the noun by which it is counted. */
    enum Type {
        LEFT_ISR("{targets} {leaves|leave} the ISR of {partitions}", "ISR change"),
        JOINED_ISR("{targets} {joins|join} the ISR of {partitions}", "ISR change"),
        OFFLINE("there is no leader of {partitions}", "lost leader"),
        ELECTED("{targets} {is|are} elected for {partitions}", "election"),
        ELECTED_OUTSIDE_ISR("{targets} {is|are} elected for {partitions} outside the ISR", "unclean election"),
        TRUNCATED("{targets} {truncates|truncate} {partitions}", "truncation");

        private final String sentence;
        private final String noun;

        Type(String sentence, String noun) {
            this.sentence = sentence;
            this.noun = noun;
        }

        String noun() {
            return noun;
        }
    }

    /** Returns the changes of all partitions, by time. */
    static List<ReplicationChange> all(HistoryIndex history) {
        ClusterTimeline cluster = history.cluster();
        List<ReplicationChange> changes = new ArrayList<>();
        for (String partition : cluster.partitions()) {
            changes.addAll(ofLeadership(cluster, partition));
            for (LogTruncation cut : cluster.replicas().truncations(partition)) {
                String from = cut.from() == ReplicaTimeline.ABSENT ? "" : " from " + cut.from();
                changes.add(new ReplicationChange(
                        cut.cause().timeNanos(),
                        Type.TRUNCATED,
                        List.of(cut.cause().broker()),
                        List.of(partition),
                        from + " to " + cut.to()));
            }
        }
        changes.sort(Comparator.comparingLong(ReplicationChange::nanos));
        return changes;
    }

    /** Returns the elections and the changes of the ISR of a partition, in order. */
    private static List<ReplicationChange> ofLeadership(ClusterTimeline cluster, String partition) {
        List<Phase> phases = cluster.partition(partition).phases();
        Map<Long, Election> elections = cluster.partition(partition).elections().stream()
                .filter(Election::wasObserved)
                .collect(Collectors.toMap(Election::observedEvent, election -> election, (first, second) -> first));
        Map<Long, ReplicaReport> starts = cluster.replicas().elections(partition).stream()
                .collect(Collectors.toMap(ReplicaReport::epoch, start -> start));
        List<ReplicationChange> changes = new ArrayList<>();
        for (int i = 1; i < phases.size(); i++) {
            Phase phase = phases.get(i);
            Optional<Election> election = Optional.ofNullable(elections.get(phase.observedEvent()));
            Optional<ReplicaReport> start = election.map(
                            any -> starts.get((long) phase.state().epoch()))
                    .filter(logged -> logged.broker() == phase.state().leader());
            String offset = start.map(logged -> ", offset " + logged.logEnd()).orElse("");
            changes.addAll(
                    between(phases.get(i - 1).state(), phase.state(), election, offset, partition, phase.beganNanos()));
        }
        return changes;
    }

    /**
     * Returns the changes between two states. If an election replaces the whole ISR, that is not listed as a separate
     * change.
     */
    private static List<ReplicationChange> between(
            ObservedState before,
            ObservedState after,
            Optional<Election> election,
            String offset,
            String partition,
            long nanos) {
        List<ReplicationChange> changes = new ArrayList<>();
        List<String> name = List.of(partition);
        String isr = after.isr().stream().map(String::valueOf).collect(Collectors.joining(",", " (now ", ")"));
        boolean fromIsr = before.isr().contains(after.leader());
        List<Integer> left = without(before.isr(), after.isr());
        if (!left.isEmpty() && fromIsr) {
            changes.add(new ReplicationChange(nanos, Type.LEFT_ISR, left, name, isr));
        }
        if (before.hasLeader() && !after.hasLeader()) {
            changes.add(new ReplicationChange(nanos, Type.OFFLINE, List.of(), name, ""));
        } else if (after.hasLeader() && after.leader() != before.leader()) {
            boolean unclean = election.filter(Election::unclean).isPresent();
            boolean eligible = !unclean && !fromIsr && before.elr().contains(after.leader());
            changes.add(new ReplicationChange(
                    nanos,
                    unclean ? Type.ELECTED_OUTSIDE_ISR : Type.ELECTED,
                    List.of(after.leader()),
                    name,
                    (eligible ? " from the ELR" : "") + offset));
        }
        List<Integer> joined = without(without(after.isr(), before.isr()), List.of(after.leader()));
        if (!joined.isEmpty()) {
            changes.add(new ReplicationChange(nanos, Type.JOINED_ISR, joined, name, isr));
        }
        return changes;
    }

    private static List<Integer> without(List<Integer> brokers, List<Integer> removed) {
        return brokers.stream().filter(id -> !removed.contains(id)).toList();
    }

    /** Returns whether one sentence can state both changes without losing anything. */
    boolean readsLike(ReplicationChange other) {
        return type == other.type
                && detail.equals(other.detail)
                && (brokers.equals(other.brokers) || partitions.equals(other.partitions));
    }

    /** Returns one change that stands for this one and a later one of the same type. */
    ReplicationChange and(ReplicationChange later) {
        return new ReplicationChange(
                nanos,
                type,
                Stream.concat(brokers.stream(), later.brokers.stream())
                        .distinct()
                        .toList(),
                Stream.concat(partitions.stream(), later.partitions.stream())
                        .distinct()
                        .toList(),
                detail.equals(later.detail) ? detail : "");
    }

    String describe() {
        List<String> targets = brokers.stream().map(id -> "broker-" + id).toList();
        return TargetText.fill(type.sentence, targets, Map.of("partitions", TargetText.list(partitions))) + detail;
    }
}
