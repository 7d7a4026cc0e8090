package io.sunder.histories.trace;

import java.util.List;

/** The messages of the AlterPartition API, with which a leader asks the controller to change an ISR (KIP-497). */
public final class AlterPartitionApi {
    private AlterPartitionApi() {}

    /** An AlterPartition request. */
    public record Request(int broker, long brokerEpoch, List<Proposal> partitions) implements MessageBody.RequestBody {
        @Override
        public String api() {
            return "AlterPartition";
        }
    }

    /**
     * The proposed state of one partition.
     *
     * @param partitionEpoch the epoch of the state that the proposal replaces
     * @param brokerEpochs the broker epoch of each member of {@code isr}; empty before version 3
     */
    public record Proposal(
            String partition,
            int leaderEpoch,
            int partitionEpoch,
            List<Integer> isr,
            List<Long> brokerEpochs,
            boolean recovering)
            implements MessageBody.Part {}

    /** An AlterPartition response. */
    public record Response(String error, List<Result> partitions) implements MessageBody.ResponseBody {
        @Override
        public String api() {
            return "AlterPartition";
        }
    }

    /** The committed state of one partition. The other fields have no meaning if there is an error. */
    public record Result(
            String partition,
            String error,
            int leader,
            int leaderEpoch,
            int partitionEpoch,
            List<Integer> isr,
            boolean recovering)
            implements MessageBody.Part {}
}
