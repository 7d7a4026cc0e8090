# A mistake for each kind of anomaly that no other saved run shows. See docs/contributing/testing.md for the keys.
mutants:
  - name: min-isr-ignored
    area: replication
    about: A leader takes `min.insync.replicas` for 1.
    breaks: [durability, end-offsets]
    step: under-replicated-ack
    in: kafka.cluster.Partition.effectiveMinIsr
    at: LogConfig.minInSyncReplicas
    returns: 1

  - name: leader-epoch-not-raised
    area: controller
    about: A change of the leader leaves the partition in leader epoch 0.
    breaks: [durability, end-offsets]
    step: dual-leadership
    in: org.apache.kafka.metadata.PartitionRegistration.merge
    at: PartitionRegistration.leaderEpoch
    use: 2
    of: 2
    returns: -1

  - name: end-offset-is-log-end
    area: replication
    about: A leader returns its log end offset to consumers, instead of its high watermark.
    breaks: [durability, end-offsets, idempotence]
    step: premature-commit
    in: kafka.cluster.Partition.fetchOffsetForTimestamp
    at: UnifiedLog.highWatermark
    use: 3
    of: 3
    calls: logEndOffset

  - name: log-start-not-checkpointed
    area: log
    about: A broker that shuts down does not checkpoint its log start offsets.
    breaks: [durability]
    step: log-start-regression
    in: org.apache.kafka.storage.internals.log.LogManager.shutdown
    at: LogManager.checkpointLogStartOffsetsInDir
    skip: true

  - name: end-offset-passes-stable-offset
    area: log
    about: A leader returns its high watermark as the end offset under `read_committed`.
    breaks: [atomicity]
    in: kafka.cluster.Partition.fetchOffsetForTimestamp
    at: UnifiedLog.lastStableOffset
    calls: highWatermark

  - name: earlier-aborts-listed
    area: log
    about: A fetch also lists the aborted transactions that end before it, so consumers drop later committed records.
    breaks: [atomicity]
    in: org.apache.kafka.storage.internals.log.TransactionIndex.collectAbortedTxns
    at: AbortedTxn.lastOffset
    returns: 1000000

  - name: next-producer-id-dropped
    area: transactions
    about: A coordinator keeps an exhausted producer id, although it has assigned the next one.
    breaks: [progress]
    in: org.apache.kafka.coordinator.transaction.TransactionMetadata.completeTransitionTo
    at: TransactionMetadata.producerId
    skip: true

  - name: flush-does-not-wait
    area: producer
    about: A flush starts to send the producer's batches, and returns without waiting for them.
    breaks: [client]
    in: org.apache.kafka.clients.producer.KafkaProducer.flush
    at: RecordAccumulator.awaitFlushCompletion
    skip: true

  - name: revoked-partitions-kept
    area: consumer
    about: A member with an eager assignor keeps fetching its partitions while it rejoins the group.
    breaks: [client, processing]
    in: org.apache.kafka.clients.consumer.internals.ConsumerCoordinator.onJoinPrepare
    at: SubscriptionState.assignFromSubscribed
    use: 2
    of: 3
    skip: true

  - name: reset-policy-ignored
    area: consumer
    about: A consumer whose position is out of range throws an exception, although it has a policy for the reset.
    breaks: [client]
    in: org.apache.kafka.clients.consumer.internals.FetchCollector.handleInitializeErrors
    at: SubscriptionState.hasDefaultOffsetResetPolicy
    returns: false

  - name: future-log-not-promoted
    area: log
    about: A future log that has caught up does not replace the current log.
    breaks: [progress]
    in: kafka.cluster.Partition.maybeReplaceCurrentWithFutureReplica
    at: Partition.runCallbackIfFutureReplicaCaughtUp
    returns: false
    skip: true
