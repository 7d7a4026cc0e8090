package io.sunder.harness.hunt;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.index.Transactions;
import io.sunder.histories.check.timeline.Election;
import io.sunder.histories.check.timeline.ReplicaTimeline.LogTruncation;
import io.sunder.histories.check.timeline.ReplicaTimeline.ReplicaReport;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The states of a partition that guide a hunt. Each is a predicate on the history of an episode. */
enum Situation {
    ELECTION(p -> p.elections.size() > 1),
    TWO_ELECTIONS(p -> p.elections.size() > 2),
    THREE_ELECTIONS(p -> p.elections.size() > 3),
    EPOCH_WITHOUT_RECORDS(p -> p.anySuccessiveLeaders((before, next) -> before.logEnd() == next.logEnd())),
    LEADER_STARTS_BELOW_ITS_PREDECESSOR(p -> p.anySuccessiveLeaders((before, next) -> next.logEnd() < before.logEnd())),
    LEADER_REELECTED(
            p -> p.elections.stream().map(ReplicaReport::broker).distinct().count() < p.elections.size()),
    LEADER_WITH_TRAILING_HIGH_WATERMARK(
            p -> p.elections.stream().anyMatch(leader -> leader.highWatermark() < leader.logEnd())),
    LEADER_THAT_HAD_TRUNCATED(p -> p.truncations.stream()
            .anyMatch(cut -> p.elections.stream()
                    .anyMatch(leader -> leader.broker() == cut.cause().broker()
                            && leader.time() > cut.cause().timeNanos()))),
    FOLLOWER_AHEAD_OF_NEW_LEADER(p -> p.anyFollower((leader, follower) -> follower.logEnd() > leader.logEnd())),
    FOLLOWER_BEHIND_NEW_LEADER(p -> p.anyFollower((leader, follower) -> follower.logEnd() < leader.logEnd())),
    FOLLOWER_WITH_HIGHER_WATERMARK(
            p -> p.anyFollower((leader, follower) -> follower.highWatermark() > leader.highWatermark())),
    FOLLOWER_JOINS_EPOCH_LATE(p -> p.anyFollower((leader, follower) -> follower.time() - leader.time() > 500_000_000)),
    REPLICA_MISSES_AN_EPOCH(p -> p.elections.stream()
            .anyMatch(leader -> p.roles.stream()
                            .filter(role -> role.epoch() == leader.epoch())
                            .count()
                    < 3)),
    TRUNCATION(p -> !p.truncations.isEmpty()),
    TWO_REPLICAS_TRUNCATE(p -> p.truncatedReplicas() > 1),
    REPLICA_TRUNCATES_TWICE(p -> p.truncatedReplicas() < p.truncations.size()),
    LOG_EMPTIED(p -> p.truncations.stream().anyMatch(cut -> cut.to() == 0)),
    ISR_OF_TWO(p -> p.isrs().anyMatch(isr -> isr.size() == 2)),
    ISR_OF_ONE(p -> p.isrs().anyMatch(isr -> isr.size() == 1)),
    LEADER_FROM_OUTSIDE_THE_ISR(p ->
            p.index.cluster().partition(p.partition).leaderChanges().stream().anyMatch(Election::unclean)),
    ELECTION_WHILE_A_FRAME_IS_HELD(p -> p.electedDuring("hold")),
    ELECTION_WHILE_FRAMES_ARE_LOST(p -> p.electedDuring("drop")),
    SEND_OF_UNKNOWN_OUTCOME_IS_READ(p -> p.anyRecord((records, i) -> records.wasRead(i) && !records.acked(i))),
    ACKNOWLEDGED_RECORD_NEVER_READ(p -> p.anyRecord((records, i) -> records.acked(i) && !records.wasRead(i))),
    GROUP_COORDINATOR_CHANGES(p ->
            !p.index.cluster().partition("__consumer_offsets-0").leaderChanges().isEmpty()),
    TRANSACTION_ACROSS_AN_ELECTION(p -> p.transactionAcross(p.partition)),
    TRANSACTION_ACROSS_A_COORDINATOR_CHANGE(p -> p.transactionAcross("__transaction_state-0")),
    TRANSACTION_OF_UNKNOWN_OUTCOME(
            p -> IntStream.range(0, p.index.transactions().size()).anyMatch(p.index.transactions()::unknown));

    @SuppressWarnings("ImmutableEnumChecker") // they are pure functions
    private final Predicate<PartitionEvents> test;

    Situation(Predicate<PartitionEvents> test) {
        this.test = test;
    }

    /** Returns the name in the corpus and in reports. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ').replace("isr", "ISR");
    }

    /** Returns the situations of an episode, and as {@code a + b} each pair that occurred in the same partition. */
    static Set<String> reached(HistoryIndex index) {
        Set<String> reached = new TreeSet<>();
        for (int number = 0; number < index.partitionCount(); number++) {
            String partition = index.partition(number).name();
            PartitionEvents events = new PartitionEvents(
                    index,
                    partition,
                    index.partition(number).records(),
                    index.cluster().replicas().roles(partition),
                    index.cluster().replicas().elections(partition),
                    index.cluster().replicas().truncations(partition));
            List<Situation> present = Stream.of(values())
                    .filter(situation -> situation.test.test(events))
                    .toList();
            for (Situation one : present) {
                reached.add(one.toString());
                present.stream()
                        .filter(other -> one.compareTo(other) < 0)
                        .forEach(other -> reached.add(one + " + " + other));
            }
        }
        return reached;
    }

    private record PartitionEvents(
            HistoryIndex index,
            String partition,
            Records records,
            List<ReplicaReport> roles,
            List<ReplicaReport> elections,
            List<LogTruncation> truncations) {
        boolean anySuccessiveLeaders(BiPredicate<ReplicaReport, ReplicaReport> test) {
            return IntStream.range(1, elections.size())
                    .anyMatch(i -> test.test(elections.get(i - 1), elections.get(i)));
        }

        /** Tests each new leader with each of its followers, in their states at the start of the epoch. */
        boolean anyFollower(BiPredicate<ReplicaReport, ReplicaReport> test) {
            return elections.stream()
                    .skip(1)
                    .anyMatch(leader -> roles.stream()
                            .anyMatch(role ->
                                    !role.leads() && role.epoch() == leader.epoch() && test.test(leader, role)));
        }

        long truncatedReplicas() {
            return truncations.stream()
                    .map(cut -> cut.cause().broker())
                    .distinct()
                    .count();
        }

        Stream<List<Integer>> isrs() {
            return index.cluster().partition(partition).phases().stream()
                    .map(phase -> phase.state().isr())
                    .filter(isr -> !isr.isEmpty());
        }

        boolean electedDuring(String kind) {
            return index.faults().all().stream()
                    .filter(fault ->
                            fault.kind().equals(kind) && fault.witness().isPresent())
                    .anyMatch(fault ->
                            elections.stream().anyMatch(leader -> fault.activeBetween(leader.time(), leader.time())));
        }

        boolean anyRecord(BiPredicate<Records, Integer> test) {
            return IntStream.range(0, records.size()).anyMatch(i -> test.test(records, i));
        }

        boolean transactionAcross(String elected) {
            Transactions all = index.transactions();
            return index.cluster().partition(elected).leaderChanges().stream()
                    .anyMatch(change -> IntStream.range(0, all.size())
                            .anyMatch(one -> !all.single(one)
                                    && all.invoked(one) < change.observedEvent()
                                    && change.observedEvent() < all.completed(one)));
        }
    }
}
