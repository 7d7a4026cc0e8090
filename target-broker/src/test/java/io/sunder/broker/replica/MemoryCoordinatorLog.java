package io.sunder.broker.replica;

import io.sunder.broker.replica.CoordinatorLog.Chunk;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;

/** An in-memory log that commits immediately or on demand. */
public final class MemoryCoordinatorLog implements CoordinatorLog {
    private final List<RecordBatch> batches = new ArrayList<>();
    private final Deque<CompletableFuture<Void>> waiting = new ArrayDeque<>();
    private boolean holding;

    @Override
    public CompletionStage<Void> append(MemoryRecords batch) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        batches.add(batch.firstBatch());
        if (holding) {
            waiting.add(done);
        } else {
            done.complete(null);
        }
        return done;
    }

    public void hold() {
        holding = true;
    }

    /** Commits all batches appended so far. */
    public void release() {
        holding = false;
        while (!waiting.isEmpty()) {
            waiting.poll().complete(null);
        }
    }

    public void fail(Errors error) {
        holding = false;
        while (!waiting.isEmpty()) {
            waiting.poll().completeExceptionally(error.exception());
        }
    }

    public List<Record> all() {
        List<Record> all = new ArrayList<>();
        batches.forEach(batch -> batch.forEach(all::add));
        return all;
    }

    /** Returns one batch per call, so that loading takes several steps. */
    @Override
    public Chunk read(long fromOffset) {
        if (fromOffset >= batches.size()) {
            return new Chunk(List.of(), fromOffset, true);
        }
        return new Chunk(List.of(batches.get((int) fromOffset)), fromOffset + 1, fromOffset + 1 == batches.size());
    }
}
