# Reserved for a final measurement: do not read these mutants or hunt on them while you tune the search.
mutants:
  - name: held-out-1
    area: replication
    about: A fetch from a diverged log counts as the progress of its follower.
    reverts: KAFKA-13141
    breaks: [durability, end-offsets]
    step: premature-commit
    in: kafka.cluster.Partition.fetchRecords
    at: Optional.isPresent
    returns: false

  - name: held-out-2
    area: controller
    about: A broker stays an eligible leader replica after an unclean shutdown.
    reverts: KIP-966
    breaks: [durability, end-offsets]
    step: incomplete-leader
    in: org.apache.kafka.controller.ReplicationControlManager.handleBrokerShutdown
    at: FeatureControlManager.isElrFeatureEnabled
    returns: false

  - name: held-out-3
    area: controller
    about: The eligible leader replicas are not cleared when the ISR reaches `min.insync.replicas` again.
    breaks: [durability, end-offsets]
    step: incomplete-leader
    in: org.apache.kafka.controller.PartitionChangeBuilder.maybePopulateTargetElr
    at: PartitionChangeBuilder.targetElr
    use: 1
    of: 4
    skip: true

  - name: held-out-4
    area: log
    about: Log recovery does not rebuild the index of aborted transactions.
    breaks: [atomicity]
    in: org.apache.kafka.storage.internals.log.LogSegment.updateProducerState
    at: LogSegment.updateTxnIndex
    skip: true

  - name: held-out-5
    area: producer state
    about: A producer state snapshot omits the first offset of an open transaction.
    breaks: [atomicity, processing]
    in: org.apache.kafka.storage.internals.log.ProducerStateManager.writeSnapshot
    at: OptionalLong.orElse
    returns: -1

  - name: held-out-6
    area: transactions
    about: The coordinator does not wait for the replication of the transaction log.
    breaks: [atomicity, processing, progress]
    in: kafka.coordinator.transaction.TransactionStateManager.appendTransactionToLog
    at: ReplicaManager.appendRecords
    argument: 2
    passes: 1

  - name: held-out-7
    area: groups
    about: An offset fetch does not wait for the offsets of an open transaction.
    reverts: KIP-447
    breaks: [processing]
    in: org.apache.kafka.coordinator.group.OffsetMetadataManager.fetchOffsets
    at: TimelineHashMap.containsKey
    returns: false

  - name: held-out-8
    area: compaction
    about: The cleaner lets a record of an aborted transaction supersede the committed value of its key.
    breaks: [durability, atomicity]
    in: org.apache.kafka.storage.internals.log.Cleaner.buildOffsetMapForSegment
    at: CleanedTransactionMetadata.onBatchRead
    returns: false
