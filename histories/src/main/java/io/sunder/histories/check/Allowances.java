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
 * What the contract allows in a key: which anomaly, by which clause, and what must have been observed for that. A clause that
 * depends on an election applies only where the observer saw one at the right time: acks=1 loses records when the leader
 * changes after it acknowledged them, never else.
 */
final class Allowances {
    private static final String COMPACTION = "cleanup-policy=compact: older records of a record key may go";

    private final KeyCheck key;
    private final Contract contract;
    private final ClusterContext cluster;
    private @Nullable Map<Long, NavigableSet<Integer>> givenUp;
    private @Nullable RowsByOffset lost;

    Allowances(KeyCheck key) {
        this.key = key;
        this.contract = key.contract();
        this.cluster = key.cluster();
    }

    /** What allows that an acknowledged record, which nobody read, is not there. */
    Optional<String> loss(int row, long shown) {
        Records records = key.records();
        return loss(row, records.offset(row), records.completed(row), shown);
    }

    /**
     * The same of a record that may have been elsewhere, or acknowledged by something else. acks=1 promises a record as long as
     * its leader leads and keeps its disk, and what was replicated besides (javadoc of acks in ProducerConfig); an
     * acknowledgement of a transaction always waited for all in sync.
     *
     * @param offset where it was, or {@link Event#UNKNOWN_OFFSET}
     * @param acked index of its acknowledgement
     * @param shown index of the event that shows the loss
     */
    Optional<String> loss(int row, long offset, long acked, long shown) {
        Acks acks = key.acks(row);
        long invoked = key.records().invoked(row);
        if (acks == Acks.NONE) {
            return Optional.of("acks=0: nothing is promised");
        }
        if (acks == Acks.LEADER) {
            Optional<String> clause = cluster.succession(key.name(), invoked, shown)
                    .filter(found -> !committed(offset, invoked, found.change().time()))
                    .filter(found -> !outlived(offset, invoked, found.change().time()))
                    .map(found -> "acks=1: " + found.phrase() + relation(found, acked))
                    .or(() -> cluster.leaderLostDisk(key.name(), acked, shown)
                            .filter(fault -> !committed(offset, invoked, fault.beginTime()))
                            .filter(fault -> !outlived(offset, invoked, fault.beginTime()))
                            .map(fault -> "acks=1: fault " + fault.words() + " took the leader's disk"));
            if (clause.isPresent()) {
                return clause;
            }
        }
        return lossOfCommitted(offset, invoked, acked, shown);
    }

    private String relation(Succession succession, long acked) {
        if (!succession.unaware().isEmpty()) {
            return "";
        }
        return succession.change().index() > acked
                ? ", after the ack at " + cluster.when(acked)
                : ", while the send was under way";
    }

    /** Whether something showed before a time that a record which was sent at an event was replicated to all in sync. */
    private boolean committed(long offset, long sent, long time) {
        long shown = offset == Event.UNKNOWN_OFFSET ? Long.MAX_VALUE : key.log().replicatedAt(offset);
        return shown > sent && cluster.wellBefore(shown, time);
    }

    /**
     * Whether a later record, which was there before a time, is still there. Elections, truncation and lost disks take
     * the end of a log and never its middle, for followers copy and truncate in order (KIP-101, KIP-279).
     * One that was there before this record was sent proves nothing: it is of another leader's log, and that leader may be elected again.
     */
    private boolean outlived(long offset, long sent, long time) {
        long since = offset == Event.UNKNOWN_OFFSET ? Long.MAX_VALUE : key.log().outlivedSince(offset);
        return since > sent && cluster.wellBefore(since, time);
    }

    /**
     * What allows that the log went back behind what had been read, that is, replicated to the ISR: an offset is used
     * again, a marker is gone. Deletion is not among it: see {@link #deletion}.
     */
    Optional<String> lossOfCommitted(long from, long shown) {
        return lossOfCommitted(Event.UNKNOWN_OFFSET, from, from, shown);
    }

    /**
     * The same for one committed record.
     *
     * @param known index of an event at which the record was on all replicas in sync
     */
    Optional<String> lossOfCommitted(long offset, long invoked, long known, long shown) {
        return lossOfCommitted(key.name(), time -> outlived(offset, invoked, time), invoked, known, shown);
    }

    /** What allows that a group no longer has what it committed: its own topic lost it, if the observer watched that one. */
    Optional<String> lossOfCommit(long committed, long shown) {
        if (cluster.createdAnew(key.name(), committed, shown)) {
            return Optional.of("the topic was deleted and created anew, so its old offsets mean nothing");
        }
        List<String> partitions = cluster.offsetsPartitions();
        return partitions.isEmpty()
                ? lossOfCommitted(committed, shown)
                : partitions.stream()
                        .flatMap(name -> lossOfCommitted(name, time -> false, committed, committed, shown).stream())
                        .findFirst();
    }

    /** @param outlived whether something behind the missing record was there at a time and stayed */
    private Optional<String> lossOfCommitted(
            String name, LongPredicate outlived, long invoked, long known, long shown) {
        Optional<String> unclean = uncleanElection(name, invoked, known, shown)
                .filter(change -> !outlived.test(change.time()))
                .map(change -> (contract.uncleanLeaderElection()
                                ? "unclean-leader-election=true: "
                                : "an unclean election was ordered: ")
                        + ClusterContext.phrase(change));
        return unclean.or(() -> lostDisks(name, outlived, invoked, shown));
    }

    /**
     * What allows that a record is gone which a replica still showed after the unclean election, or after all who count had lost their
     * disks: it had not heard of that yet, as after a pause. So it counts when the record was sent.
     *
     * @param seen index of the event that showed the record
     */
    Optional<String> lossHeardOfLate(int row, long offset, long seen, long shown) {
        long invoked = key.records().invoked(row);
        return invoked == Records.NONE || key.log().keeps(row, offset)
                ? Optional.empty()
                : lossOfCommitted(offset, invoked, seen, shown);
    }

    /**
     * What allows that a position goes back between two events: the log did, or a replica that heard late of it had shown a record
     * between the two offsets that is lost.
     *
     * @param from the position at the event {@code seen}: the offset behind the last record
     * @param to the one at the event {@code shown}
     */
    Optional<String> stepBack(long from, long seen, long to, long shown) {
        return lossOfCommitted(seen, shown)
                .or(() -> IntStream.range(lost().firstAtOrBeyond(to), lost().firstAtOrBeyond(from))
                        .map(lost()::row)
                        .mapToObj(row -> lossHeardOfLate(row, key.records().offset(row), seen, shown))
                        .flatMap(Optional::stream)
                        .findFirst());
    }

    /** The checkers that find losses run before those that ask. */
    private RowsByOffset lost() {
        if (lost == null) {
            lost = new RowsByOffset(
                    key.records(),
                    row -> key.explained().lost(row) && key.records().offset(row) != Event.UNKNOWN_OFFSET);
        }
        return lost;
    }

    private Optional<String> lostDisks(String name, LongPredicate outlived, long invoked, long shown) {
        return cluster.allCopiesLost(name, invoked, shown, contract)
                .filter(loss -> !outlived.test(loss.time()))
                .map(loss -> (loss.nodes().size() < contract.minInsyncReplicas()
                                ? "eligible-leader-replicas=false, so that the last one in sync alone keeps the records (KIP-966): "
                                : "min-insync-replicas=" + contract.minInsyncReplicas() + ": ")
                        + loss.words());
    }

    /**
     * An unclean election between two events, where the contract allows one, or where one was ordered and nobody claims more
     * than was in effect.
     */
    private Optional<LeaderChange> uncleanElection(String name, long from, long known, long shown) {
        if (contract.uncleanLeaderElection()) {
            return cluster.uncleanElection(name, from, known, shown);
        }
        boolean claimed = key.history().header().flatMap(HistoryHeader::claim).isPresent();
        return claimed ? Optional.empty() : cluster.orderedElection(name, from, known, shown);
    }

    /**
     * What allows that a record is not where it was, though the log goes on beyond it. Deletion explains gaps alone: it neither
     * lowers the end of the log nor puts another value at an offset. Retention takes the oldest records only, so whoever finds an
     * older one afterwards disproves it.
     *
     * @param kind how a reader came across the gap
     * @param shown index of the event that shows it
     */
    Optional<String> deletion(long offset, Gaps.Kind kind, long shown) {
        if (contract.cleanupPolicy() == CleanupPolicy.COMPACT) {
            return Optional.of(COMPACTION);
        }
        return kind == Gaps.Kind.WITHIN_POLL ? Optional.empty() : retention(offset, shown);
    }

    /** What allows that a log begins behind an offset, as an event shows. */
    Optional<String> retention(long offset, long shown) {
        return contract.retention() == RecordRetention.LIMITED && !key.index().beganBelow(offset, shown)
                ? Optional.of("retention=limited: the oldest records may have been deleted")
                : Optional.empty();
    }

    /**
     * What allows that a record is there twice. Idempotence ends where a producer gives up on a record (javadoc of KafkaProducer): it
     * raises its epoch, and sends what was in flight behind that record as if it were new (KAFKA-14034).
     *
     * @param shown index of the event that shows the second copy
     */
    Optional<String> duplicate(int row, long shown) {
        return retried("a retry may write a record twice")
                .or(() -> givenUpBefore(row, shown)
                        .map(earlier -> "its producer gave up on value " + key.value(earlier) + " ("
                                + key.at(key.records().completed(earlier))
                                + "), and may send again what was in flight behind it (KAFKA-14034)"));
    }

    /** An earlier record of the same producer that ended with an error while this one was in flight. */
    private Optional<Integer> givenUpBefore(int row, long shown) {
        Records records = key.records();
        long until = records.completed(row) == Records.NONE ? shown : Math.min(shown, records.completed(row));
        // A producer answers for the records of one partition in their order, so the search can end at the first that
        // is too old.
        return givenUp()
                .getOrDefault(key.index().notes().producer(row), Collections.emptyNavigableSet())
                .headSet(row, false)
                .descendingSet()
                .stream()
                .takeWhile(earlier -> records.completed(earlier) > records.invoked(row))
                .filter(earlier -> records.completed(earlier) < until)
                .findFirst();
    }

    /** By producer, the rows of the sends that ended with an error. Most keys have no duplicate, and never ask. */
    private Map<Long, NavigableSet<Integer>> givenUp() {
        if (givenUp == null) {
            Records records = key.records();
            givenUp = new HashMap<>();
            for (int row = 0; row < records.size(); row++) {
                long producer = key.index().notes().producer(row);
                if (producer != Event.UNKNOWN_PRODUCER
                        && !records.acked(row)
                        && records.completed(row) != Records.NONE) {
                    givenUp.computeIfAbsent(producer, none -> new TreeSet<>()).add(row);
                }
            }
        }
        return givenUp;
    }

    /** What allows that of two sends in flight at once the later one got the smaller offset. */
    Optional<String> orderOfSendsInFlight() {
        return retried("a retry may be written after later sends");
    }

    private Optional<String> retried(String effect) {
        return contract.idempotence() || !contract.retries()
                ? Optional.empty()
                : Optional.of("idempotence=false: " + effect);
    }

    /** What allows that a record of a transaction that aborted was read. */
    Optional<String> abortedRead() {
        return contract.isolation() == Isolation.READ_UNCOMMITTED
                ? Optional.of("isolation=read_uncommitted: aborted records are visible")
                : Optional.empty();
    }

    /** What allows that a record was read before its transaction's commit was requested. */
    static Optional<String> precommittedRead(Contract contract) {
        return contract.isolation() == Isolation.READ_UNCOMMITTED
                ? Optional.of("isolation=read_uncommitted: what an open transaction wrote is visible")
                : Optional.empty();
    }

    /**
     * What allows that a smaller offset was acknowledged after a larger one: offsets are used again after the end of a log was lost, and
     * with it what had stood there.
     *
     * @param before the record that got the larger offset
     * @param after the one that was sent later
     */
    Optional<String> offsetReuse(int before, int after) {
        Records records = key.records();
        long from = records.invoked(before);
        long shown = records.completed(after);
        long last = records.offset(before) - 1; // the record itself counts, too
        if (key.acks(before) != Acks.ALL) {
            Optional<Succession> change = cluster.succession(key.name(), from, shown)
                    .filter(found -> !outlived(last, from, found.change().time()));
            if (change.isPresent()) {
                return change.map(found -> "acks=" + key.acks(before).json() + ": " + found.phrase());
            }
        }
        return lossOfCommitted(last, from, from, shown);
    }

    /**
     * What allows an end offset that does not cover a record.
     *
     * @param acked index of the record's acknowledgement
     */
    Optional<String> staleEndOffset(long acked, long asked, long answered) {
        return cluster.deposedLeader(key.name(), acked, asked, answered)
                .map(found -> "an old leader answers with what it has: " + found.phrase());
    }
}
