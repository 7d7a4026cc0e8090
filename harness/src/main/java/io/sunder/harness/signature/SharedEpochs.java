package io.sunder.harness.signature;

import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TransactionApi;
import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Finds the producer epochs that continue after the end of a transaction, as in transaction version 1. The log of a
 * partition does not show this if only one transaction of the epoch wrote to it.
 */
final class SharedEpochs {
    /** From this version on, EndTxn bumps the producer epoch (KIP-890). */
    private static final int FIRST_BUMPING_VERSION = 5;

    private final Set<ProducerEpoch> epochs = new HashSet<>();

    private record ProducerEpoch(long producerId, int epoch) {}

    private SharedEpochs() {}

    /** Reads a trace. A damaged trace proves nothing. */
    static SharedEpochs in(TraceFile trace) {
        return TraceSearch.run(trace, SharedEpochs::new, SharedEpochs::accept);
    }

    boolean contain(long producerId, int epoch) {
        return epochs.contains(new ProducerEpoch(producerId, epoch));
    }

    private void accept(TraceSearch.Cursor cursor) {
        if (cursor.entry() instanceof TraceMessage message
                && message.body() instanceof TransactionApi.Request request
                && request.api().equals(ApiKeys.END_TXN.name)
                && message.version() < FIRST_BUMPING_VERSION) {
            request.transactions()
                    .forEach(step -> epochs.add(new ProducerEpoch(step.producerId(), step.producerEpoch())));
        }
    }
}
