package io.sunder.extension.bugs;

import static io.sunder.histories.verdict.AnomalyKind.G1A;
import static io.sunder.histories.verdict.AnomalyKind.LOST_PROCESSING;
import static io.sunder.histories.verdict.AnomalyKind.LOST_WRITE;
import static io.sunder.histories.verdict.AnomalyKind.PRECOMMITTED_READ;
import static io.sunder.histories.verdict.AnomalyKind.TORN_TXN;
import static io.sunder.histories.verdict.AnomalyKind.TWICE_PROCESSED;

import io.sunder.harness.diagnosis.KnownBug;
import io.sunder.harness.diagnosis.Recognizer;
import io.sunder.harness.diagnosis.evidence.BugOccurrence;
import io.sunder.harness.diagnosis.evidence.ViolatedRun;
import io.sunder.harness.diagnosis.evidence.Violation;
import io.sunder.histories.check.index.Transactions;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** Recognizes KAFKA-17754. */
final class DelayedEndTxn implements Recognizer {
    @Override
    public KnownBug bug() {
        return new KnownBug(
                "KAFKA-17754",
                "With transaction version 1, a delayed EndTxn request ends the producer's next transaction.",
                "..4.4.0",
                G1A,
                PRECOMMITTED_READ,
                LOST_WRITE,
                TORN_TXN,
                LOST_PROCESSING,
                TWICE_PROCESSED);
    }

    @Override
    public Stream<BugOccurrence> explain(Violation violation, ViolatedRun run) {

        Transactions transactions = run.history().transactions();
        return wronglyEnded(violation, run)
                .map(transaction ->
                        BugOccurrence.at(violation, OptionalInt.empty(), transactions.invoked(transaction)));
    }

    /**
     * A record is skipped if an aborted transaction that consumed it was committed, and consumed again in the opposite
     * case.
     */
    private static Stream<Integer> wronglyEnded(Violation violation, ViolatedRun run) {
        if (violation.kind() != LOST_PROCESSING && violation.kind() != TWICE_PROCESSED) {
            return TransactionMarkers.batchOf(violation, run).stream()
                    .filter(batch -> batch.repeatedMarker().isPresent())
                    .map(TransactionMarkers.TransactionalBatch::transaction);
        }
        boolean wronglyCommitted = violation.kind() == LOST_PROCESSING;
        Transactions transactions = run.history().transactions();
        return TransactionMarkers.consumersOf(violation, run)
                .filter(wronglyCommitted ? transactions::aborted : transactions::committed)
                .filter(transaction -> TransactionMarkers.outputOf(transaction, run)
                        .flatMap(batch -> batch.repeatedMarker().stream())
                        .anyMatch(marker -> marker.commits() == wronglyCommitted));
    }
}
