package io.sunder.broker.transaction;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.sunder.broker.replica.CoordinatorLog;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.internals.ProducerIdAndEpoch;
import org.jspecify.annotations.Nullable;

/**
 * The transactions of one {@code __transaction_state} partition during one leader epoch. A change takes effect once its
 * record is committed. A single record decides a transaction; this coordinator or a successor then writes a marker to
 * each of its partitions.
 *
 * <p>Not thread-safe: calls and completions must occur on one thread. Results fail with Kafka API exceptions.
 */
public final class TransactionCoordinator {
    /** Maximum time that a request waits for the preceding change. It saves producers a retry after each commit. */
    private static final long QUEUE_TIMEOUT_MS = 100;

    private static final long RETRY_MS = 50;

    /** The cluster operations that a coordinator needs. */
    public interface TransactionPeers {
        /** Allocates a unique producer id. */
        CompletionStage<Long> producerId();

        /** Sends a marker to a partition's leader. Completes once the marker is committed or no longer needed. */
        CompletionStage<Void> write(TopicPartition partition, TransactionMarker marker);
    }

    /**
     * The commit or abort marker that is written to the partitions of a transaction.
     *
     * @param bumped whether the producer epoch is higher than that of the transaction's records
     */
    public record TransactionMarker(
            ProducerIdAndEpoch producer, boolean commit, int coordinatorEpoch, boolean bumped) {}

    /**
     * The coordinator's settings, in milliseconds.
     *
     * @param maxTimeoutMs {@code transaction.max.timeout.ms}
     * @param checkIntervalMs {@code transaction.abort.timed.out.transaction.cleanup.interval.ms}
     * @param idExpirationMs {@code transactional.id.expiration.ms}
     */
    public record TransactionSettings(int maxTimeoutMs, long checkIntervalMs, long idExpirationMs) {}

    private record Queued(String id, long sinceMs, Runnable step, CompletableFuture<?> future) {}

    private final TransactionSettings settings;
    private final LongSupplier clock;
    private final CoordinatorLog log;
    private final int epoch;
    private final TransactionPeers peers;
    private final Map<String, TransactionMetadata> transactions = new TreeMap<>();

    /** For each decided transaction, the partitions that still need a marker. */
    private final Map<String, Set<TopicPartition>> pendingMarkers = new HashMap<>();

    private final Set<String> changing = new HashSet<>();
    private final List<Queued> queue = new ArrayList<>();
    private long nextOffset;
    private boolean loaded;
    private long lastRetryMs;
    private long lastCheckMs;

    /**
     * Creates a coordinator that loads its log in {@link #tick}.
     *
     * @param clock the time in milliseconds since the epoch
     * @param epoch the partition's leader epoch, which fences the markers of previous coordinators
     */
    public TransactionCoordinator(
            TransactionSettings settings, LongSupplier clock, CoordinatorLog log, int epoch, TransactionPeers peers) {
        this.settings = settings;
        this.clock = clock;
        this.log = log;
        this.epoch = epoch;
        this.peers = peers;
    }

    /** Returns whether the log has been loaded. No requests may be made before then. */
    public boolean loaded() {
        return loaded;
    }

    /** Returns the metadata of all transactional ids. */
    public Map<String, TransactionMetadata> transactions() {
        return Collections.unmodifiableMap(transactions);
    }

    /**
     * Handles InitProducerId: fences the previous producer of the transactional id and aborts its open transaction.
     *
     * @param caller the producer's current id and epoch (KIP-360); {@link ProducerIdAndEpoch#NONE} for a new producer
     */
    public CompletionStage<ProducerIdAndEpoch> init(String id, int timeoutMs, ProducerIdAndEpoch caller) {
        if (timeoutMs <= 0 || timeoutMs > settings.maxTimeoutMs()) {
            return failWith(Errors.INVALID_TRANSACTION_TIMEOUT);
        }
        return enqueue(id, () -> {
            TransactionMetadata current = transactions.get(id);
            if (current != null && caller.isValid() && !caller.equals(current.producer())) {
                return caller.equals(current.previous())
                        ? completedFuture(current.producer())
                        : failWith(Errors.PRODUCER_FENCED);
            }
            if (current != null && current.ongoing()) {
                return decide(id, false, true, caller).thenCompose(fenced -> failWith(Errors.CONCURRENT_TRANSACTIONS));
            }
            CompletionStage<ProducerIdAndEpoch> next =
                    current == null || current.producer().epoch >= TransactionMetadata.MAX_PRODUCER_EPOCH
                            ? peers.producerId().thenApply(fresh -> new ProducerIdAndEpoch(fresh, (short) 0))
                            : completedFuture(current.nextEpoch());
            return next.thenCompose(
                    producer -> save(id, TransactionMetadata.empty(producer, caller, timeoutMs, clock.getAsLong())));
        });
    }

    /**
     * Handles AddPartitionsToTxn. The first partition that is added starts a transaction.
     *
     * @param verifyOnly whether to only verify that the partitions were added, or fail with TRANSACTION_ABORTABLE
     */
    public CompletionStage<ProducerIdAndEpoch> add(
            String id, ProducerIdAndEpoch caller, Collection<TopicPartition> partitions, boolean verifyOnly) {
        return enqueue(id, () -> {
            TransactionMetadata current = transactions.get(id);
            if (current == null || !caller.equals(current.producer())) {
                return producerMismatch(current, caller);
            }
            if (current.ongoing() && current.partitions().containsAll(partitions)) {
                return completedFuture(caller);
            }
            return verifyOnly
                    ? failWith(Errors.TRANSACTION_ABORTABLE)
                    : save(id, current.with(partitions, clock.getAsLong()));
        });
    }

    /**
     * Handles EndTxn. Completes once the decision is committed, before the markers are written.
     *
     * @param bump whether to bump the producer epoch, which fences delayed requests of this transaction (KIP-890)
     * @return the producer id and epoch for the next transaction
     */
    public CompletionStage<ProducerIdAndEpoch> end(String id, ProducerIdAndEpoch caller, boolean commit, boolean bump) {
        return enqueue(id, () -> {
            TransactionMetadata current = transactions.get(id);
            boolean repeated = current != null
                    && current.status().completed()
                    && caller.isValid()
                    && caller.equals(bump ? current.previous() : current.producer());
            if (repeated) {
                return current.commits() == commit
                        ? completedFuture(current.producer())
                        : failWith(Errors.INVALID_TXN_STATE);
            }
            if (current == null || !caller.equals(current.producer())) {
                return producerMismatch(current, caller);
            }
            // An aborting producer cannot know whether its first write has arrived. The new epoch fences that write.
            return current.ongoing() || (bump && !commit)
                    ? decide(id, commit, bump, caller)
                    : failWith(Errors.INVALID_TXN_STATE);
        });
    }

    private static <T> CompletionStage<T> producerMismatch(
            @Nullable TransactionMetadata current, ProducerIdAndEpoch caller) {
        return failWith(
                current != null && current.producer().producerId == caller.producerId
                        ? Errors.PRODUCER_FENCED
                        : Errors.INVALID_PRODUCER_ID_MAPPING);
    }

    private static <T> CompletionStage<T> failWith(Errors error) {
        return failedFuture(error.exception());
    }

    private CompletionStage<ProducerIdAndEpoch> decide(
            String id, boolean commit, boolean bump, ProducerIdAndEpoch previousProducer) {
        TransactionMetadata current = transactions.get(id);
        CompletionStage<Long> nextId = bump && current.producer().epoch >= TransactionMetadata.MAX_PRODUCER_EPOCH
                ? peers.producerId()
                : completedFuture(-1L);
        return nextId.thenCompose(
                next -> save(id, current.prepare(commit, bump, previousProducer, next, clock.getAsLong())));
    }

    private CompletionStage<ProducerIdAndEpoch> save(String id, TransactionMetadata next) {
        return log.append(List.of(new SimpleRecord(next.updateMs(), TransactionMetadata.key(id), next.value())))
                .exceptionallyCompose(failure -> failWith(CoordinatorLog.toClientError(failure)))
                .thenApply(committed -> {
                    applyState(id, next);
                    return next.successor();
                });
    }

    private void applyState(String id, TransactionMetadata next) {
        transactions.put(id, next);
        if (next.status().prepared()) {
            pendingMarkers.put(id, new HashSet<>(next.partitions()));
        } else {
            pendingMarkers.remove(id);
        }
    }

    /** Writes the markers and completes the transaction. {@link #tick} retries after a failure. */
    private CompletionStage<ProducerIdAndEpoch> finish(String id) {
        TransactionMetadata decided = transactions.get(id);
        TransactionMarker marker =
                new TransactionMarker(decided.producer(), decided.commits(), epoch, decided.bumped());
        Set<TopicPartition> remaining = pendingMarkers.get(id);
        return CompletableFuture.allOf(List.copyOf(remaining).stream()
                        .map(partition -> peers.write(partition, marker)
                                .thenRun(() -> remaining.remove(partition))
                                .toCompletableFuture())
                        .toArray(CompletableFuture<?>[]::new))
                .thenCompose(marked -> save(id, decided.complete(clock.getAsLong())));
    }

    /** Serializes the changes of a transactional id. None runs between a decision and its last marker. */
    private <T> CompletionStage<T> enqueue(String id, Supplier<CompletionStage<T>> step) {
        CompletableFuture<T> future = new CompletableFuture<>();
        queue.add(new Queued(
                id,
                clock.getAsLong(),
                () -> change(
                        id,
                        () -> step.get().whenComplete((result, failure) -> {
                            if (failure == null) {
                                future.complete(result);
                            } else {
                                future.completeExceptionally(failure);
                            }
                        })),
                future));
        serveNext(id);
        return future;
    }

    private boolean isFree(String id) {
        return !changing.contains(id) && !pendingMarkers.containsKey(id);
    }

    private void serveNext(String id) {
        if (isFree(id)) {
            queue.stream().filter(queued -> queued.id().equals(id)).findFirst().ifPresent(first -> {
                queue.remove(first);
                first.step().run();
            });
        }
    }

    private void change(String id, Supplier<CompletionStage<?>> step) {
        boolean wasDecided = pendingMarkers.containsKey(id);
        changing.add(id);
        step.get().whenComplete((result, failure) -> {
            changing.remove(id);
            if (!wasDecided && pendingMarkers.containsKey(id)) {
                change(id, () -> finish(id));
            } else {
                serveNext(id);
            }
        });
    }

    /** Continues loading, or retries markers and expires timeouts. Call it every few milliseconds. */
    public void tick() {
        if (!loaded) {
            load();
            return;
        }
        // Use absolute differences, so that a clock that was set back does not delay anything.
        long now = clock.getAsLong();
        failQueued(queued -> Math.abs(now - queued.sinceMs()) >= QUEUE_TIMEOUT_MS, Errors.CONCURRENT_TRANSACTIONS);
        if (Math.abs(now - lastRetryMs) >= RETRY_MS) {
            lastRetryMs = now;
            for (String id : List.copyOf(pendingMarkers.keySet())) {
                if (pendingMarkers.containsKey(id) && !changing.contains(id)) {
                    change(id, () -> finish(id));
                }
            }
        }
        if (Math.abs(now - lastCheckMs) >= settings.checkIntervalMs()) {
            lastCheckMs = now;
            List.copyOf(transactions.keySet()).stream().filter(this::isFree).forEach(id -> expire(id, now));
        }
    }

    private void expire(String id, long now) {
        TransactionMetadata current = transactions.get(id);
        if (current.ongoing() && now - current.startMs() > current.timeoutMs()) {
            change(id, () -> decide(id, false, true, current.producer()));
        } else if (!current.ongoing() && now - current.updateMs() > settings.idExpirationMs()) {
            change(
                    id,
                    () -> log.append(List.of(new SimpleRecord(now, TransactionMetadata.key(id), null)))
                            .thenRun(() -> transactions.remove(id)));
        }
    }

    private void load() {
        CoordinatorLog.Chunk chunk = log.read(nextOffset);
        for (Record record : chunk.records()) {
            String id = TransactionMetadata.readKey(record.key());
            if (record.hasValue()) {
                applyState(id, TransactionMetadata.readValue(record.value()));
            } else {
                transactions.remove(id);
                pendingMarkers.remove(id);
            }
        }
        nextOffset = chunk.nextOffset();
        loaded = chunk.complete();
    }

    private void failQueued(Predicate<Queued> condition, Errors error) {
        List<Queued> matching = queue.stream().filter(condition).toList();
        queue.removeAll(matching);
        matching.forEach(queued -> queued.future().completeExceptionally(error.exception()));
    }

    /** Fails the queued requests with NOT_COORDINATOR after leadership is lost. */
    public void close() {
        failQueued(queued -> true, Errors.NOT_COORDINATOR);
    }
}
