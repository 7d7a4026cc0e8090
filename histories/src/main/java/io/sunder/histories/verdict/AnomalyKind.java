package io.sunder.histories.verdict;

import static io.sunder.histories.history.Guarantee.ATOMICITY;
import static io.sunder.histories.history.Guarantee.AVAILABILITY;
import static io.sunder.histories.history.Guarantee.CONSISTENT_READS;
import static io.sunder.histories.history.Guarantee.DURABILITY;
import static io.sunder.histories.history.Guarantee.MONOTONIC_READS;
import static io.sunder.histories.history.Guarantee.NO_DUPLICATES;
import static io.sunder.histories.history.Guarantee.ORDER;
import static io.sunder.histories.history.Guarantee.PROCESSING;
import static io.sunder.histories.history.Guarantee.REPLICATION;

import io.sunder.histories.history.Guarantee;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;

/**
 * The kinds of anomaly that the checkers detect, in the order in which reports list them.
 *
 * <p>A kind describes an observation. It breaks one {@link Guarantee}. Whether it is a violation depends on the
 * contract; see {@link AnomalyClass}. The {@code G} names follow Adya, "Weak Consistency" (1999).
 * {@code docs/contributing/contract/anomalies.md} lists the class of each kind under each contract.
 */
public enum AnomalyKind implements AnomalySelector {
    PREMATURE_COMMIT(
            REPLICATION,
            Subject.TRACE,
            "premature-commit",
            "a broker treated records as committed that a member of the ISR lacked"),
    UNDER_REPLICATED_ACK(
            REPLICATION,
            Subject.TRACE,
            "under-replicated-ack",
            "a leader acknowledged records before min.insync.replicas replicas had them"),
    PREMATURE_END_OFFSET(
            REPLICATION,
            Subject.TRACE,
            "premature-end-offset",
            "a new leader treated its lagging high watermark as the end offset"),
    STALLED_HIGH_WATERMARK(
            AVAILABILITY,
            Subject.TRACE,
            "stalled-high-watermark",
            "a leader did not commit waiting records when its ISR shrank"),
    PREMATURE_ISR_JOIN(
            REPLICATION, Subject.TRACE, "premature-isr-join", "a replica joined the ISR without all committed records"),
    INELIGIBLE_ISR_JOIN(
            REPLICATION,
            Subject.TRACE,
            "ineligible-isr-join",
            "a broker joined the ISR while it was fenced, or by a stale request"),
    UNREGISTERED_ISR_JOIN(
            REPLICATION,
            Subject.TRACE,
            "unregistered-isr-join",
            "a restarted broker joined the ISR before it had registered"),
    INCOMPLETE_LEADER(REPLICATION, Subject.TRACE, "incomplete-leader", "an elected leader lacked committed records"),
    UNSAFE_TRUNCATION(
            REPLICATION,
            Subject.TRACE,
            "unsafe-truncation",
            "a replica truncated records below a known high watermark"),
    MISSED_TRUNCATION(
            REPLICATION,
            Subject.TRACE,
            "missed-truncation",
            "a follower kept a part of its log that diverges from the leader's"),
    WRONG_EPOCH_END(
            REPLICATION,
            Subject.TRACE,
            "wrong-epoch-end",
            "a leader misinformed a follower about the end of a leader epoch"),
    LOG_START_REGRESSION(
            REPLICATION, Subject.TRACE, "log-start-regression", "a replica's log start offset fell without a crash"),
    UNFENCED_FETCH(
            REPLICATION,
            Subject.TRACE,
            "unfenced-fetch",
            "a leader served a follower that was in an earlier leader epoch"),
    FORGOTTEN_PRODUCER_ID(
            AVAILABILITY,
            Subject.TRACE,
            "forgotten-producer-id",
            "a coordinator rejected the id that replaced an exhausted producer id"),
    DUAL_LEADERSHIP(
            REPLICATION, Subject.TRACE, "dual-leadership", "two brokers acted as the leader in one leader epoch"),
    INELIGIBLE_LEADER(
            REPLICATION,
            Subject.TRACE,
            "ineligible-leader",
            "the controller elected a broker that was fenced or shutting down"),
    PREMATURE_REASSIGNMENT(
            REPLICATION,
            Subject.TRACE,
            "premature-reassignment",
            "a reassignment completed before its replicas were in sync"),
    STALLED_REASSIGNMENT(
            AVAILABILITY,
            Subject.TRACE,
            "stalled-reassignment",
            "a reassignment never completed, although its replicas were in sync"),
    LOST_WRITE(DURABILITY, "lost-write", "an acknowledged record is missing from the log"),
    VANISHED_READ(DURABILITY, "vanished-read", "a record that was read is missing from a later complete read"),
    INCONSISTENT_OFFSETS(CONSISTENT_READS, "inconsistent-offsets", "two different values have the same offset"),
    DUPLICATE(NO_DUPLICATES, "duplicate", "the same value appears at two offsets"),
    PHANTOM(CONSISTENT_READS, "phantom", "a value was read but never sent"),
    G1A(ATOMICITY, "G1a", "a value was read although its send failed or its transaction aborted"),
    PRECOMMITTED_READ(ATOMICITY, "precommitted-read", "a value was read before its transaction requested the commit"),
    TORN_TXN(ATOMICITY, "torn-txn", "some writes of a transaction are visible and others are missing"),
    POLL_SKIP(CONSISTENT_READS, "poll-skip", "a consumer skipped a visible record between two polls"),
    INT_POLL_SKIP(CONSISTENT_READS, "int-poll-skip", "a consumer skipped a visible record within one poll"),
    NONMONOTONIC_POLL(MONOTONIC_READS, "nonmonotonic-poll", "a consumer's position moved backwards between two polls"),
    INT_NONMONOTONIC_POLL(MONOTONIC_READS, "int-nonmonotonic-poll", "offsets decrease within one poll"),
    LOST_COMMIT(PROCESSING, "lost-commit", "a group did not continue at its committed offset"),
    GROUP_SKIP(PROCESSING, "group-skip", "a group skipped a visible record, and none of its members received it"),
    REVOKED_READ(PROCESSING, "revoked-read", "a group member received records of a partition that it had given up"),
    TWICE_PROCESSED(NO_DUPLICATES, "twice-processed", "two committed transactions of a group consumed the same record"),
    LOST_PROCESSING(
            PROCESSING, "lost-processing", "a group's transactions skipped a record, and none of them consumed it"),
    LOST_RESULT(
            PROCESSING,
            Subject.APPLICATION,
            "lost-result",
            "an application finished an input, and its result is missing"),
    DUPLICATE_RESULT(
            NO_DUPLICATES,
            Subject.APPLICATION,
            "duplicate-result",
            "an application produced a result more often than expected"),
    CONFLICTING_RESULT(
            NO_DUPLICATES,
            Subject.APPLICATION,
            "conflicting-result",
            "the duplicates of an application's result differ in content"),
    UNEXPECTED_RESULT(
            PROCESSING,
            Subject.APPLICATION,
            "unexpected-result",
            "an application produced a result with an unexpected id or content"),
    REORDERED_RESULT(
            ORDER,
            Subject.APPLICATION,
            "reordered-result",
            "the results of one input key are not in the order of their inputs"),
    APPLICATION_STALL(
            AVAILABILITY,
            Subject.APPLICATION,
            "application-stall",
            "an application does not advance, or keeps exiting, although the cluster has recovered"),
    COMMIT_AHEAD(PROCESSING, "commit-ahead", "a group committed an offset beyond the records that it had received"),
    NONMONOTONIC_SEND(ORDER, "nonmonotonic-send", "the offsets or sequence numbers of one producer are out of order"),
    INT_NONMONOTONIC_SEND(
            ORDER, "int-nonmonotonic-send", "offsets decrease within one operation that sent several records"),
    INT_SEND_SKIP(ORDER, "int-send-skip", "another client's record lies between two records of one transaction"),
    REALTIME_REORDER(
            ORDER,
            "realtime-reorder",
            "a send received a smaller offset than a send that was acknowledged before it started"),
    INCOMPLETE_FLUSH(
            ORDER, "incomplete-flush", "a flush returned before an earlier send of its producer had completed"),
    END_OFFSET_REGRESSION(MONOTONIC_READS, "end-offset-regression", "the end offsets returned to one client decrease"),
    STALE_END_OFFSET(
            CONSISTENT_READS, "stale-end-offset", "an end offset does not include a previously committed record"),
    UNSTABLE_END_OFFSET(
            ATOMICITY, "unstable-end-offset", "an end offset under read_committed lies beyond an open transaction"),
    G1C(ATOMICITY, "G1c", "a cycle of transactions in which each read a record of the previous one"),
    G1C_PROCESS(ATOMICITY, "G1c-process", "a G1c cycle that includes a process-order dependency"),
    G1C_REALTIME(ATOMICITY, "G1c-realtime", "a G1c cycle that includes a real-time dependency"),
    HIGH_WATERMARK_REGRESSION(
            REPLICATION, "high-watermark-regression", "a replica's high watermark decreased without a restart"),
    COMMITTED_TRUNCATION(
            DURABILITY, "committed-truncation", "a replica lost records that were below its high watermark"),
    REPLICA_DIVERGENCE(
            REPLICATION,
            "replica-divergence",
            "a replica's committed records differ from another replica's, or from what clients saw"),
    INCOMPLETE_ISR_MEMBER(REPLICATION, "incomplete-isr-member", "a member of the ISR lacks committed records"),
    ACK_BELOW_MIN_ISR(
            REPLICATION,
            "ack-below-min-isr",
            "a send with acks=all was acknowledged with fewer copies than min.insync.replicas"),
    COMMIT_BELOW_MIN_ISR(
            REPLICATION,
            "commit-below-min-isr",
            "the high watermark passed a record with fewer copies than min.insync.replicas"),
    EPOCH_REGRESSION(REPLICATION, "epoch-regression", "the leader epochs in a log decrease"),
    EPOCH_FORK(REPLICATION, "epoch-fork", "one leader epoch has two leaders"),
    LOST_METADATA(
            REPLICATION,
            Subject.NODE,
            "lost-metadata",
            "a broker's metadata lacks a committed change, although it has a later one"),
    STALE_VOTERS(
            REPLICATION,
            Subject.NODE,
            "stale-voters",
            "the active controller uses another voter set than the one in its log"),
    REMOVED_LEADER(
            REPLICATION,
            Subject.NODE,
            "removed-leader",
            "a controller kept leading after its removal from the voters was committed"),
    STALLED_METADATA(
            AVAILABILITY,
            Subject.NODE,
            "stalled-metadata",
            "after the last heal, a node received no metadata changes while its peers did"),
    METADATA_DIVERGENCE(
            REPLICATION,
            Subject.NODE,
            "metadata-divergence",
            "after the last heal, a broker's metadata kept differing from the metadata log"),
    MISPLACED_REPLICA(
            REPLICATION,
            Subject.NODE,
            "misplaced-replica",
            "after the last heal, a replica stayed in another log directory than the controller has recorded"),
    STALLED_MOVE(
            AVAILABILITY,
            Subject.NODE,
            "stalled-move",
            "after the last heal, a move between log directories neither completed nor advanced"),
    OFFLINE_LOG_DIR(
            AVAILABILITY,
            Subject.NODE,
            "offline-log-dir",
            "a broker took a log directory offline although no fault explains it"),
    NODE_EXIT(AVAILABILITY, Subject.NODE, "node-exit", "a node exited although Sunder did not terminate it"),
    FATAL_ERROR(
            AVAILABILITY,
            Subject.CLIENT,
            "fatal-error",
            "a Java client failed with an error that Kafka does not permit for the operation"),
    NO_PROGRESS(
            AVAILABILITY, "no-progress", "after the last heal, something stayed stalled while its peers were served"),
    HANGING_TRANSACTION(
            AVAILABILITY,
            "hanging-transaction",
            "a transaction that has ended still holds back the last stable offset"),
    UNAVAILABLE(AVAILABILITY, "unavailable", "a partition was unavailable for longer than the scenario permits"),
    SLOW_SENDS(AVAILABILITY, "slow-sends", "a percentile of the latency of sends was higher than the scenario permits"),
    FOLLOWER_LAG(
            AVAILABILITY, Subject.NODE, "follower-lag", "a follower fell further behind than the scenario permits"),
    OUT_OF_ISR(
            AVAILABILITY,
            Subject.NODE,
            "out-of-isr",
            "a follower was outside the ISR for longer than the scenario permits"),
    SLOW_CATCH_UP(
            AVAILABILITY,
            Subject.NODE,
            "slow-catch-up",
            "a follower took longer to catch up after a heal than the scenario permits"),
    UNSEEN(DURABILITY, "unseen", "an acknowledged record was never consumed, and no consumer read past it"),
    LEGAL_LOSS(DURABILITY, "legal-loss", "an acknowledged record was lost in a way that the contract allows"),
    REDELIVERY(NO_DUPLICATES, "redelivery", "a record was redelivered in a way that the contract allows");

    /** Where the findings of a kind are located, and what proves them. */
    private enum Subject {
        PARTITION,
        TRACE,
        NODE,
        CLIENT,
        APPLICATION
    }

    private final Guarantee guarantee;
    private final Subject subject;
    private final String json;
    private final String description;

    AnomalyKind(Guarantee guarantee, String json, String description) {
        this(guarantee, Subject.PARTITION, json, description);
    }

    AnomalyKind(Guarantee guarantee, Subject subject, String json, String description) {
        this.guarantee = guarantee;
        this.subject = subject;
        this.json = json;
        this.description = description;
    }

    /** Returns the name used in files and on the command line, for example {@code lost-write}. */
    @Override
    public String json() {
        return json;
    }

    @Override
    public Guarantee guarantee() {
        return guarantee;
    }

    @Override
    public boolean includes(AnomalyKind kind) {
        return kind == this;
    }

    /** Returns the kind whose {@link #json()} name equals the argument (case-sensitive), or empty if there is none. */
    public static Optional<AnomalyKind> named(String json) {
        return Arrays.stream(values()).filter(kind -> kind.json.equals(json)).findFirst();
    }

    /** Returns a one-line description in lower case, without a final period. */
    public String description() {
        return description;
    }

    /** Returns whether this kind is a replication invariant, which the protocol trace proves and not the history. */
    public boolean isInvariant() {
        return subject == Subject.TRACE;
    }

    /** Returns whether this kind describes a record that was acknowledged and never read. */
    public boolean isAcknowledgedLoss() {
        return this == LOST_WRITE || this == LEGAL_LOSS || this == UNSEEN;
    }

    /** Returns whether this kind describes a record that clients no longer find, whether or not it had been read. */
    public boolean isLoss() {
        return this == LOST_WRITE || this == LEGAL_LOSS || this == VANISHED_READ;
    }

    /** Returns whether findings of this kind name a node, such as {@code broker-2}, in place of a partition. */
    public boolean concernsNode() {
        return subject == Subject.NODE;
    }

    /** Returns whether findings of this kind name a node or a client, such as {@code member-2}. */
    public boolean concernsProcess() {
        return subject == Subject.NODE || subject == Subject.CLIENT;
    }

    /**
     * Returns whether this kind describes the results of an application. Each of its examples stands for one extent.
     */
    public boolean concernsApplication() {
        return subject == Subject.APPLICATION;
    }

    /** Returns whether a log truncation can cause this kind of anomaly. */
    public boolean canResultFromTruncation() {
        return isAcknowledgedLoss()
                || EnumSet.of(
                                VANISHED_READ,
                                INCONSISTENT_OFFSETS,
                                TORN_TXN,
                                END_OFFSET_REGRESSION,
                                HIGH_WATERMARK_REGRESSION,
                                COMMITTED_TRUNCATION,
                                REPLICA_DIVERGENCE)
                        .contains(this);
    }

    /** The severity of an anomaly under the contract, in ascending order. Only a violation makes a verdict invalid. */
    public enum AnomalyClass {
        /** The anomaly is informational, and does not violate a guarantee. */
        NOTE,
        /** A clause of the contract allows the anomaly. It would be a violation under a stricter contract. */
        ALLOWED,
        /**
         * The anomaly is a violation unless something happened that the history does not record. The verdict is
         * unknown.
         */
        UNDECIDED,
        /** The anomaly violates a guarantee of the contract. */
        VIOLATION;

        /** Returns the name used in files: {@code note}, {@code allowed}, {@code undecided} or {@code violation}. */
        public String json() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
