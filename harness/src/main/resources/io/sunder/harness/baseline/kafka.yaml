# The known bugs of the releases of Apache Kafka; see docs/track-record.md. Select it with '--baseline kafka'.
# Each range ends with the newest release that we have tested, so that a later one is examined again.
findings:
  - ticket: KAFKA-15591
    about: A broker accepts any sequence number from an unknown producer, and then rejects the retry of the first batch.
    versions: {kafka: ..4.4.0}
    anomalies: [duplicate, nonmonotonic-send]
    facts: [resent-in-new-producer-epoch, first-sequence-skipped]

  - ticket: KAFKA-15591
    about: The rejected first batch is appended after later ones, once retention has removed the producer's state.
    versions: {kafka: ..4.4.0}
    anomalies: [nonmonotonic-send]
    facts: [appended-out-of-sequence, first-sequence-skipped]

  - ticket: KAFKA-12207
    about: A producer state snapshot has only the last batch of each producer, so the retry of an earlier one is rejected.
    versions: {kafka: ..4.4.0}
    anomalies: [duplicate, nonmonotonic-send]
    facts: [resent-in-new-producer-epoch, retry-among-last-five-batches, producer-state-reloaded]

  - ticket: KAFKA-9199
    about: After an election, a producer has more batches in flight than the five that a broker recognizes.
    versions: {kafka: ..4.4.0}
    anomalies: [duplicate, nonmonotonic-send]
    facts: [resent-in-new-producer-epoch, retry-older-than-five-batches]

  - ticket: kafka-deleted-producer-state
    about: A replica that reloads its producer state forgets a producer whose batches were deleted, and appends its retry again.
    versions: {kafka: ..4.4.0}
    anomalies: [duplicate]
    facts: [appended-with-same-sequence, first-copy-deleted, producer-state-reloaded]

  - ticket: kafka-deleted-producer-state
    about: That replica accepts any sequence number from the forgotten producer, and then rejects the retry of an earlier batch.
    versions: {kafka: ..4.4.0}
    anomalies: [duplicate, nonmonotonic-send]
    facts: [resent-in-new-producer-epoch, later-sequence-skipped, previous-batch-deleted, producer-state-reloaded]

  - ticket: kafka-missed-epoch
    about: A re-elected leader that missed a leader epoch commits records that a member of its ISR has truncated.
    versions: {kafka: ..4.4.0}
    anomalies: [lost-write, vanished-read, inconsistent-offsets, torn-txn, poll-skip, nonmonotonic-poll, end-offset-regression,
                stale-end-offset, high-watermark-regression, committed-truncation, replica-divergence, incomplete-isr-member,
                ack-below-min-isr, commit-below-min-isr, premature-commit]
    facts: [leader-missed-epoch]

  - ticket: kafka-forgotten-expansion
    about: A late metadata record makes a leader forget a pending ISR expansion, so it commits records without the new member.
    versions: {kafka: ..4.4.0}
    anomalies: [lost-write, vanished-read, inconsistent-offsets, torn-txn, poll-skip, nonmonotonic-poll, end-offset-regression,
                stale-end-offset, high-watermark-regression, committed-truncation, replica-divergence, incomplete-isr-member,
                premature-commit, premature-isr-join]
    facts: [leader-forgot-expansion]

  - ticket: kafka-removed-elr-member
    about: A replica that a reassignment removes stays eligible, and is elected without its records after it is added again.
    versions: {kafka: ..4.4.0}
    anomalies: [incomplete-leader, lost-write, vanished-read, inconsistent-offsets, torn-txn, poll-skip, nonmonotonic-poll,
                end-offset-regression, stale-end-offset, high-watermark-regression, committed-truncation, replica-divergence]
    facts: [removed-elr-member-elected]

  - ticket: kafka-removed-elr-member
    about: While such a broker is the only eligible one, the controller does not elect the last known leader.
    versions: {kafka: ..4.4.0}
    anomalies: [no-progress]
    facts: [elr-without-replicas]

  - ticket: kafka-end-offset-race
    about: A new leader reads the high watermark for its response before the check of KIP-207 reads it again.
    versions: {kafka: ..4.4.0}
    anomalies: [end-offset-regression, stale-end-offset, premature-end-offset]
    facts: [end-offset-below-epoch-start, high-watermark-caught-up]

  - ticket: kafka-observer-crash-loop
    about: A broker that knows the leader of a dynamic quorum, but has lost the voter set in a power failure, exits at every start.
    versions: {kafka: ..4.4.0}
    anomalies: [node-exit]
    facts: [after-data-loss]
    error: Expected to be Follower, but the current state is Unattached

  - ticket: kafka-observer-crash-loop
    about: The broker has lost the voter set because log recovery deleted its metadata log (kafka-recovery-deletes-log).
    versions: {kafka: 4.0.0..4.4.0}
    anomalies: [node-exit]
    facts: [segment-deleted-after-disk-error]
    error: Expected to be Follower, but the current state is Unattached

  - ticket: kafka-observer-crash-loop
    about: The leader that a restarted broker knows is not in the broker's voter set, because it was added or removed.
    versions: {kafka: ..4.4.0}
    anomalies: [node-exit]
    facts: [after-voter-change]
    error: Expected to be Follower, but the current state is Unattached

  - ticket: kafka-recovery-deletes-log
    about: Log recovery treats an I/O error as corruption, and deletes an intact segment and all later ones.
    versions: {kafka: 4.0.0..4.4.0}
    anomalies: [lost-write, vanished-read, inconsistent-offsets, torn-txn, poll-skip, nonmonotonic-poll, end-offset-regression,
                stale-end-offset, high-watermark-regression, committed-truncation, unsafe-truncation, incomplete-leader]
    facts: [segment-deleted-after-disk-error]

  - ticket: kafka-recovery-deletes-log
    about: Controllers delete their metadata logs after an I/O error, and the quorum forgets committed metadata and topics.
    versions: {kafka: 4.0.0..4.4.0}
    anomalies: [lost-metadata, lost-write, vanished-read, lost-commit, epoch-fork]
    facts: [controller-deleted-segment]

  - ticket: kafka-recovery-deletes-log
    about: The nodes that have the metadata that the quorum has forgotten exit.
    versions: {kafka: 4.0.0..4.4.0}
    anomalies: [node-exit]
    facts: [controller-deleted-segment]
    error: The leader requested truncation to offset 1, which is below the current high watermark

  - ticket: kafka-segment-gap
    about: After a power failure, log recovery accepts a segment that has lost its last batches, and keeps the later ones.
    versions: {kafka: ..4.4.0}
    anomalies: [replica-divergence, epoch-fork, lost-write, vanished-read, torn-txn, poll-skip, int-poll-skip, group-skip,
                lost-processing, committed-truncation]
    facts: [gap-kept-by-recovery]

  - ticket: kafka-removed-voter-ack
    about: The active controller exits when it receives a BeginQuorumEpoch response from a voter that it has removed.
    versions: {kafka: ..4.4.0}
    anomalies: [node-exit]
    error: Unexpected acknowledgement from non-voter

  - ticket: kafka-removed-leader
    about: A leader does not resign if its own removal is committed after the request has timed out.
    versions: {kafka: ..4.4.0}
    anomalies: [removed-leader]
    facts: [leader-knew-its-removal]

  - ticket: kafka-unknown-leader-resigns
    about: A controller exits when it receives EndQuorumEpoch from a leader that is not in its voter set.
    versions: {kafka: ..4.4.0}
    anomalies: [node-exit]
    facts: [after-voter-change]
    error: Unknown leader endpoints (Endpoints(endpoints={})) after request or response with leader

  - ticket: kafka-commit-before-fsync
    about: The only voter of a quorum commits metadata before it has fsynced it, and brokers exit if a power failure then loses it.
    versions: {kafka: ..4.4.0}
    anomalies: [node-exit]
    facts: [after-controller-power-loss, single-voter]
    error: The leader requested truncation to offset 1, which is below the current high watermark

  - ticket: kafka-voters-lost
    about: A controller that truncates its metadata log misses a voter set, and leads with the old one.
    versions: {kafka: ..4.4.0}
    anomalies: [stale-voters, lost-metadata, epoch-fork, dual-leadership, lost-write, vanished-read, inconsistent-offsets,
                nonmonotonic-poll, committed-truncation, replica-divergence, metadata-divergence, removed-leader]
    facts: [voters-in-truncated-range, led-with-stale-voters]

  - ticket: kafka-voters-lost
    about: A controller that missed a voter set commits with a minority, and the nodes that have those records exit.
    versions: {kafka: ..4.4.0}
    anomalies: [node-exit]
    facts: [voters-in-truncated-range, led-with-stale-voters]
    error: The leader requested truncation to offset 1, which is below the current high watermark

  - ticket: kafka-voters-lost
    about: A broker that truncates its metadata log misses a new voter, and cannot reach it when it leads.
    versions: {kafka: ..4.4.0}
    anomalies: [no-progress, metadata-divergence]
    facts: [voters-in-truncated-range]

  - ticket: kafka-stale-future-log
    about: A restarted broker replaces its log with the future log of an unfinished move, although that is shorter.
    versions: {kafka: ..4.4.0}
    anomalies: [lost-write, vanished-read, inconsistent-offsets, torn-txn, poll-skip, nonmonotonic-poll, end-offset-regression,
                stale-end-offset, high-watermark-regression, committed-truncation, replica-divergence, incomplete-isr-member,
                unsafe-truncation, incomplete-leader]
    facts: [replaced-by-shorter-future-log]

  - ticket: kafka-duplicate-log-dirs
    about: A broker exits at every start if it has promoted a future log, but could not rename the old log.
    versions: {kafka: ..4.4.0}
    anomalies: [node-exit]
    facts: [after-log-dir-move, after-crash]
    error: Duplicate log directories for

  - ticket: kafka-dir-fails-at-startup
    about: A broker exits if one of its log directories fails while it starts, although the others are healthy.
    versions: {kafka: ..4.4.0}
    anomalies: [node-exit]
    facts: [dir-failed-since-start]
    error: 'cleaner-offset-checkpoint: Not a directory'

  - ticket: kafka-leftover-future-log
    about: A broker creates a lost replica beside the future log of its unfinished move, and exits at every later start.
    versions: {kafka: ..4.4.0}
    anomalies: [node-exit]
    facts: [future-log-beside-current]
    error: 'Caused by: java.nio.file.DirectoryNotEmptyException:'

  - ticket: kafka-recreated-replica
    about: A broker that restarts with a failed log directory before it is fenced creates a replica again in another one.
    versions: {kafka: ..4.4.0}
    anomalies: [unsafe-truncation]
    facts: [recreated-while-dir-failed]

  - ticket: kafka-recreated-replica
    about: Once the failed directory is repaired, the broker has that replica twice, and exits at every start.
    versions: {kafka: ..4.4.0}
    anomalies: [node-exit]
    facts: [recreated-while-dir-failed]
    error: Duplicate log directories for

  - ticket: kafka-read-after-move
    about: After a move between log directories, a leader's high watermark has a position in the old log, so consumers read beyond it.
    versions: {kafka: ..4.4.0}
    anomalies: [premature-commit, stale-end-offset, incomplete-isr-member, vanished-read, inconsistent-offsets, nonmonotonic-poll]
    facts: [read-beyond-high-watermark-after-move]

  - ticket: KAFKA-20961
    about: A leader that replaces its log with a future log forgets the leader epochs that have no records.
    versions: {kafka: ..4.4.0}
    anomalies: [wrong-epoch-end]
    facts: [moved-in-empty-epoch]

  - ticket: kafka-unassigned-directory
    about: A broker does not report the log directory of a replica that a reassignment adds without removing another.
    versions: {kafka: ..4.4.0}
    anomalies: [misplaced-replica]
    facts: [added-replica-not-reported]

  - ticket: kafka-unassigned-directory
    about: The controller has recorded the only directory that was online, and the restarted broker creates the added replica in the repaired one.
    versions: {kafka: ..4.4.0}
    anomalies: [misplaced-replica]
    facts: [added-after-dir-repair]

  - ticket: kafka-unreported-move
    about: A broker applies the controller's response for an earlier move of a replica to the next, and completes that without reporting it.
    versions: {kafka: ..4.4.0}
    anomalies: [misplaced-replica]
    facts: [repeated-move-not-reported]

  - ticket: kafka-reorder-without-retries
    about: A re-elected leader appends a produce request that was sent to it in an earlier epoch.
    versions: {kafka: ..4.4.0}
    anomalies: [nonmonotonic-send]
    facts: [sent-without-retries, appended-by-reelected-leader]

  - ticket: kafka-reorder-after-split
    about: A Java producer without retries splits a batch that is too large, and sends the parts after later batches.
    versions: {kafka-clients: ..4.4.0}
    anomalies: [nonmonotonic-send]
    facts: [sent-without-retries, resent-after-split]

  - ticket: KAFKA-20734
    about: The transaction coordinator skips the markers of a partition without a leader.
    versions: {kafka: 4.3.0..4.4.0}
    anomalies: [G1a, precommitted-read, lost-write, torn-txn, hanging-transaction, no-progress, twice-processed, lost-commit,
                lost-processing]
    facts: [marker-missing, partition-without-leader]

  - ticket: kafka-delayed-commit
    about: A delayed OffsetCommit request replaces a later commit of the same member.
    versions: {kafka: ..4.4.0}
    anomalies: [lost-commit]
    facts: [replaced-by-delayed-commit]

  - ticket: kafka-unassigned-partitions
    about: A static member rejoins between the two rounds of a cooperative rebalance, so the second round never starts.
    versions: {kafka: ..4.4.0}
    anomalies: [no-progress]
    facts: [partition-not-reassigned, static-cooperative-members]

  - ticket: kafka-unassigned-partitions
    about: The static leader of a group restarts before it has noticed a new partition, so no rebalance assigns that.
    versions: {kafka: ..4.4.0}
    anomalies: [no-progress]
    facts: [partition-never-assigned, static-classic-members]

  - ticket: kafka-upgrade-without-assignment
    about: A static member converts a classic group during a rebalance, whose empty assignments then become the target.
    versions: {kafka: 4.0.0..4.4.0}
    anomalies: [no-progress]
    facts: [nothing-assigned-since-upgrade, static-classic-members]

  - ticket: kafka-stale-assignment
    about: A consumer omits a partition that it is about to take from a full heartbeat, so a second member gets it too.
    versions: {kafka-clients: 4.0.0..4.4.0}
    anomalies: [twice-processed]
    facts: [two-owners, assigned-after-full-heartbeat]

  - ticket: kafka-commit-within-poll
    about: The consumer's background thread auto-commits records that the poll in progress has not returned.
    versions: {kafka-clients: ..4.4.0}
    anomalies: [group-skip]
    facts: [committed-before-returned]

  - ticket: KAFKA-19154
    about: A group gets the offset of a deleted topic for its successor. The fix in 4.2 does not cover clients that fetch offsets by topic name.
    versions: {kafka: ..4.4.0}
    anomalies: [group-skip, nonmonotonic-poll, lost-commit, lost-processing, no-progress]
    facts: [offset-of-deleted-topic, offset-fetched-by-name]

  - ticket: KAFKA-17754
    about: With transaction version 1, a delayed EndTxn request ends the producer's next transaction.
    versions: {kafka: ..4.4.0}
    anomalies: [G1a, precommitted-read, lost-write, torn-txn, lost-processing, twice-processed]
    facts: [ended-by-repeated-marker, producer-epoch-shared]

  - ticket: KAFKA-19446
    about: With transaction version 2, a delayed WriteTxnMarkers request ends the producer's next transaction.
    versions: {kafka: 4.0.0..4.1.1}
    anomalies: [G1a, precommitted-read, lost-write, torn-txn, lost-processing, twice-processed]
    facts: [ended-by-repeated-marker, producer-epoch-per-transaction]

  - ticket: kafka-uncommitted-outcome
    about: A new transaction coordinator sends the markers of an uncommitted outcome, which the next coordinator reverses.
    versions: {kafka: ..4.4.0}
    anomalies: [G1a, lost-write, torn-txn, lost-processing, twice-processed]
    facts: [uncommitted-outcome-reversed]

  - ticket: kafka-reopened-transaction
    about: After a truncation, a broker whose producer ids have all expired loads a snapshot, but does not replay the later markers.
    versions: {kafka: ..4.4.0}
    anomalies: [end-offset-regression, stale-end-offset, hanging-transaction, no-progress, lost-write, vanished-read, torn-txn,
                poll-skip, int-poll-skip, group-skip, lost-processing, G1a]
    facts: [reopened-by-truncation, producer-may-have-expired]

  - ticket: kafka-marker-cleaned
    about: The log cleaner removes a transaction marker that a replica outside the ISR has not fetched.
    versions: {kafka: ..4.4.0}
    anomalies: [replica-divergence, G1a, lost-write, vanished-read, torn-txn, poll-skip, int-poll-skip, group-skip,
                lost-processing, hanging-transaction, no-progress, end-offset-regression, stale-end-offset, committed-truncation]
    facts: [marker-cleaned-before-fetch]

  - ticket: kafka-deleted-key-returns
    about: The log cleaner removes a tombstone that a replica outside the ISR has not fetched.
    versions: {kafka: ..4.4.0}
    anomalies: [replica-divergence, lost-write, vanished-read, torn-txn, int-poll-skip]
    facts: [tombstone-cleaned-before-fetch]

  - ticket: kafka-compacted-epoch-start
    about: A copy of a compacted log has too high a start offset for a leader epoch, so a follower keeps records that diverge.
    versions: {kafka: ..4.4.0}
    anomalies: [missed-truncation, wrong-epoch-end, replica-divergence, inconsistent-offsets, vanished-read, lost-write]
    facts: [epoch-start-compacted]

  - ticket: KAFKA-17375
    about: A follower stops fetching when a response exceeds a segment size that was lowered meanwhile.
    versions: {kafka: ..4.4.0}
    anomalies: [no-progress]
    facts: [follower-stalled-after-segment-resize]

  - ticket: KAFKA-19354
    about: After a fetch timeout, an observer fetches the metadata log only from its bootstrap servers.
    versions: {kafka: 3.9.0..4.1.1}
    anomalies: [stalled-metadata, metadata-divergence, no-progress]
    facts: [quorum-leader-not-fetched]

  - ticket: KAFKA-17801
    about: A read from the remote tier lists too few aborted transactions.
    versions: {kafka: ..3.9.0}
    anomalies: [G1a, precommitted-read]
    facts: [tiered-abort-not-listed, read-below-stable-offset]

  - ticket: kafka-remote-read-aborted
    about: A lagging follower reads a remote segment beyond its last stable offset, and misses the aborts that it has not replicated.
    versions: {kafka: ..4.4.0}
    anomalies: [G1a, precommitted-read]
    facts: [tiered-abort-not-listed, read-beyond-stable-offset]

  - ticket: kafka-tiered-producer-state
    about: A new replica deletes the producer snapshot from the remote tier, and does not index the aborts of the transactions in it.
    versions: {kafka: ..4.4.0}
    anomalies: [G1a]
    facts: [tiered-abort-not-listed, leader-started-within-transaction]

  - ticket: KAFKA-18991
    about: A follower applies a fetch response of an earlier leader epoch, and truncates committed records.
    versions: {kafka: [3.9.0, 4.0.0]}
    anomalies: [lost-write, vanished-read, inconsistent-offsets, poll-skip, nonmonotonic-poll, end-offset-regression,
                stale-end-offset, high-watermark-regression, committed-truncation, replica-divergence, incomplete-isr-member,
                unsafe-truncation]
    facts: [truncated-to-earlier-epoch]

  - ticket: KAFKA-20634
    about: A deposed group coordinator acknowledges an offset commit that it has truncated.
    versions: {kafka: 4.0.0..4.3.0}
    anomalies: [premature-commit, lost-commit]
    facts: [acknowledged-as-follower]

  - ticket: KAFKA-20310
    about: The transaction log lacks the id that replaces an exhausted producer id, so the next coordinator rejects it.
    versions: {kafka: 4.0.0..4.2.0}
    anomalies: [forgotten-producer-id]
    facts: [coordinator-reloaded]

  - ticket: KAFKA-19367
    about: The epoch overflows when the coordinator fences a transaction of the last epoch, which then never ends.
    versions: {kafka: 4.0.0}
    anomalies: [hanging-transaction, no-progress]
    facts: [marker-missing, last-producer-epoch]

  - ticket: KAFKA-19163
    about: The group coordinator deletes an empty group while its first offsets are pending in a transaction.
    versions: {kafka: 4.0.0}
    anomalies: [lost-commit]
    facts: [first-offsets-in-transaction]

  - ticket: KAFKA-19571
    about: A queued flush fails because a move has closed its log, and the broker takes a healthy log directory offline.
    versions: {kafka: ..4.1.1}
    anomalies: [offline-log-dir, no-progress]
    facts: [flush-failed-after-move]

  - ticket: KAFKA-19571
    about: The broker exits if such a flush takes its last log directory offline.
    versions: {kafka: ..4.1.1}
    anomalies: [node-exit]
    facts: [flush-failed-after-move]
    error: Shutdown broker because all log dirs

  - ticket: kafka-flush-after-deletion
    about: A slow flush fails because the old log of a moved replica is deleted, and a healthy log directory goes offline.
    versions: {kafka: 4.1.2..4.4.0}
    anomalies: [offline-log-dir, no-progress]
    facts: [flush-failed-after-move, after-delete-delay]

  - ticket: kafka-flush-after-deletion
    about: The broker exits if such a flush takes its last log directory offline.
    versions: {kafka: 4.1.2..4.4.0}
    anomalies: [node-exit]
    facts: [flush-failed-after-move, after-delete-delay]
    error: Shutdown broker because all log dirs

  - ticket: KAFKA-20742
    about: A share group starts an added partition at its end offset.
    versions: {kafka: 4.2.0..4.3.1}
    anomalies: [group-skip]
    facts: [added-partition-started-late]

  - ticket: KAFKA-19012
    about: The Java producer reuses the buffer of an expired batch while its request is still being sent.
    versions: {kafka-clients: 2.8.0..4.1.1}
    anomalies: [phantom]
    facts: [sent-to-another-partition, send-expired]

  - ticket: kafka-rebootstrap
    about: A Java producer that rebootstraps returns to a deposed leader, which rejects its retry.
    versions: {kafka: ..4.4.0, kafka-clients: 4.0.0..4.4.0}
    anomalies: [duplicate, nonmonotonic-send]
    facts: [resent-in-new-producer-epoch, retry-among-last-five-batches, producer-state-kept, deposed-leader-active,
            client-may-rebootstrap]

  - ticket: kafka-rebootstrap
    about: A Java consumer that rebootstraps returns to a deposed leader, which has an older end offset.
    versions: {kafka: ..4.4.0, kafka-clients: 4.0.0..4.4.0}
    anomalies: [end-offset-regression, stale-end-offset]
    facts: [deposed-leader-active, client-may-rebootstrap]
