package io.sunder.histories.check;

import io.sunder.histories.check.ClusterContext.Succession;
import io.sunder.histories.check.ObservedLeaders.LeaderChange;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.Contract.CleanupPolicy;
import io.sunder.histories.history.Contract.Isolation;
import io.sunder.histories.history.Contract.RecordRetention;
import io.sunder.histories.history.Event;
import io.sunder.histories.history.HistoryHeader;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which anomalies the contract allows in a partition. Each method returns the clause that allows an anomaly, or
 * empty for a violation. A clause that depends on an election applies only if the observer recorded one at the right
 * time: for example, acks=1 can lose a record only if the leader changes after acknowledging it.
 */
final class Allowances {
    private static final String COMPACTION = "cleanup-policy=compact: older records with the same key may be removed";

    private final PartitionCheck partition;
    private final Contract contract;
    private final ClusterContext cluster;
    private @Nullable Map<Long, NavigableSet<Integer>> abandonedSends;
    private @Nullable RowsByOffset lost;

    Allowances(PartitionCheck partition) {
        this.partition = partition;
        this.contract = partition.contract();
        this.cluster = partition.cluster();
    }

    /** Returns the clause that allows the loss of an acknowledged record that was never read. */
    Optional<String> loss(int row, long detectedEvent) {
        Records records = partition.records();
        return loss(row, records.offset(row), records.completed(row), detectedEvent);
    }

    /**
     * Returns the clause that allows the loss of a record with an explicit offset and acknowledgement. acks=1
     * guarantees a record only if it was replicated, or while its leader stays leader and keeps its disk (Javadoc of
     * acks in ProducerConfig). A transaction's acknowledgement always waits for the full ISR.
     *
     * @param offset the record's offset, or {@link Event#UNKNOWN_OFFSET}
     * @param acked index of the acknowledgement
     * @param detectedEvent index of the event that reveals the loss
     */
    Optional<String> loss(int row, long offset, long acked, long detectedEvent) {
        Acks acks = partition.acks(row);
        long invoked = partition.records().invoked(row);
        if (acks == Acks.NONE) {
            return Optional.of("acks=0: delivery is not guaranteed");
        }
        if (acks == Acks.LEADER) {
            Optional<String> clause = cluster.succession(partition.name(), invoked, detectedEvent)
                    .filter(found -> !committed(offset, invoked, found.change().time()))
                    .filter(found ->
                            !laterRecordSurvived(offset, invoked, found.change().time()))
                    .map(found -> "acks=1: " + found.describe() + describeTiming(found, acked))
                    .or(() -> cluster.leaderLostDisk(partition.name(), acked, detectedEvent)
                            .filter(fault -> !committed(offset, invoked, fault.beginTime()))
                            .filter(fault -> !laterRecordSurvived(offset, invoked, fault.beginTime()))
                            .map(fault ->
                                    "acks=1: fault " + fault.describe() + " destroyed data on the leader's disk"));
            if (clause.isPresent()) {
                return clause;
            }
        }
        return lossOfCommitted(offset, invoked, acked, detectedEvent);
    }

    private String describeTiming(Succession succession, long acked) {
        if (!succession.staleLeaderReason().isEmpty()) {
            return "";
        }
        return succession.change().index() > acked
                ? ", after the ack at " + cluster.formatTime(acked)
                : ", while the send was in flight";
    }

    /** Returns whether the record sent at event {@code sent} was observed on the full ISR before the given time. */
    private boolean committed(long offset, long sent, long time) {
        long detectedEvent = offset == Event.UNKNOWN_OFFSET
                ? Long.MAX_VALUE
                : partition.log().replicatedAt(offset);
        return detectedEvent > sent && cluster.wellBefore(detectedEvent, time);
    }

    /**
     * Returns whether a later record that existed before the given time is still in the log. Elections, truncations and
     * disk losses remove only a suffix of a log, because followers replicate and truncate in order (KIP-101, KIP-279).
     * A record that existed before this one was sent proves nothing: it belongs to another leader's log, and that
     * leader may be re-elected.
     */
    private boolean laterRecordSurvived(long offset, long sent, long time) {
        long since = offset == Event.UNKNOWN_OFFSET
                ? Long.MAX_VALUE
                : partition.log().laterRecordSurvivedSince(offset);
        return since > sent && cluster.wellBefore(since, time);
    }

    /**
     * Returns the clause that allows the truncation of committed data, which shows as a reused offset or a missing
     * marker. For retention and compaction, see {@link #deletion}.
     */
    Optional<String> lossOfCommitted(long from, long detectedEvent) {
        return lossOfCommitted(Event.UNKNOWN_OFFSET, from, from, detectedEvent);
    }

    /**
     * Returns the clause that allows the loss of one committed record.
     *
     * @param replicatedEvent index of an event at which the record was on all in-sync replicas
     */
    Optional<String> lossOfCommitted(long offset, long invoked, long replicatedEvent, long detectedEvent) {
        return lossOfCommitted(
                partition.name(),
                time -> laterRecordSurvived(offset, invoked, time),
                invoked,
                replicatedEvent,
                detectedEvent);
    }

    /**
     * Returns the clause that allows the loss of a group's offset commit. Uses the offsets topic if it was observed.
     */
    Optional<String> lossOfCommit(long committed, long detectedEvent) {
        if (cluster.wasRecreated(partition.name(), committed, detectedEvent)) {
            return Optional.of("the topic was deleted and recreated, so its old offsets are obsolete");
        }
        List<String> partitions = cluster.offsetsPartitions();
        return partitions.isEmpty()
                ? lossOfCommitted(committed, detectedEvent)
                : partitions.stream()
                        .flatMap(name ->
                                lossOfCommitted(name, time -> false, committed, committed, detectedEvent).stream())
                        .findFirst();
    }

    /**
     * Returns the clause that allows the loss of committed data in the named partition.
     *
     * @param laterRecordSurvived tests whether a later record existed at a given time and survived
     */
    private Optional<String> lossOfCommitted(
            String name, LongPredicate laterRecordSurvived, long invoked, long replicatedEvent, long detectedEvent) {
        Optional<String> unclean = uncleanElection(name, invoked, replicatedEvent, detectedEvent)
                .filter(change -> !laterRecordSurvived.test(change.time()))
                .map(change -> (contract.uncleanLeaderElection()
                                ? "unclean-leader-election=true: "
                                : "an unclean election was requested: ")
                        + ClusterContext.describe(change));
        return unclean.or(() -> lostDisks(name, laterRecordSurvived, invoked, detectedEvent));
    }

    /**
     * Returns the clause that allows the loss of a record that a replica still had after an unclean election, or after
     * the loss of all required copies. Such a replica truncates late, for example after a pause, so the record's send
     * time decides.
     *
     * @param observedEvent index of the event that observed the record
     */
    Optional<String> delayedTruncation(int row, long offset, long observedEvent, long detectedEvent) {
        long invoked = partition.records().invoked(row);
        return invoked == Records.NONE || partition.log().keeps(row, offset)
                ? Optional.empty()
                : lossOfCommitted(offset, invoked, observedEvent, detectedEvent);
    }

    /**
     * Returns the clause that allows a position to move backwards between two events: committed data was truncated, or
     * a replica that truncated late had exposed a lost record between the two offsets.
     *
     * @param from the position at {@code observedEvent}, that is, the offset after the last record
     * @param to the position at {@code detectedEvent}
     */
    Optional<String> positionRegression(long from, long observedEvent, long to, long detectedEvent) {
        return lossOfCommitted(observedEvent, detectedEvent)
                .or(() -> IntStream.range(lost().firstAtOrBeyond(to), lost().firstAtOrBeyond(from))
                        .map(lost()::row)
                        .mapToObj(row ->
                                delayedTruncation(row, partition.records().offset(row), observedEvent, detectedEvent))
                        .flatMap(Optional::stream)
                        .findFirst());
    }

    /** Returns the lost records. The checkers that detect losses must already have run. */
    private RowsByOffset lost() {
        if (lost == null) {
            lost = new RowsByOffset(
                    partition.records(),
                    row -> partition.reportedRecords().lost(row)
                            && partition.records().offset(row) != Event.UNKNOWN_OFFSET);
        }
        return lost;
    }

    private Optional<String> lostDisks(
            String name, LongPredicate laterRecordSurvived, long invoked, long detectedEvent) {
        return cluster.allCopiesLost(name, invoked, detectedEvent, contract)
                .filter(loss -> !laterRecordSurvived.test(loss.time()))
                .map(loss -> (loss.nodes().size() < contract.minInsyncReplicas()
                                ? "eligible-leader-replicas=false, so the last ISR member holds the only guaranteed copy (KIP-966): "
                                : "min-insync-replicas=" + contract.minInsyncReplicas() + ": ")
                        + loss.describe());
    }

    /**
     * Returns an unclean election between two events if the contract allows unclean elections, or if a fault requested
     * it and the history claims no stricter contract.
     */
    private Optional<LeaderChange> uncleanElection(String name, long from, long replicatedEvent, long detectedEvent) {
        if (contract.uncleanLeaderElection()) {
            return cluster.uncleanElection(name, from, replicatedEvent, detectedEvent);
        }
        boolean claimed =
                partition.history().header().flatMap(HistoryHeader::claim).isPresent();
        return claimed ? Optional.empty() : cluster.requestedElection(name, from, replicatedEvent, detectedEvent);
    }

    /**
     * Returns the clause that allows a record to be missing from a log that continues beyond it. Deletion explains only
     * gaps: it never lowers the end offset or puts another value at an offset. Retention deletes the oldest records
     * first, so a later read of an older record rules it out.
     *
     * @param kind how a reader encountered the gap
     * @param detectedEvent index of the event that reveals the gap
     */
    Optional<String> deletion(long offset, Gaps.Kind kind, long detectedEvent) {
        if (contract.cleanupPolicy() == CleanupPolicy.COMPACT) {
            return Optional.of(COMPACTION);
        }
        return kind == Gaps.Kind.WITHIN_POLL ? Optional.empty() : retention(offset, detectedEvent);
    }

    /** Returns the clause that allows the log start offset to be above an offset at the given event. */
    Optional<String> retention(long offset, long detectedEvent) {
        return contract.retention() == RecordRetention.LIMITED
                        && !partition.index().logStartedBelow(offset, detectedEvent)
                ? Optional.of("retention=limited: the oldest records may have been deleted")
                : Optional.empty();
    }

    /**
     * Returns the clause that allows a duplicate. Idempotence no longer holds once a producer gives up on a record
     * (Javadoc of KafkaProducer): it bumps its epoch, and resends the later in-flight records as new ones
     * (KAFKA-14034).
     *
     * @param detectedEvent index of the event that reveals the second copy
     */
    Optional<String> duplicate(int row, long detectedEvent) {
        return retried("a retry may write a record twice")
                .or(() -> earlierAbandonedSend(row, detectedEvent)
                        .map(earlier -> "its producer gave up on value " + partition.value(earlier) + " ("
                                + partition.at(partition.records().completed(earlier))
                                + "), and may resend the records that were in flight after it (KAFKA-14034)"));
    }

    /** Returns an earlier record of the same producer that completed with an error while this record was in flight. */
    private Optional<Integer> earlierAbandonedSend(int row, long detectedEvent) {
        Records records = partition.records();
        long until = records.completed(row) == Records.NONE
                ? detectedEvent
                : Math.min(detectedEvent, records.completed(row));
        // A producer completes the sends to one partition in order, so the search can stop at the first that is too
        // old.
        return abandonedSends()
                .getOrDefault(partition.index().sendAttributes().producer(row), Collections.emptyNavigableSet())
                .headSet(row, false)
                .descendingSet()
                .stream()
                .takeWhile(earlier -> records.completed(earlier) > records.invoked(row))
                .filter(earlier -> records.completed(earlier) < until)
                .findFirst();
    }

    /**
     * Returns the rows of the sends that completed with an error, by producer. Computed lazily: duplicates are rare.
     */
    private Map<Long, NavigableSet<Integer>> abandonedSends() {
        if (abandonedSends == null) {
            Records records = partition.records();
            abandonedSends = new HashMap<>();
            for (int row = 0; row < records.size(); row++) {
                long producer = partition.index().sendAttributes().producer(row);
                if (producer != Event.UNKNOWN_PRODUCER
                        && !records.acked(row)
                        && records.completed(row) != Records.NONE) {
                    abandonedSends
                            .computeIfAbsent(producer, none -> new TreeSet<>())
                            .add(row);
                }
            }
        }
        return abandonedSends;
    }

    /** Returns the clause that allows two concurrent in-flight sends to be reordered. */
    Optional<String> inFlightReordering() {
        return retried("a retry may be written after later sends");
    }

    private Optional<String> retried(String effect) {
        return contract.idempotence() || !contract.retries()
                ? Optional.empty()
                : Optional.of("idempotence=false: " + effect);
    }

    /** Returns the clause that allows reading a record of an aborted transaction. */
    Optional<String> abortedRead() {
        return contract.isolation() == Isolation.READ_UNCOMMITTED
                ? Optional.of("isolation=read_uncommitted: aborted records are visible")
                : Optional.empty();
    }

    /** Returns the clause that allows reading a record before its transaction requested the commit. */
    static Optional<String> precommittedRead(Contract contract) {
        return contract.isolation() == Isolation.READ_UNCOMMITTED
                ? Optional.of("isolation=read_uncommitted: records of open transactions are visible")
                : Optional.empty();
    }

    /**
     * Returns the clause that allows a smaller offset to be acknowledged after a larger one. Offsets are reused after
     * the end of a log is lost.
     *
     * @param before the row of the record with the larger offset
     * @param after the row of the record that was sent later
     */
    Optional<String> offsetReuse(int before, int after) {
        Records records = partition.records();
        long from = records.invoked(before);
        long detectedEvent = records.completed(after);
        long last = records.offset(before) - 1; // include the record itself
        if (partition.acks(before) != Acks.ALL) {
            Optional<Succession> change = cluster.succession(partition.name(), from, detectedEvent)
                    .filter(found ->
                            !laterRecordSurvived(last, from, found.change().time()));
            if (change.isPresent()) {
                return change.map(found -> "acks=" + partition.acks(before).json() + ": " + found.describe());
            }
        }
        return lossOfCommitted(last, from, from, detectedEvent);
    }

    /**
     * Returns the clause that allows an end offset that does not include an acknowledged record.
     *
     * @param acked index of the record's acknowledgement
     */
    Optional<String> staleEndOffset(long acked, long requestEvent, long responseEvent) {
        return cluster.deposedLeader(partition.name(), acked, requestEvent, responseEvent)
                .map(found -> "a deposed leader may return a stale end offset: " + found.describe());
    }
}
