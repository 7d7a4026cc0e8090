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
 * The transactions of one partition of {@code __transaction_state}, from the start of a leadership to its end. A change counts once
 * its record is committed. A transaction is decided by one record; then its markers are written, by this coordinator or a later
 * one, until each of its partitions has one.
 *
 * <p>Not thread-safe: calls and completions come from one thread. Answers fail with Kafka's API exceptions.
 */
public final class TransactionCoordinator {
    /** So long a request waits for the change before it, which spares most producers a retry after each commit. */
    private static final long PATIENCE_MS = 100;

    private static final long RETRY_MS = 50;

    /** What a coordinator needs of the cluster. */
    public interface TransactionPeers {
        /** A producer id that nobody else gets. */
        CompletionStage<Long> producerId();

        /** Has the leader of a partition write a marker; completes once that is committed, or no longer needed. */
        CompletionStage<Void> write(TopicPartition partition, TransactionMarker marker);
    }

    /**
     * The end of a transaction, as its partitions are told.
     *
     * @param bumped whether the producer's epoch is a later one than that of the transaction's records
     */
    public record TransactionMarker(
            ProducerIdAndEpoch producer, boolean commit, int coordinatorEpoch, boolean bumped) {}

    /**
     * The settings, in ms.
     *
     * @param maxTimeoutMs {@code transaction.max.timeout.ms}
     * @param checkIntervalMs {@code transaction.abort.timed.out.transaction.cleanup.interval.ms}
     * @param idExpirationMs {@code transactional.id.expiration.ms}
     */
    public record TransactionSettings(int maxTimeoutMs, long checkIntervalMs, long idExpirationMs) {}

    private record Queued(String id, long sinceMs, Runnable step, CompletableFuture<?> answer) {}

    private final TransactionSettings settings;
    private final LongSupplier clock;
    private final CoordinatorLog log;
    private final int epoch;
    private final TransactionPeers peers;
    private final Map<String, TransactionMetadata> transactions = new TreeMap<>();

    /** Of decided transactions: the partitions that lack their marker. */
    private final Map<String, Set<TopicPartition>> unmarked = new HashMap<>();

    private final Set<String> changing = new HashSet<>();
    private final List<Queued> queue = new ArrayList<>();
    private long nextOffset;
    private boolean loaded;
    private long lastRetryMs;
    private long lastCheckMs;

    /**
     * One that has its log still to read, by {@link #tick}.
     *
     * @param clock ms since 1970
     * @param epoch the leader epoch of the partition, by which markers of earlier coordinators are refused
     */
    public TransactionCoordinator(
            TransactionSettings settings, LongSupplier clock, CoordinatorLog log, int epoch, TransactionPeers peers) {
        this.settings = settings;
        this.clock = clock;
        this.log = log;
        this.epoch = epoch;
        this.peers = peers;
    }

    /** Whether it has read its log; nothing may be asked before. */
    public boolean loaded() {
        return loaded;
    }

    /** All that it knows, by transactional id. */
    public Map<String, TransactionMetadata> transactions() {
        return Collections.unmodifiableMap(transactions);
    }

    /**
     * InitProducerId: fences whoever had the transactional id, and aborts what that one left open.
     *
     * @param asker who the producer has been so far (KIP-360); {@link ProducerIdAndEpoch#NONE} for a new one
     */
    public CompletionStage<ProducerIdAndEpoch> init(String id, int timeoutMs, ProducerIdAndEpoch asker) {
        if (timeoutMs <= 0 || timeoutMs > settings.maxTimeoutMs()) {
            return refused(Errors.INVALID_TRANSACTION_TIMEOUT);
        }
        return inTurn(id, () -> {
            TransactionMetadata known = transactions.get(id);
            if (known != null && asker.isValid() && !asker.equals(known.producer())) {
                return asker.equals(known.previous())
                        ? completedFuture(known.producer())
                        : refused(Errors.PRODUCER_FENCED);
            }
            if (known != null && known.ongoing()) {
                return decide(id, false, true, asker).thenCompose(fenced -> refused(Errors.CONCURRENT_TRANSACTIONS));
            }
            CompletionStage<ProducerIdAndEpoch> next =
                    known == null || known.producer().epoch >= TransactionMetadata.LAST_EPOCH
                            ? peers.producerId().thenApply(fresh -> new ProducerIdAndEpoch(fresh, (short) 0))
                            : completedFuture(known.nextEpoch());
            return next.thenCompose(
                    producer -> save(id, TransactionMetadata.empty(producer, asker, timeoutMs, clock.getAsLong())));
        });
    }

    /**
     * AddPartitionsToTxn; the first of them begin a transaction.
     *
     * @param verifyOnly adds nothing, and fails with TRANSACTION_ABORTABLE unless they are in the transaction already
     */
    public CompletionStage<ProducerIdAndEpoch> add(
            String id, ProducerIdAndEpoch asker, Collection<TopicPartition> partitions, boolean verifyOnly) {
        return inTurn(id, () -> {
            TransactionMetadata known = transactions.get(id);
            if (known == null || !asker.equals(known.producer())) {
                return stranger(known, asker);
            }
            if (known.ongoing() && known.partitions().containsAll(partitions)) {
                return completedFuture(asker);
            }
            return verifyOnly
                    ? refused(Errors.TRANSACTION_ABORTABLE)
                    : save(id, known.with(partitions, clock.getAsLong()));
        });
    }

    /**
     * EndTxn: answered once the decision is committed, before the markers are.
     *
     * @param bump whether the producer takes a new epoch, by which late requests of this transaction are refused (KIP-890)
     * @return who the producer is from now on
     */
    public CompletionStage<ProducerIdAndEpoch> end(String id, ProducerIdAndEpoch asker, boolean commit, boolean bump) {
        return inTurn(id, () -> {
            TransactionMetadata known = transactions.get(id);
            boolean repeated = known != null
                    && known.status().completed()
                    && asker.isValid()
                    && asker.equals(bump ? known.previous() : known.producer());
            if (repeated) {
                return known.commits() == commit
                        ? completedFuture(known.producer())
                        : refused(Errors.INVALID_TXN_STATE);
            }
            if (known == null || !asker.equals(known.producer())) {
                return stranger(known, asker);
            }
            // Who aborts can't know whether its first write has arrived; the new epoch sees to it that it never does.
            return known.ongoing() || (bump && !commit)
                    ? decide(id, commit, bump, asker)
                    : refused(Errors.INVALID_TXN_STATE);
        });
    }

    private static <T> CompletionStage<T> stranger(@Nullable TransactionMetadata known, ProducerIdAndEpoch asker) {
        return refused(
                known != null && known.producer().producerId == asker.producerId
                        ? Errors.PRODUCER_FENCED
                        : Errors.INVALID_PRODUCER_ID_MAPPING);
    }

    private static <T> CompletionStage<T> refused(Errors error) {
        return failedFuture(error.exception());
    }

    private CompletionStage<ProducerIdAndEpoch> decide(
            String id, boolean commit, boolean bump, ProducerIdAndEpoch mayAskAgain) {
        TransactionMetadata known = transactions.get(id);
        CompletionStage<Long> nextId = bump && known.producer().epoch >= TransactionMetadata.LAST_EPOCH
                ? peers.producerId()
                : completedFuture(-1L);
        return nextId.thenCompose(next -> save(id, known.prepare(commit, bump, mayAskAgain, next, clock.getAsLong())));
    }

    private CompletionStage<ProducerIdAndEpoch> save(String id, TransactionMetadata next) {
        return log.append(List.of(new SimpleRecord(next.updateMs(), TransactionMetadata.key(id), next.value())))
                .exceptionallyCompose(failure -> refused(CoordinatorLog.forClients(failure)))
                .thenApply(committed -> {
                    take(id, next);
                    return next.successor();
                });
    }

    private void take(String id, TransactionMetadata next) {
        transactions.put(id, next);
        if (next.status().prepared()) {
            unmarked.put(id, new HashSet<>(next.partitions()));
        } else {
            unmarked.remove(id);
        }
    }

    /** The second phase. What fails is tried again by {@link #tick}. */
    private CompletionStage<ProducerIdAndEpoch> finish(String id) {
        TransactionMetadata decided = transactions.get(id);
        TransactionMarker marker =
                new TransactionMarker(decided.producer(), decided.commits(), epoch, decided.bumped());
        Set<TopicPartition> left = unmarked.get(id);
        return CompletableFuture.allOf(List.copyOf(left).stream()
                        .map(partition -> peers.write(partition, marker)
                                .thenRun(() -> left.remove(partition))
                                .toCompletableFuture())
                        .toArray(CompletableFuture<?>[]::new))
                .thenCompose(marked -> save(id, decided.complete(clock.getAsLong())));
    }

    /** One change of a transactional id at a time, and none between a decision and its last marker. */
    private <T> CompletionStage<T> inTurn(String id, Supplier<CompletionStage<T>> step) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        queue.add(new Queued(
                id,
                clock.getAsLong(),
                () -> change(
                        id,
                        () -> step.get().whenComplete((result, failure) -> {
                            if (failure == null) {
                                answer.complete(result);
                            } else {
                                answer.completeExceptionally(failure);
                            }
                        })),
                answer));
        serveNext(id);
        return answer;
    }

    private boolean isFree(String id) {
        return !changing.contains(id) && !unmarked.containsKey(id);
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
        boolean wasDecided = unmarked.containsKey(id);
        changing.add(id);
        step.get().whenComplete((result, failure) -> {
            changing.remove(id);
            if (!wasDecided && unmarked.containsKey(id)) {
                change(id, () -> finish(id));
            } else {
                serveNext(id);
            }
        });
    }

    /** Loads on, or lets time pass; call it every few ms. */
    public void tick() {
        if (!loaded) {
            load();
            return;
        }
        // Distances without their sign: a clock that was set back must not hold anything up.
        long now = clock.getAsLong();
        refuse(queued -> Math.abs(now - queued.sinceMs()) >= PATIENCE_MS, Errors.CONCURRENT_TRANSACTIONS);
        if (Math.abs(now - lastRetryMs) >= RETRY_MS) {
            lastRetryMs = now;
            for (String id : List.copyOf(unmarked.keySet())) {
                if (unmarked.containsKey(id) && !changing.contains(id)) {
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
        TransactionMetadata known = transactions.get(id);
        if (known.ongoing() && now - known.startMs() > known.timeoutMs()) {
            change(id, () -> decide(id, false, true, known.producer()));
        } else if (!known.ongoing() && now - known.updateMs() > settings.idExpirationMs()) {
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
                take(id, TransactionMetadata.readValue(record.value()));
            } else {
                transactions.remove(id);
                unmarked.remove(id);
            }
        }
        nextOffset = chunk.nextOffset();
        loaded = chunk.whole();
    }

    private void refuse(Predicate<Queued> which, Errors error) {
        List<Queued> refused = queue.stream().filter(which).toList();
        queue.removeAll(refused);
        refused.forEach(queued -> queued.answer().completeExceptionally(error.exception()));
    }

    /** The leadership is over: whoever waits is sent to the next coordinator. */
    public void close() {
        refuse(queued -> true, Errors.NOT_COORDINATOR);
    }
}
