package io.sunder.broker.replica;

import io.sunder.broker.replica.LeaderEpochs.EpochEnd;
import io.sunder.broker.replica.ReplicaLog.LogSlice;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * Sends requests to other nodes. Each call returns immediately, and its outcome is delivered later, exactly once, on
 * the core thread. If there is no response (no connection, timeout, disconnect), the request may or may not have been
 * received.
 */
public interface Peers {
    /** Fetches from a leader. */
    void fetch(int leader, FetchCall call, Outcome<FetchReply> outcome);

    /** Requests the end offsets of leader epochs from a leader (OffsetForLeaderEpoch). */
    void fetchEpochEndOffsets(int leader, EpochCall call, Outcome<EpochReply> outcome);

    /** Requests an ISR change from the controller (AlterPartition). */
    void alterIsr(AlterIsr call, Outcome<AlterIsrReply> outcome);

    /** The callbacks for a request with a response of type {@code T}. */
    record Outcome<T>(Consumer<T> responseHandler, Runnable failureHandler) {
        /** Delivers the response. */
        public void reply(T reply) {
            responseHandler.accept(reply);
        }

        /** Reports that the request failed without a response. */
        public void onFailure() {
            failureHandler.run();
        }
    }

    /**
     * A fetch request from a follower or a consumer.
     *
     * @param replicaId the follower's broker id, or {@link #CONSUMER}
     * @param replicaEpoch the follower's broker epoch, or -1 if not provided
     * @param maxWaitMs the maximum time to wait for {@code minBytes}
     * @param minBytes the number of available bytes at which the fetch completes
     * @param maxBytes the maximum response size; at least one batch is returned regardless
     * @param partitions the partitions to read, in order of priority
     */
    public record FetchCall(
            int replicaId,
            long replicaEpoch,
            int maxWaitMs,
            int minBytes,
            int maxBytes,
            List<FetchCall.Part> partitions) {
        /** The replica id of a consumer. */
        public static final int CONSUMER = -1;

        /** The value of an epoch field that is not provided. */
        public static final int NO_EPOCH = -1;

        /** Copies the list. */
        public FetchCall {
            partitions = List.copyOf(partitions);
        }

        /** Returns whether the request is from a follower. */
        public boolean fromFollower() {
            return replicaId >= 0;
        }

        /**
         * One partition of a fetch request.
         *
         * @param leaderEpoch the fetcher's current leader epoch, or {@link #NO_EPOCH}
         * @param offset the fetch offset; for a follower, its log end offset
         * @param lastFetchedEpoch the epoch of the fetcher's last record, or {@link #NO_EPOCH}
         * @param logStartOffset the follower's log start offset; -1 for consumers
         * @param maxBytes the maximum number of bytes for this partition
         */
        public record Part(
                TopicPartition id,
                int leaderEpoch,
                long offset,
                int lastFetchedEpoch,
                long logStartOffset,
                int maxBytes) {}
    }

    /** A fetch response, with one entry for each requested partition in request order. */
    public record FetchReply(List<FetchReply.Part> partitions) {
        /** Copies the list. */
        public FetchReply {
            partitions = List.copyOf(partitions);
        }

        /**
         * One partition of a fetch response.
         *
         * @param error NONE, or the reason why there are no records
         * @param highWatermark the responding replica's high watermark; -1 if unknown
         * @param logStartOffset the responding replica's log start offset; -1 if unknown
         * @param diverging the local end of the largest common epoch, if the fetcher's log has diverged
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

    /** An OffsetForLeaderEpoch request. */
    public record EpochCall(List<EpochCall.Part> partitions) {
        /** Copies the list. */
        public EpochCall {
            partitions = List.copyOf(partitions);
        }

        /**
         * One partition of an OffsetForLeaderEpoch request.
         *
         * @param currentEpoch the sender's current leader epoch, or -1
         * @param epoch the epoch whose end offset is requested
         */
        public record Part(TopicPartition id, int currentEpoch, int epoch) {}
    }

    /** An OffsetForLeaderEpoch response, with one entry for each requested partition. */
    public record EpochReply(List<EpochReply.Part> partitions) {
        /** Copies the list. */
        public EpochReply {
            partitions = List.copyOf(partitions);
        }

        /**
         * One partition of an OffsetForLeaderEpoch response.
         *
         * @param error NONE, or the reason why there is no end offset
         * @param end the largest epoch up to the requested one, and its end offset
         */
        public record Part(TopicPartition id, Errors error, EpochEnd end) {}
    }

    /**
     * A leader's request to change the ISR of a partition (Kafka's AlterPartition).
     *
     * @param partitionEpoch the partition epoch that the change is based on
     * @param isr the proposed ISR
     */
    public record AlterIsr(
            int brokerId,
            long brokerEpoch,
            TopicPartition partition,
            int leaderEpoch,
            int partitionEpoch,
            List<Member> isr) {
        /** A broker epoch that the controller does not validate. */
        public static final long ANY_EPOCH = -1;

        /** Copies the list. */
        public AlterIsr {
            isr = List.copyOf(isr);
        }

        /** A member of the proposed ISR, with the broker epoch in which it caught up or {@link #ANY_EPOCH}. */
        public record Member(int brokerId, long brokerEpoch) {}
    }

    /**
     * The controller's response to an ISR change request.
     *
     * @param error NONE if the change was written to the metadata log
     * @param state the partition after the change; empty on error
     */
    public record AlterIsrReply(Errors error, Optional<PartitionRegistration> state) {}
}
