package io.sunder.broker.coordinator;

import io.sunder.broker.log.KafkaBatches;
import io.sunder.broker.replica.CoordinatorLog;
import io.sunder.broker.replica.CoordinatorLog.Chunk;
import io.sunder.broker.replica.Partition;
import io.sunder.broker.replica.Replicas;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A coordinator topic partition that this broker leads, in one leader epoch. Use it only on the core thread. */
final class ReplicatedLog implements CoordinatorLog {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicatedLog.class);
    private static final int READ_BYTES = 1 << 20;

    private final Replicas replicas;
    private final Partition partition;
    private final int leaderEpoch;
    private final int timeoutMs;
    private final long loadEndOffset;
    private boolean unreadable;

    /**
     * Captures the log end offset, up to which the coordinator must load.
     *
     * @param partition a leader replica
     * @param timeoutMs the maximum time that an append waits for replication
     */
    ReplicatedLog(Replicas replicas, Partition partition, int timeoutMs) {
        this.replicas = replicas;
        this.partition = partition;
        this.leaderEpoch = partition.state().leaderEpoch();
        this.timeoutMs = timeoutMs;
        this.loadEndOffset = partition.log().endOffset();
    }

    @Override
    public CompletionStage<Void> append(MemoryRecords batch) {
        if (!isLeader()) {
            return CompletableFuture.failedFuture(Errors.NOT_LEADER_OR_FOLLOWER.exception());
        }
        CompletableFuture<Void> done = new CompletableFuture<>();

        try {
            replicas.produce(partition.id(), new KafkaBatches(batch, true), true, timeoutMs, error -> {
                if (error == Errors.NONE) {
                    done.complete(null);
                } else {
                    done.completeExceptionally(error.exception());
                }
            });
        } catch (KafkaException e) {
            done.completeExceptionally(e);
        }
        return done;
    }

    /**
     * Returns whether this leader epoch is still current. A decision from this epoch must not be written in a later
     * one, because another broker may have been the leader in between.
     */
    boolean isLeader() {
        return partition.isLeader()
                && partition.state().leaderEpoch() == leaderEpoch
                && replicas.partition(partition.id())
                        .filter(now -> now == partition)
                        .isPresent();
    }

    @Override
    public Chunk read(long fromOffset) {
        long from = Math.max(fromOffset, partition.log().startOffset());
        long committed = partition.highWatermark();
        if (from >= loadEndOffset || from >= committed || unreadable) {
            return new Chunk(List.of(), from, from >= loadEndOffset);
        }
        try {
            return chunk(from, committed);
        } catch (KafkaException | UncheckedIOException e) {
            unreadable = true;
            LOG.error("Failed to load {} at offset {}", partition.id(), from, e);
            return new Chunk(List.of(), from, false);
        }
    }

    private Chunk chunk(long from, long committed) {
        KafkaBatches stored = (KafkaBatches) partition.log().read(from, READ_BYTES, committed, true);
        List<RecordBatch> found = new ArrayList<>();
        long next = from;
        for (RecordBatch batch : stored.inMemory().batches()) {
            batch.ensureValid();
            next = batch.nextOffset();
            found.add(batch);
        }
        return new Chunk(found, next, next >= loadEndOffset);
    }
}
