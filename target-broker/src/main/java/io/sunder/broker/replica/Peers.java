package io.sunder.broker.replica;

import io.sunder.broker.replica.LeaderEpochs.EpochEnd;
import io.sunder.broker.replica.ReplicaLog.LogSlice;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * The way to other nodes. A call returns at once; its outcome is handed over later, on the core's thread, exactly once:
 * the answer, or that none came (no connection, time-out, connection lost), in which case it may or may not have arrived.
 */
public interface Peers {
    /** Fetches from a leader. */
    void fetch(int leader, FetchCall call, Outcome<FetchReply> outcome);

    /** Asks a leader where epochs end (OffsetForLeaderEpoch). */
    void epochEnds(int leader, EpochCall call, Outcome<EpochReply> outcome);

    /** Asks the controller for another ISR (AlterPartition). */
    void alterIsr(AlterIsr call, Outcome<AlterIsrReply> outcome);

    /**
     * What becomes of a call.
     *
     * @param <T> the answer
     */
    interface Outcome<T> {
        /** The answer came. */
        void reply(T reply);

        /** No answer came, and none will. */
        void lost();
    }

    /**
     * A fetch of a follower or a consumer.
     *
     * @param replicaId the follower's broker id, or {@link #CONSUMER}
     * @param replicaEpoch the follower's broker epoch, or -1 when it does not tell
     * @param maxWaitMs how long to wait for {@code minBytes}
     * @param minBytes answer as soon as so many bytes are there
     * @param maxBytes at most so many bytes in all, but at least one batch
     * @param partitions what to read, the most urgent first
     * @param readCommitted whether a consumer reads no further than to the first transaction that is open
     */
    public record FetchCall(
            int replicaId,
            long replicaEpoch,
            int maxWaitMs,
            int minBytes,
            int maxBytes,
            List<FetchCall.Part> partitions,
            boolean readCommitted) {
        /** In the place of a broker id: a consumer. */
        public static final int CONSUMER = -1;

        /** In the place of an epoch: none is told. */
        public static final int NO_EPOCH = -1;

        /** Copies the list. */
        public FetchCall {
            partitions = List.copyOf(partitions);
        }

        /** Of somebody who doesn't care about transactions. */
        public FetchCall(
                int replicaId,
                long replicaEpoch,
                int maxWaitMs,
                int minBytes,
                int maxBytes,
                List<FetchCall.Part> partitions) {
            this(replicaId, replicaEpoch, maxWaitMs, minBytes, maxBytes, partitions, false);
        }

        /** Whether a follower asks. */
        public boolean fromFollower() {
            return replicaId >= 0;
        }

        /**
         * One partition of a fetch.
         *
         * @param id which one
         * @param leaderEpoch the epoch that the asker lives in, or {@link #NO_EPOCH}
         * @param offset the first offset wanted; a follower's LEO
         * @param lastFetchedEpoch epoch of the asker's last record, or {@link #NO_EPOCH}
         * @param logStartOffset the follower's log start offset, -1 from consumers
         * @param maxBytes at most so many bytes of this partition
         */
        public record Part(
                TopicPartition id,
                int leaderEpoch,
                long offset,
                int lastFetchedEpoch,
                long logStartOffset,
                int maxBytes) {}
    }

    /**
     * The answer to a fetch.
     *
     * @param partitions one entry for each partition asked for, in that order
     */
    public record FetchReply(List<FetchReply.Part> partitions) {
        /** Copies the list. */
        public FetchReply {
            partitions = List.copyOf(partitions);
        }

        /**
         * One partition of an answer.
         *
         * @param id which one
         * @param error NONE, or why there is nothing
         * @param highWatermark the answering replica's high watermark; -1 if it has none to tell
         * @param logStartOffset its log start offset; -1 if unknown
         * @param diverging set when the asker's log differs: where the largest common epoch ends on this replica
         * @param records the batches
         */
        public record Part(
                TopicPartition id,
                Errors error,
                long highWatermark,
                long logStartOffset,
                Optional<EpochEnd> diverging,
                LogSlice records) {
            static FetchReply.Part failed(TopicPartition id, Errors error) {
                return new FetchReply.Part(id, error, -1, -1, Optional.empty(), LogSlice.EMPTY);
            }
        }
    }

    /**
     * Asks a leader where epochs end (OffsetForLeaderEpoch).
     *
     * @param partitions what is asked
     */
    public record EpochCall(List<EpochCall.Part> partitions) {
        /** Copies the list. */
        public EpochCall {
            partitions = List.copyOf(partitions);
        }

        /**
         * One question.
         *
         * @param id which partition
         * @param currentEpoch the epoch that the asker lives in, or -1
         * @param epoch the epoch whose end is wanted
         */
        public record Part(TopicPartition id, int currentEpoch, int epoch) {}
    }

    /**
     * A leader tells where epochs end.
     *
     * @param partitions one answer for each question
     */
    public record EpochReply(List<EpochReply.Part> partitions) {
        /** Copies the list. */
        public EpochReply {
            partitions = List.copyOf(partitions);
        }

        /**
         * One answer.
         *
         * @param id which partition
         * @param error NONE, or why there is no answer
         * @param end the largest epoch up to the one asked for, and its end
         */
        public record Part(TopicPartition id, Errors error, EpochEnd end) {}
    }

    /**
     * A leader asks the controller to change the ISR of a partition that it leads (Kafka's AlterPartition).
     *
     * @param brokerId who asks
     * @param brokerEpoch in which of its lives
     * @param partition which partition
     * @param leaderEpoch the epoch in which it leads
     * @param partitionEpoch the state from which it changes
     * @param isr the ISR to be
     */
    public record AlterIsr(
            int brokerId,
            long brokerEpoch,
            TopicPartition partition,
            int leaderEpoch,
            int partitionEpoch,
            List<Member> isr) {
        /** Broker epoch of a member whose epoch is not told: it is not compared. */
        public static final long ANY_EPOCH = -1;

        /** Copies the list. */
        public AlterIsr {
            isr = List.copyOf(isr);
        }

        /**
         * One member of the ISR to be.
         *
         * @param brokerId its id
         * @param brokerEpoch the life in which it caught up, or {@link #ANY_EPOCH}
         */
        public record Member(int brokerId, long brokerEpoch) {}
    }

    /**
     * The controller's answer to a leader that asked for another ISR.
     *
     * @param error NONE when the change is in the metadata log
     * @param state the partition after the change; empty on errors
     */
    public record AlterIsrReply(Errors error, Optional<PartitionRegistration> state) {}
}
