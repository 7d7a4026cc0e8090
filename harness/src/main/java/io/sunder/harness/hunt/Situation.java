package io.sunder.harness.hunt;

import io.sunder.histories.check.HistoryIndex;
import io.sunder.histories.check.ObservedLeaders.LeaderChange;
import io.sunder.histories.check.Records;
import io.sunder.histories.check.ReplicaTimeline.LogCut;
import io.sunder.histories.check.ReplicaTimeline.ReplicaReport;
import io.sunder.histories.check.Transactions;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What an episode can bring a partition into. Each is a small function of what observer, replicas, links and history showed. */
enum Situation {
    ELECTION(seen -> seen.elections.size() > 1),
    TWO_ELECTIONS(seen -> seen.elections.size() > 2),
    THREE_ELECTIONS(seen -> seen.elections.size() > 3),
    EPOCH_WITHOUT_RECORDS(seen -> seen.successive((before, next) -> before.logEnd() == next.logEnd())),
    LEADER_BEGINS_BELOW_ITS_PREDECESSOR(seen -> seen.successive((before, next) -> next.logEnd() < before.logEnd())),
    LEADER_LEADS_AGAIN(seen ->
            seen.elections.stream().map(ReplicaReport::broker).distinct().count() < seen.elections.size()),
    LEADER_WITH_TRAILING_HIGH_WATERMARK(
            seen -> seen.elections.stream().anyMatch(leader -> leader.highWatermark() < leader.logEnd())),
    LEADER_THAT_HAD_TRUNCATED(seen -> seen.cuts.stream()
            .anyMatch(cut -> seen.elections.stream()
                    .anyMatch(leader -> leader.broker() == cut.cause().broker()
                            && leader.time() > cut.cause().time()))),
    FOLLOWER_AHEAD_OF_NEW_LEADER(seen -> seen.following((leader, follower) -> follower.logEnd() > leader.logEnd())),
    FOLLOWER_BEHIND_NEW_LEADER(seen -> seen.following((leader, follower) -> follower.logEnd() < leader.logEnd())),
    FOLLOWER_KNOWS_HIGHER_WATERMARK(
            seen -> seen.following((leader, follower) -> follower.highWatermark() > leader.highWatermark())),
    FOLLOWER_HEARS_LATE(seen -> seen.following((leader, follower) -> follower.time() - leader.time() > 500_000_000)),
    REPLICA_MISSES_AN_EPOCH(seen -> seen.elections.stream()
            .anyMatch(leader -> seen.roles.stream()
                            .filter(role -> role.epoch() == leader.epoch())
                            .count()
                    < 3)),
    TRUNCATION(seen -> !seen.cuts.isEmpty()),
    TWO_REPLICAS_TRUNCATE(seen -> seen.truncating() > 1),
    REPLICA_TRUNCATES_TWICE(seen -> seen.truncating() < seen.cuts.size()),
    LOG_EMPTIED(seen -> seen.cuts.stream().anyMatch(cut -> cut.to() == 0)),
    ISR_OF_TWO(seen -> seen.isrs().anyMatch(isr -> isr.size() == 2)),
    ISR_OF_ONE(seen -> seen.isrs().anyMatch(isr -> isr.size() == 1)),
    LEADER_FROM_OUTSIDE_THE_ISR(
            seen -> seen.index.leaders().of(seen.key).stream().anyMatch(LeaderChange::unclean)),
    ELECTION_WHILE_A_FRAME_IS_HELD(seen -> seen.electedDuring("hold")),
    ELECTION_WHILE_FRAMES_ARE_LOST(seen -> seen.electedDuring("drop")),
    SEND_OF_UNKNOWN_OUTCOME_IS_READ(
            seen -> seen.anyRecord((records, row) -> records.wasRead(row) && !records.acked(row))),
    ACKNOWLEDGED_RECORD_NEVER_READ(
            seen -> seen.anyRecord((records, row) -> records.acked(row) && !records.wasRead(row))),
    GROUP_COORDINATOR_CHANGES(
            seen -> !seen.index.leaders().of("__consumer_offsets-0").isEmpty()),
    TRANSACTION_ACROSS_AN_ELECTION(seen -> seen.transactionAcross(seen.key)),
    TRANSACTION_ACROSS_A_COORDINATOR_CHANGE(seen -> seen.transactionAcross("__transaction_state-0")),
    TRANSACTION_OF_UNKNOWN_OUTCOME(
            seen -> IntStream.range(0, seen.index.transactions().size()).anyMatch(seen.index.transactions()::unknown));

    @SuppressWarnings("ImmutableEnumChecker") // they are pure functions
    private final Predicate<PartitionStory> test;

    Situation(Predicate<PartitionStory> test) {
        this.test = test;
    }

    /** In words, as corpus and account have it. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ').replace("isr", "ISR");
    }

    /** The situations of an episode, and each two that met in one partition, as {@code a + b}. */
    static Set<String> reached(HistoryIndex index) {
        Set<String> reached = new TreeSet<>();
        for (int number = 0; number < index.keys(); number++) {
            String key = index.key(number).name();
            PartitionStory seen = new PartitionStory(
                    index,
                    key,
                    index.key(number).records(),
                    index.replicas().roles(key),
                    index.replicas().elections(key),
                    index.replicas().cuts(key));
            List<Situation> here = Stream.of(values())
                    .filter(situation -> situation.test.test(seen))
                    .toList();
            for (Situation one : here) {
                reached.add(one.toString());
                here.stream()
                        .filter(other -> one.compareTo(other) < 0)
                        .forEach(other -> reached.add(one + " + " + other));
            }
        }
        return reached;
    }

    private record PartitionStory(
            HistoryIndex index,
            String key,
            Records records,
            List<ReplicaReport> roles,
            List<ReplicaReport> elections,
            List<LogCut> cuts) {
        boolean successive(BiPredicate<ReplicaReport, ReplicaReport> test) {
            return IntStream.range(1, elections.size())
                    .anyMatch(i -> test.test(elections.get(i - 1), elections.get(i)));
        }

        /** A new leader and one of its followers, as each entered the epoch. */
        boolean following(BiPredicate<ReplicaReport, ReplicaReport> test) {
            return elections.stream()
                    .skip(1)
                    .anyMatch(leader -> roles.stream()
                            .anyMatch(role ->
                                    !role.leads() && role.epoch() == leader.epoch() && test.test(leader, role)));
        }

        long truncating() {
            return cuts.stream().map(cut -> cut.cause().broker()).distinct().count();
        }

        Stream<List<Integer>> isrs() {
            return index.leaders().inSyncBetween(key, 0, Long.MAX_VALUE).stream();
        }

        boolean electedDuring(String kind) {
            return index.faults().all().stream()
                    .filter(fault ->
                            fault.kind().equals(kind) && fault.witness().isPresent())
                    .anyMatch(fault ->
                            elections.stream().anyMatch(leader -> fault.activeBetween(leader.time(), leader.time())));
        }

        boolean anyRecord(BiPredicate<Records, Integer> test) {
            return IntStream.range(0, records.size()).anyMatch(row -> test.test(records, row));
        }

        boolean transactionAcross(String partition) {
            Transactions all = index.transactions();
            return index.leaders().of(partition).stream()
                    .anyMatch(change -> IntStream.range(0, all.size())
                            .anyMatch(one -> !all.single(one)
                                    && all.invoked(one) < change.index()
                                    && change.index() < all.completed(one)));
        }
    }
}
