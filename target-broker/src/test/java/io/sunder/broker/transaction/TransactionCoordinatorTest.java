package io.sunder.broker.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.broker.replica.MemoryCoordinatorLog;
import io.sunder.broker.transaction.TransactionCoordinator.TransactionMarker;
import io.sunder.broker.transaction.TransactionCoordinator.TransactionPeers;
import io.sunder.broker.transaction.TransactionCoordinator.TransactionSettings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.internals.ProducerIdAndEpoch;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TransactionCoordinatorTest implements TransactionPeers {
    private static final String ID = "pay";
    private static final List<TopicPartition> BOTH = List.of(new TopicPartition("t", 0), new TopicPartition("t", 1));

    private final MemoryCoordinatorLog log = new MemoryCoordinatorLog();
    private final List<String> markers = new ArrayList<>();
    private final Set<TopicPartition> leaderless = new HashSet<>();
    private long nowMs = 1_000_000;
    private long nextId = 7;
    private int epoch;
    private TransactionCoordinator coordinator;

    @BeforeEach
    void failOver() {
        coordinator =
                new TransactionCoordinator(new TransactionSettings(5000, 100, 60_000), () -> nowMs, log, epoch++, this);
        for (int i = log.all().size(); i >= 0; i--) {
            coordinator.tick();
        }
    }

    @Override
    public CompletionStage<Long> producerId() {
        return CompletableFuture.completedFuture(nextId++);
    }

    @Override
    public CompletionStage<Void> write(TopicPartition partition, TransactionMarker marker) {
        if (leaderless.contains(partition)) {
            return CompletableFuture.failedFuture(Errors.NOT_LEADER_OR_FOLLOWER.exception());
        }
        markers.add(partition + (marker.commit() ? " commit" : " abort") + " epoch " + marker.producer().epoch + " by "
                + marker.coordinatorEpoch());
        Collections.sort(markers);
        return CompletableFuture.completedFuture(null);
    }

    private void pass(long ms) {
        nowMs += ms;
        coordinator.tick();
    }

    private static <T> T now(CompletionStage<T> answer) {
        assertTrue(answer.toCompletableFuture().isDone(), "no response yet");
        return answer.toCompletableFuture().join();
    }

    private static void refused(Errors error, CompletionStage<?> answer) {
        assertEquals(error, Errors.forException(assertThrows(CompletionException.class, () -> now(answer))));
    }

    private CompletionStage<ProducerIdAndEpoch> init() {
        return coordinator.init(ID, 1000, ProducerIdAndEpoch.NONE);
    }

    private ProducerIdAndEpoch begun() {
        return now(coordinator.add(ID, now(init()), BOTH, false));
    }

    @Test
    void noMarkerIsSentBeforeTheDecisionIsCommitted() {
        ProducerIdAndEpoch producer = begun();
        log.hold();
        var ended = coordinator.end(ID, producer, true, true);
        pass(100);
        assertEquals(List.of(), markers);
        log.release();
        assertEquals(1, now(ended).epoch);
        assertEquals(List.of("t-0 commit epoch 1 by 0", "t-1 commit epoch 1 by 0"), markers);
    }

    @Test
    void theNextCoordinatorCompletesADecidedTransactionAndAcceptsTheRetry() {
        ProducerIdAndEpoch producer = begun();
        leaderless.add(BOTH.get(1));
        ProducerIdAndEpoch next = now(coordinator.end(ID, producer, true, true));
        var tooEarly = coordinator.add(ID, next, BOTH, false);
        pass(2000);
        refused(Errors.CONCURRENT_TRANSACTIONS, tooEarly);
        leaderless.clear();
        failOver();
        assertEquals(List.of("t-0 commit epoch 1 by 0", "t-0 commit epoch 1 by 1", "t-1 commit epoch 1 by 1"), markers);
        assertEquals(next, now(coordinator.end(ID, producer, true, true)));
        refused(Errors.INVALID_TXN_STATE, coordinator.end(ID, producer, false, true));
    }

    @Test
    void aDelayedEndTxnDoesNotAffectTheNextTransaction() {
        ProducerIdAndEpoch producer = begun();
        now(coordinator.add(ID, now(coordinator.end(ID, producer, true, true)), BOTH, false));
        refused(Errors.PRODUCER_FENCED, coordinator.end(ID, producer, true, true));
        assertEquals(2, markers.size());
    }

    @Test
    void aNewProducerAbortsTheOpenTransactionAndFencesTheOldProducer() {
        ProducerIdAndEpoch old = begun();
        refused(Errors.CONCURRENT_TRANSACTIONS, init());
        refused(Errors.PRODUCER_FENCED, coordinator.end(ID, old, false, true));
        assertEquals(2, now(init()).epoch);
        assertEquals(List.of("t-0 abort epoch 1 by 0", "t-1 abort epoch 1 by 0"), markers);
        refused(Errors.PRODUCER_FENCED, coordinator.end(ID, old, true, true));
        refused(Errors.PRODUCER_FENCED, coordinator.init(ID, 1000, old));
    }

    @Test
    void aTransactionIsAbortedOnTimeoutAndItsIdExpiresLater() {
        ProducerIdAndEpoch producer = begun();
        pass(1000);
        assertEquals(List.of(), markers);
        pass(100);
        assertEquals(2, markers.size());
        refused(Errors.INVALID_TXN_STATE, coordinator.end(ID, producer, true, true));
        pass(60_001);
        failOver();
        refused(Errors.INVALID_PRODUCER_ID_MAPPING, coordinator.add(ID, producer, BOTH, false));
        refused(Errors.INVALID_TRANSACTION_TIMEOUT, coordinator.init(ID, 5001, ProducerIdAndEpoch.NONE));
    }

    @Test
    void anOlderClientKeepsItsEpochAndItsLateWriteIsNotVerified() {
        ProducerIdAndEpoch producer = begun();
        assertEquals(producer, now(coordinator.add(ID, producer, BOTH, true)));
        assertEquals(producer, now(coordinator.end(ID, producer, false, false)));
        refused(Errors.TRANSACTION_ABORTABLE, coordinator.add(ID, producer, BOTH, true));
    }

    @Test
    void aProducerWhoseEpochsAreUsedUpGetsAnotherId() {
        ProducerIdAndEpoch last = new ProducerIdAndEpoch(3, TransactionMetadata.MAX_PRODUCER_EPOCH);
        log.append(List.of(new SimpleRecord(
                nowMs,
                TransactionMetadata.key(ID),
                TransactionMetadata.empty(last, ProducerIdAndEpoch.NONE, 1000, nowMs)
                        .with(BOTH, nowMs)
                        .value())));
        for (int attempt = 0; attempt < 2; attempt++) {
            failOver();
            assertEquals(new ProducerIdAndEpoch(7, (short) 0), now(coordinator.end(ID, last, true, true)));
        }
        assertEquals(List.of("t-0 commit epoch 32767 by 1", "t-1 commit epoch 32767 by 1"), markers);
    }
}
