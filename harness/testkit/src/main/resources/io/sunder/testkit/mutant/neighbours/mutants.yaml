# A mistake in each method that has a recognized bug, unless the tuning set has one. Its damage must not pass as that bug.
# See docs/contributing/testing.md for the keys.
mutants:
  - name: committed-batches-discarded
    area: compaction
    about: The cleaner treats every batch like that of an aborted transaction.
    beside: kafka-marker-cleaned
    breaks: [atomicity, durability]
    in: org.apache.kafka.storage.internals.log.Cleaner$1.checkBatchRetention
    at: Cleaner.shouldDiscardBatch
    returns: true

  - name: cleaner-drops-latest
    area: compaction
    about: The cleaner takes the latest record of a key for a superseded one.
    beside: kafka-deleted-key-returns
    breaks: [durability]
    in: org.apache.kafka.storage.internals.log.Cleaner.shouldRetainRecord
    at: OffsetMap.get
    returns: 1000000

  - name: abort-prepared-as-commit
    area: transactions
    about: With transaction version 1, the coordinator prepares a commit for a request to abort.
    beside: KAFKA-17754
    breaks: [atomicity, progress]
    in: kafka.coordinator.transaction.TransactionCoordinator.endTransactionWithTV1
    at: TransactionState.PREPARE_ABORT
    use: 1
    of: 4
    returns: PREPARE_COMMIT

  - name: moved-log-not-used
    area: log
    about: A partition keeps using its old log after the future log has replaced it.
    beside: KAFKA-20961
    breaks: [durability, metadata, progress]
    in: kafka.cluster.Partition.maybeReplaceCurrentWithFutureReplica
    at: Partition.log_$eq
    skip: true

  - name: leader-endpoints-forgotten
    area: quorum
    about: A restarted node ignores the endpoints of the quorum's leader in its voter set.
    beside: kafka-observer-crash-loop
    breaks: [metadata, progress]
    in: org.apache.kafka.raft.QuorumState.initialize
    at: Endpoints.isEmpty
    returns: true

  - name: recovery-distrusts-segments
    area: log
    about: Log recovery takes the first segment for corrupt, and deletes all later ones.
    beside: kafka-recovery-deletes-log
    breaks: [durability, end-offsets]
    in: org.apache.kafka.storage.internals.log.LogLoader.recoverLog
    at: LogLoader.recoverSegment
    returns: 1

  - name: snapshot-forgets-producers
    area: producer state
    about: A snapshot of the producer state has no producer.
    beside: KAFKA-12207
    breaks: [idempotence]
    in: org.apache.kafka.storage.internals.log.ProducerStateManager.writeSnapshot
    at: List.add
    skip: true
    returns: true

  - name: append-in-first-epoch
    area: replication
    about: A leader appends every record with the leader epoch 0.
    beside: kafka-reorder-without-retries
    breaks: [durability, idempotence, progress]
    step: missed-truncation
    in: kafka.cluster.Partition.appendRecordsToLeader
    at: Partition.leaderEpoch
    returns: 0

  - name: segment-size-ignored
    area: log
    about: A replica refuses any append of more than 20 kB, whatever the segment size.
    beside: KAFKA-17375
    breaks: [progress]
    in: org.apache.kafka.storage.internals.log.UnifiedLog.append
    at: LogConfig.segmentSize
    use: 1
    of: 2
    returns: 20000

  - name: markers-not-queued
    area: transactions
    about: The coordinator drops the markers of partitions that do have a leader.
    beside: KAFKA-20734
    breaks: [atomicity, progress]
    in: kafka.coordinator.transaction.TransactionMarkerChannelManager.addTxnMarkersToBrokerQueue
    at: TransactionMarkerChannelManager.addMarkersForBroker
    skip: true

  - name: directory-not-reported
    area: log
    about: A broker never reports the log directory of a new replica.
    beside: kafka-unassigned-directory
    breaks: [metadata]
    in: kafka.server.ReplicaManager.maybeUpdateTopicAssignment
    at: DirectoryEventHandler.handleAssignment
    skip: true
