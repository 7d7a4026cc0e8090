package io.sunder.harness.signature;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A statement about how a violation came about. A signature has a fact only if the evidence shows it. */
public enum Fact {
    APPENDED_WITH_SAME_SEQUENCE("the log has both copies with the same producer id, epoch and sequence number"),
    APPENDED_OUT_OF_SEQUENCE(
            "the log has both records in one producer epoch, with decreasing or different sequence numbers"),
    RESENT_IN_NEW_PRODUCER_EPOCH("the producer bumped its epoch, and resent the batches that were in flight"),
    FIRST_SEQUENCE_SKIPPED(
            "the producer's first batch in a leader's log had a sequence number above 0, and the producer had to resend"
                    + " an earlier one"),
    LATER_SEQUENCE_SKIPPED(
            "a leader appended a batch that did not follow its producer's previous batch in the log, and the producer had"
                    + " to resend one in between"),
    PREVIOUS_BATCH_DELETED("retention or a DeleteRecords request had deleted that previous batch"),
    RETRY_OLDER_THAN_FIVE_BATCHES(
            "the log had the batch that was resent first, and five or more later ones of its producer"),
    RETRY_AMONG_LAST_FIVE_BATCHES(
            "the log had the batch that was resent first, and fewer than five later ones of its producer"),
    PRODUCER_STATE_RELOADED("a leader of that time had restarted or truncated its log since it received that batch"),
    FIRST_COPY_DELETED("retention or a DeleteRecords request had deleted the first copy when the second was committed"),
    PRODUCER_STATE_KEPT("no leader of that time had restarted or truncated its log since it received that batch"),
    DEPOSED_LEADER_ACTIVE("a deposed leader that lacked later records was still in its old leader epoch"),
    CLIENT_MAY_REBOOTSTRAP("the client's metadata.recovery.strategy was not set to none"),
    SENT_WITHOUT_RETRIES("the producer had neither idempotence nor retries"),
    APPENDED_BY_REELECTED_LEADER(
            "another leader appended the later record, and then a leader of an earlier epoch, elected again, appended"
                    + " the earlier one"),
    RESENT_AFTER_SPLIT(
            "the producer split a batch that was rejected as too large, and then sent the earlier record after the later"
                    + " one"),
    SENT_TO_ANOTHER_PARTITION("the value was sent to another partition"),
    SEND_EXPIRED("its producer had given up on a send to this partition"),
    LEADER_MISSED_EPOCH(
            "a leader went from one of its epochs to the next without following the leader in between, whose log lacked"
                    + " the offset, and committed the offset afterwards"),
    LEADER_FORGOT_EXPANSION(
            "a leader applied the metadata record of its current partition epoch while an expansion of the ISR was"
                    + " pending, and then committed the offset without the new member"),
    REMOVED_ELR_MEMBER_ELECTED(
            "a leader that lacked the offset had been an eligible leader replica ever since a reassignment removed its"
                    + " replica"),
    ELR_WITHOUT_REPLICAS(
            "the partition has no leader, and a reassignment has removed all its eligible leader replicas"),
    TRUNCATED_TO_EARLIER_EPOCH(
            "a follower truncated the offset to the start of an earlier epoch of its leader, although the current epoch"
                    + " started beyond it"),
    ACKNOWLEDGED_AS_FOLLOWER("a deposed coordinator acknowledged an offset commit after it had become a follower"),
    REPLACED_BY_SHORTER_FUTURE_LOG(
            "a restarted broker replaced its log with the future log of an unfinished move, which lacked the offset"),
    SEGMENT_DELETED_AFTER_DISK_ERROR(
            "while the node's disk was failing, log recovery deleted a segment with the offset, or one of the metadata"
                    + " log of the node that exited"),
    GAP_KEPT_BY_RECOVERY(
            "a broker's log has a gap at the offset, and ended beyond it when the broker restarted after a loss of data"),
    CONTROLLER_DELETED_SEGMENT("while a controller's disk was failing, log recovery deleted a segment of its log"),
    READ_BEYOND_HIGH_WATERMARK_AFTER_MOVE(
            "a broker returned the offset to a consumer with a lower high watermark, which had not advanced beyond the"
                    + " end of a move between its log directories"),
    FLUSH_FAILED_AFTER_MOVE("the broker failed to flush offsets that it had already moved to another log directory"),
    MOVED_IN_EMPTY_EPOCH("the leader had replaced its log with a future log before it appended a record in its epoch"),
    FUTURE_LOG_BESIDE_CURRENT(
            "the broker that exited had found a future log in the same log directory as the partition's current log"),
    RECREATED_WHILE_DIR_FAILED(
            "while one of its log directories was failing, a broker that had had records of the partition began again"
                    + " with an empty log"),
    ADDED_REPLICA_NOT_REPORTED(
            "the metadata log has no directory for the replica, whose partition had been reassigned"),
    ADDED_AFTER_DIR_REPAIR(
            "after a failed log directory and a restart, the broker began the misplaced replica of a reassigned partition"
                    + " with an empty log, and did not move it"),
    REPEATED_MOVE_NOT_REPORTED(
            "the broker had begun several moves of the misplaced replica between its log directories, and completed the last"),
    FOLLOWER_STALLED_AFTER_SEGMENT_RESIZE(
            "a follower stayed behind its leader after the segment size of the topic was changed"),
    END_OFFSET_BELOW_EPOCH_START("a new leader returned an end offset below the start of its epoch"),
    HIGH_WATERMARK_CAUGHT_UP(
            "the followers may have fetched up to that start before the response, and every later request found the high watermark advanced"),
    HIGH_WATERMARK_STILL_BEHIND("the high watermark was still behind at that response, or at a later request"),
    VOTERS_IN_TRUNCATED_RANGE(
            "a node truncated its metadata log, and a voter set was committed at an offset that it had truncated"),
    QUORUM_LEADER_NOT_FETCHED(
            "a node kept fetching the metadata log from controllers that named another leader, and never from that leader"),
    LED_WITH_STALE_VOTERS("a controller led the quorum with a stale voter set, so that two leaders could commit"),
    LEADER_KNEW_ITS_REMOVAL("the controller reported a voter set without itself while it led"),
    MARKER_MISSING("the transaction has no marker in this partition"),
    PARTITION_WITHOUT_LEADER("the partition had no leader while the transaction ended"),
    LAST_PRODUCER_EPOCH(
            "the transaction had the last epoch that a producer id can use, and its partition kept a leader"),
    ENDED_BY_REPEATED_MARKER(
            "a marker with the outcome of the producer's previous transaction ended this one early, or with the wrong"
                    + " outcome"),
    UNCOMMITTED_OUTCOME_REVERSED(
            "a coordinator sent markers after it had loaded uncommitted state that it later truncated, and another one"
                    + " sent the opposite markers"),
    REOPENED_BY_TRUNCATION(
            "a broker regarded a completed transaction as open after it had truncated its log to an offset beyond the"
                    + " marker"),
    PRODUCER_MAY_HAVE_EXPIRED(
            "producer.id.expiration.ms may have passed since the producer's previous batch or marker"),
    TIERED_ABORT_NOT_LISTED(
            "a broker returned the aborted record of a tiered topic, but did not list its transaction as aborted"),
    READ_BELOW_STABLE_OFFSET("the record was below the last stable offset of that broker"),
    READ_BEYOND_STABLE_OFFSET("the record was not below the last stable offset of that broker"),
    LEADER_STARTED_WITHIN_TRANSACTION(
            "a leader had started its log from the remote tier, between the record and its marker"),
    COORDINATOR_RELOADED(
            "the transaction coordinator moved or was elected again between the assignment of the producer id and its rejection"),
    PRODUCER_EPOCH_SHARED("several transactions had that producer epoch, as in transaction version 1"),
    PRODUCER_EPOCH_PER_TRANSACTION("only this transaction had that producer epoch, as in transaction version 2"),
    REPLACED_BY_DELAYED_COMMIT(
            "a delayed request committed that offset again, after its client had committed a higher one"),
    FIRST_OFFSETS_IN_TRANSACTION(
            "the coordinator returned no offset for a group without members, whose only commit was in a transaction"),
    TWO_OWNERS("two members owned the partition at the same time, and each consumed the record"),
    ASSIGNED_AFTER_FULL_HEARTBEAT(
            "one of them reported its partitions again after a failed heartbeat, took the partition in its next poll, and"
                    + " remained a member"),
    COMMITTED_BEFORE_RETURNED(
            "the offset was already committed while the poll that returned the record was in progress"),
    MARKER_CLEANED_BEFORE_FETCH(
            "a follower had records of a transaction, and fetched the offset of its marker only after the leader's cleaner"
                    + " had removed it"),
    EPOCH_START_COMPACTED(
            "a follower kept diverging offsets at the start of a leader epoch, which its leader had fetched or moved only"
                    + " after they were compacted"),
    TOMBSTONE_CLEANED_BEFORE_FETCH(
            "a follower fetched the offset of a tombstone only after the leader's cleaner had removed it"),

    OFFSET_OF_DELETED_TOPIC(
            "the coordinator returned an offset that the group had committed for a deleted topic of that name"),
    OFFSET_FETCHED_BY_NAME("that OffsetFetch request had no topic id"),
    ADDED_PARTITION_STARTED_LATE(
            "a share group received no record up to the offset, in a partition that was added to its topic"),
    PARTITION_NOT_REASSIGNED(
            "a member gave up the partition, and no later assignment of the group's members contained it"),
    PARTITION_NEVER_ASSIGNED(
            "the group never assigned the partition, although it assigned others after this one had appeared"),
    NOTHING_ASSIGNED_SINCE_UPGRADE(
            "a member converted the classic group to the consumer protocol, which then kept its epoch and assigned no partition at all"),
    STATIC_CLASSIC_MEMBERS("the group had static members of the classic protocol"),
    STATIC_COOPERATIVE_MEMBERS("the group had static members of the classic protocol with the cooperative assignor"),
    COMMIT_BEFORE_RESULT(
            "an instance committed the offset of an input, and ended before it had produced or stored the result"),
    RESULT_DROPPED(
            "an instance committed the offset of an input and kept running, but never produced or stored the result"),
    RESULT_WRITE_FAILED(
            "an instance committed the offset of an input, although a write of its results failed or got no response"),
    RESULT_UNACKNOWLEDGED("an instance committed the offset of an input, although it sent its results with acks=0"),
    RESULT_TRUNCATED("a write of results was acknowledged with acks=1, and then truncated"),
    RESULT_LOST_BY_BROKER("a write of results was acknowledged with acks=all, and the cluster lost it"),
    INPUT_SKIPPED("an instance committed the offset of an input that it had not fetched"),
    RESULT_BEFORE_COMMIT(
            "an instance was interrupted between a result and the commit of its input, which was then processed again"),
    COMMIT_NOT_RETURNED("a coordinator acknowledged a commit, and later returned a lower offset"),
    INPUT_FETCHED_AGAIN(
            "an instance fetched an input again without resuming from a committed offset of the same group"),
    RETRY_WITHOUT_IDEMPOTENCE("an instance without idempotence sent a result again that a broker had appended"),
    ABORTED_INPUT_READ("an instance fetched the input of an aborted transaction with read_uncommitted"),
    AFTER_ELECTION(true, "the leader changed"),
    AFTER_UNCLEAN_ELECTION(true, "a replica outside the ISR was elected"),
    AFTER_TRUNCATION(true, "a replica truncated the offset"),
    AFTER_CRASH(true, "a node was killed"),
    AFTER_SHUTDOWN(true, "a node was shut down"),
    AFTER_PAUSE(true, "a node was paused"),
    AFTER_NETWORK_FAULT(true, "messages were lost, held or delayed"),
    AFTER_DATA_LOSS(true, "a node lost data, or its data was corrupted"),
    AFTER_LOG_DIR_FAILURE(true, "a log directory failed"),
    DIR_FAILED_SINCE_START(true, "a log directory of the broker that exited had failed after its last start"),
    AFTER_LOG_DIR_MOVE(true, "replicas were moved between log directories"),
    AFTER_DELETE_DELAY(true, "a flush failed when the old log of a moved replica was due for deletion"),
    AFTER_CLOCK_SKEW(true, "a node's clock was wrong"),
    AFTER_REASSIGNMENT(true, "a partition was reassigned"),
    AFTER_VOTER_CHANGE(true, "a node exited in a run in which the voter set changed"),
    AFTER_CONTROLLER_POWER_LOSS(true, "a node exited after a controller had lost power"),
    SINGLE_VOTER(true, "a node exited in a cluster with one controller");

    private final boolean circumstance;
    private final String description;

    Fact(String description) {
        this(false, description);
    }

    Fact(boolean circumstance, String description) {
        this.circumstance = circumstance;
        this.description = description;
    }

    /** Returns whether this fact only says what happened around a violation. Many causes share such a fact. */
    public boolean isCircumstance() {
        return circumstance;
    }

    /** Returns whether this fact describes the controller quorum during the whole run, rather than one violation. */
    boolean concernsQuorum() {
        return switch (this) {
            case CONTROLLER_DELETED_SEGMENT,
                    VOTERS_IN_TRUNCATED_RANGE,
                    QUORUM_LEADER_NOT_FETCHED,
                    LED_WITH_STALE_VOTERS -> true;
            default -> false;
        };
    }

    /** Returns a clause in lower case, without a final period. */
    public String description() {
        return description;
    }

    /** Returns the name in files and messages, such as {@code marker-missing}. */
    public String json() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the facts that all the sets have, or empty if there is no set. */
    static Optional<Set<Fact>> common(Stream<Set<Fact>> sets) {
        return sets.reduce((one, other) -> one.stream().filter(other::contains).collect(Collectors.toSet()));
    }

    /** Returns the fact with this {@link #json} name, if there is one. */
    public static Optional<Fact> named(String json) {
        return Arrays.stream(values()).filter(fact -> fact.json().equals(json)).findFirst();
    }
}
