# The mutants with which the search may be tuned. See docs/contributing/testing.md for the keys.
mutants:
  - name: isr-join-before-epoch-start
    area: replication
    about: A new leader adds a follower to the ISR that has reached only its lagging high watermark.
    reverts: KAFKA-7128
    breaks: [durability, end-offsets]
    step: premature-isr-join
    in: kafka.cluster.Partition.isFollowerInSync
    at: Option.exists
    use: 2
    of: 2
    returns: true

  - name: end-offset-of-new-leader
    area: replication
    about: A new leader returns its lagging high watermark as the end offset.
    reverts: KIP-207
    breaks: [end-offsets]
    step: premature-end-offset
    in: kafka.cluster.Partition.fetchOffsetForTimestamp
    at: UnifiedLog.highWatermark
    use: 1
    of: 3
    jump: true

  - name: commit-below-min-isr
    area: replication
    about: The high watermark advances while the ISR is smaller than `min.insync.replicas`.
    reverts: KIP-966
    breaks: [durability, end-offsets]
    step: commit-below-min-isr
    in: kafka.cluster.Partition.maybeIncrementLeaderHW
    at: Partition.isUnderMinIsr
    returns: false

  - name: commit-without-joining-replica
    area: replication
    about: The high watermark does not wait for a replica whose addition to the ISR is in flight.
    reverts: KIP-497
    breaks: [durability, end-offsets]
    step: premature-isr-join
    in: kafka.cluster.Partition.maybeIncrementLeaderHW
    at: PartitionState.maximalIsr
    calls: isr

  - name: ack-before-replication
    area: replication
    about: A leader acknowledges a write with `acks=all` at once, so a transaction can commit without it (Redpanda 6018).
    breaks: [durability, atomicity, processing]
    step: premature-commit
    in: kafka.server.ReplicaManager.appendRecords
    at: ReplicaManager.delayedProduceRequestRequired
    returns: false

  - name: acks-survive-demotion
    area: replication
    about: A deposed leader keeps its waiting produce requests, and acknowledges them when it leads again.
    breaks: [durability]
    step: premature-commit
    in: kafka.server.ReplicaManager.applyLocalFollowersDelta
    at: ReplicaManager.completeDelayedOperationsWhenNotPartitionLeader
    skip: true

  - name: restart-at-leaders-end
    area: replication
    about: A follower that is behind the leader's log start offset starts its new log at the leader's end offset.
    breaks: [durability]
    step: incomplete-isr-member
    in: kafka.server.AbstractFetcherThread.fetchOffsetAndTruncate
    at: LeaderEndPoint.fetchEarliestOffset
    use: 2
    of: 2
    calls: fetchLatestOffset

  - name: snapshot-forgets-isr
    area: controller
    about: A snapshot of the metadata has all replicas of a partition as its ISR.
    breaks: [durability, end-offsets]
    step: premature-isr-join
    in: org.apache.kafka.metadata.PartitionRegistration.toRecord
    at: PartitionRegistration.isr
    calls: replicas

  - name: stale-broker-epoch-joins-isr
    area: controller
    about: The controller adds a broker to the ISR for what its previous incarnation had fetched.
    reverts: KIP-903
    breaks: [durability, end-offsets]
    step: ineligible-isr-join
    in: org.apache.kafka.controller.ReplicationControlManager.ineligibleReplicasForIsr
    at: BrokerRegistration.epoch
    use: 1
    of: 2
    jump: true

  - name: stale-partition-epoch-accepted
    area: controller
    about: The controller applies an AlterPartition request with an old partition epoch.
    reverts: KIP-497
    breaks: [durability, end-offsets]
    step: premature-isr-join
    in: org.apache.kafka.controller.ReplicationControlManager.validateAlterPartitionData
    at: PartitionRegistration.partitionEpoch
    use: 3
    of: 4
    jump: true

  - name: empty-epoch-kept
    area: log
    about: A truncation that removes no record keeps an empty epoch in the leader epoch cache.
    reverts: KAFKA-10706
    breaks: [durability, progress]
    step: missed-truncation
    in: org.apache.kafka.storage.internals.log.UnifiedLog.truncateTo
    at: LeaderEpochFileCache.truncateFromEndAsyncFlush
    use: 1
    of: 2
    skip: true

  - name: aborts-of-one-segment
    area: log
    about: A fetch lists only the aborted transactions whose markers are in the segment that it reads.
    breaks: [atomicity]
    in: org.apache.kafka.storage.internals.log.LocalLog.collectAbortedTransactions
    at: TxnIndexSearchResult.isComplete
    returns: true

  - name: read-passes-stable-offset
    area: log
    about: A `read_committed` fetch returns the records of open transactions, as it did in the race of KAFKA-9807.
    breaks: [atomicity]
    in: org.apache.kafka.storage.internals.log.UnifiedLog.read
    at: UnifiedLog.fetchLastStableOffsetMetadata
    calls: fetchHighWatermarkMetadata

  - name: epoch-start-not-cached
    area: log
    about: A new leader caches the start of its epoch only with its first record.
    reverts: KAFKA-7415
    beside: kafka-missed-epoch
    breaks: [durability, end-offsets]
    step: wrong-epoch-end
    in: kafka.cluster.Partition.makeLeader
    at: UnifiedLog.assignEpochStartOffset
    skip: true

  - name: append-not-flushed
    area: log
    about: An append ignores `flush.messages`, and leaves its records unflushed.
    breaks: [durability, end-offsets]
    in: org.apache.kafka.storage.internals.log.UnifiedLog.append
    at: LocalLog.unflushedMessages
    returns: 0

  - name: clean-marker-kept
    area: log
    about: A broker keeps its clean shutdown marker while it runs, and so skips the log recovery after a later crash.
    breaks: [durability, metadata, progress] # metadata has the exit of a node
    in: org.apache.kafka.storage.internals.log.LogManager.loadLogs
    at: CleanShutdownFileHandler.delete
    skip: true

  - name: producer-state-kept-on-truncation
    area: producer state
    about: A truncation keeps the producer state of the removed batches, so their retries count as duplicates.
    breaks: [durability, idempotence, atomicity, progress]
    step: premature-commit
    in: org.apache.kafka.storage.internals.log.UnifiedLog.truncateTo
    at: UnifiedLog.rebuildProducerState
    skip: true

  - name: sequence-gap-accepted
    area: producer state
    about: A leader accepts a batch whose sequence number is not the next one.
    beside: KAFKA-15591
    breaks: [idempotence]
    in: org.apache.kafka.storage.internals.log.ProducerAppendInfo.checkSequence
    at: ProducerAppendInfo.inSequence
    returns: true

  - name: producer-expires-in-transaction
    area: producer state
    about: A producer id expires while its transaction is open.
    breaks: [atomicity, progress]
    in: org.apache.kafka.storage.internals.log.ProducerStateManager.isProducerExpired
    at: OptionalLong.isEmpty
    returns: true

  - name: prepared-commit-aborted-on-load
    area: transactions
    about: A new coordinator completes a prepared commit with abort markers.
    breaks: [atomicity, processing]
    in: kafka.coordinator.transaction.TransactionStateManager.loadTransactionsForTxnTopicPartition
    at: TransactionResult.COMMIT
    returns: ABORT

  - name: marker-not-retried
    area: transactions
    about: The coordinator does not resend a marker after a retriable error.
    breaks: [progress]
    in: kafka.coordinator.transaction.TransactionMarkerRequestCompletionHandler.onComplete
    at: Set.nonEmpty
    returns: false

  - name: zombie-commits-offsets
    area: groups
    about: The offsets of a transaction are accepted from a member that has left the group.
    reverts: KIP-447
    breaks: [processing]
    in: org.apache.kafka.coordinator.group.OffsetMetadataManager.validateTransactionalOffsetCommit
    at: Group.validateOffsetCommit
    skip: true
    returns: NO_OP

  - name: aborted-offsets-loaded
    area: groups
    about: A new group coordinator loads the offsets of aborted transactions as committed.
    breaks: [processing]
    in: org.apache.kafka.coordinator.common.runtime.CoordinatorLoaderImpl.processMemoryRecords
    at: TransactionResult.ABORT
    returns: COMMIT

  - name: cleaner-passes-stable-offset
    area: compaction
    about: The cleaner compacts beyond the last stable offset, so a record that is later aborted supersedes a committed one.
    breaks: [durability, atomicity]
    in: org.apache.kafka.storage.internals.log.LogCleanerManager.cleanableOffsets
    at: UnifiedLog.lastStableOffset
    calls: highWatermark

  - name: vote-for-shorter-log
    area: quorum
    about: A voter grants its vote without comparing the candidate's log with its own.
    breaks: [metadata]
    in: org.apache.kafka.raft.KafkaRaftClient.handleVoteRequest
    at: QuorumState.canGrantVote
    argument: 2
    passes: true

  - name: commit-without-majority
    area: quorum
    about: The high watermark of the metadata log follows the most advanced voter, instead of a majority.
    breaks: [metadata]
    in: org.apache.kafka.raft.LeaderState.maybeUpdateHighWatermark
    at: ArrayList.get
    argument: 1
    passes: 0

  - name: diverging-epoch-ignored
    area: quorum
    about: A follower does not truncate its metadata log when the leader reports that it has diverged.
    breaks: [metadata]
    in: org.apache.kafka.raft.KafkaRaftClient.handleFetchResponse
    at: FetchResponseData$EpochEndOffset.epoch
    use: 1
    of: 2
    jump: true

  - name: stale-metadata-applied
    area: replication
    about: A leader applies a metadata record whose partition epoch is older than that of its ISR.
    reverts: KAFKA-13790
    beside: kafka-forgotten-expansion
    breaks: [durability, end-offsets]
    step: premature-commit
    in: kafka.cluster.Partition.makeLeader
    at: PartitionRegistration.partitionEpoch
    use: 1
    of: 3
    jump: true
