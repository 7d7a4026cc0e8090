package io.sunder.histories.trace;

import java.util.List;

/** The messages of InitProducerId, AddPartitionsToTxn, AddOffsetsToTxn, EndTxn and WriteTxnMarkers. */
public final class TransactionApi {
    private TransactionApi() {}

    /**
     * A request.
     *
     * @param transactions one for a producer's request; a broker can send several
     */
    public record Request(String api, List<Step> transactions) implements MessageBody.RequestBody {
        @Override
        public List<? extends MessageBody.Part> partitions() {
            return transactions.stream()
                    .flatMap(step -> step.partitions().stream())
                    .map(Added::new)
                    .toList();
        }
    }

    private record Added(String partition) implements MessageBody.Part {}

    /** What a request asks for one transaction. */
    public enum Action {
        INIT,
        ADD,
        /** Checks that the partitions belong to the transaction (KIP-890). */
        VERIFY,
        COMMIT,
        ABORT
    }

    /**
     * The part of a request that concerns one transaction.
     *
     * @param transactionalId empty in WriteTxnMarkers, and for a producer that is only idempotent
     * @param group the group in AddOffsetsToTxn
     */
    public record Step(
            Action action,
            String transactionalId,
            long producerId,
            int producerEpoch,
            String group,
            List<String> partitions) {}

    /**
     * A response.
     *
     * @param producerId with {@code producerEpoch}, what InitProducerId and newer versions of EndTxn return
     */
    public record Response(String api, String error, long producerId, int producerEpoch, List<Result> partitions)
            implements MessageBody.ResponseBody {}

    /** The result for one partition of one transaction, which is identified as in the request. */
    public record Result(String partition, String error, String transactionalId, long producerId)
            implements MessageBody.Part {}
}
