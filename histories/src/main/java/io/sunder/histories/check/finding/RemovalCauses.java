package io.sunder.histories.check.finding;

import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.rule.Excuse;
import io.sunder.histories.check.rule.Excuse.Permission;
import io.sunder.histories.check.timeline.Election;
import io.sunder.histories.check.timeline.EventTimes;
import io.sunder.histories.check.timeline.LogLineage;
import io.sunder.histories.check.timeline.LogLineage.Sighting;
import io.sunder.histories.check.timeline.PartitionTimeline;
import io.sunder.histories.check.timeline.ReplicaTimeline;
import io.sunder.histories.check.timeline.ReplicaTimeline.LogTruncation;
import io.sunder.histories.check.timeline.ReplicaTimeline.ReplicaReport;
import io.sunder.histories.verdict.Extent.Cause;
import io.sunder.histories.verdict.Extent.ReplacedLeader;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Finds the elections and truncations of one partition that caused a finding. A loss becomes final with a leader that
 * lacks the record, because all other replicas then truncate to its log (KIP-101).
 */
final class RemovalCauses {
    private final LogLineage lineage;
    private final List<LogTruncation> cuts;
    private final PartitionTimeline leaders;

    private final Map<ReplicaReport, Cause> elections = new LinkedHashMap<>();

    RemovalCauses(PartitionTimeline leaders, ReplicaTimeline timeline) {
        String partition = leaders.name();
        this.cuts = timeline.truncations(partition);

        this.lineage = new LogLineage(timeline.of(partition), cuts);
        this.leaders = leaders;
        timeline.elections(partition)
                .forEach(start ->
                        elections.put(start, ReplicaTimeline.election(partition, leaders.leaderChanges(), start)));
    }

    /** Returns the logged election or truncation that made a finding final. */
    Optional<Cause> decisive(Optional<Permission> permission, Sighting record, long detectedNanos) {
        boolean elsewhere = permission.orElse(null) instanceof Excuse.Truncated truncated
                && !truncated.partition().equals(leaders.name());
        if (record.offset() < 0
                || elsewhere
                || (permission.isPresent() && permission.get().decidedBy().isEmpty())) {
            return Optional.empty();
        }
        List<Cause> truncations = cuts.stream()
                .filter(cut ->
                        cut.cause().timeNanos() >= record.toNanos() && cut.removes(record.offset(), record.offset()))
                .map(LogTruncation::cause)
                .toList();
        // Another record at the offset can reveal a loss before it is final.
        return lineage.takeoversWithout(record).stream()
                .reduce((earlier, later) -> later.time() <= detectedNanos ? later : earlier)
                .flatMap(start -> takeover(start, truncations))
                .or(() -> truncations.stream()
                        .filter(cut -> cut.timeNanos() <= detectedNanos)
                        .findFirst());
    }

    /**
     * A leader that returns from a disk fault resumes an epoch that had begun before the loss. If it is elected again
     * before it has appended anything, that election makes the loss final. Otherwise its shortened log does.
     */
    private Optional<Cause> takeover(ReplicaReport start, List<Cause> truncations) {
        Optional<ReplicaReport> next = elections.keySet().stream()
                .filter(election -> election.time() >= start.time())
                .findFirst();
        return next.filter(election -> election.broker() == start.broker() && election.logEnd() <= start.logEnd())
                .map(elections::get)
                .or(() -> truncations.stream()
                        .filter(cut -> cut.broker() == start.broker())
                        .findFirst());
    }

    /** The same broker may have led in the same epoch before: until a restart, or in a deleted topic. */
    private static boolean isStartOf(ReplicaReport start, Election election) {
        return start.broker() == election.to()
                && start.epoch() == election.after().epoch()
                && start.event() >= election.earliestEvent();
    }

    /** Returns the leader whose acknowledgements of some lost records followed the election that replaced it. */
    Optional<ReplacedLeader> replacedLeader(Cause cause, LongStream values, Records records, EventTimes times) {
        Optional<Election> replacing = leaders.leaderChanges().stream()
                .filter(election -> !election.afterMissedEpochs()
                        && elections.entrySet().stream()
                                .anyMatch(
                                        start -> start.getValue().equals(cause) && isStartOf(start.getKey(), election)))
                .findFirst();
        return replacing.flatMap(election -> {
            long learnedEvent = leaders.learnedBy(election.from(), election);
            int[] late = values.mapToInt(records::rowOf)
                    .filter(row -> row != Records.NONE && records.ackedWithOffset(row))
                    .filter(row -> records.invoked(row) < learnedEvent
                            && times.describedNanos(records.completed(row)) > cause.timeNanos())
                    .toArray();
            boolean proven =
                    IntStream.of(late).anyMatch(row -> times.describedNanos(records.invoked(row)) > cause.timeNanos());
            return IntStream.of(late)
                    .mapToObj(records::completed)
                    .max(Comparator.naturalOrder())
                    .map(last -> new ReplacedLeader(election.from(), late.length, times.describedNanos(last), proven));
        });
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
        return all.stream().sorted(Comparator.comparingLong(Cause::timeNanos)).toList();
    }
}
