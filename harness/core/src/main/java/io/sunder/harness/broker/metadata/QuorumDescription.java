package io.sunder.harness.broker.metadata;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeQuorumRequest;
import org.apache.kafka.common.requests.DescribeQuorumResponse;

/**
 * A leader's response to DescribeQuorum. Ids are Kafka's node ids.
 *
 * @param highWatermark -1 until the leader has committed a record of its epoch
 * @param voters the voter set that the leader uses, in ascending order
 * @param logEndOffsets the log end offset of each voter and observer, as the leader knows it
 */
public record QuorumDescription(
        int leader, int epoch, long highWatermark, List<Integer> voters, Map<Integer, Long> logEndOffsets) {
    public QuorumDescription {
        voters = List.copyOf(voters);
        logEndOffsets = Map.copyOf(logEndOffsets);
    }

    static DescribeQuorumRequest.Builder request() {
        return new DescribeQuorumRequest.Builder(
                DescribeQuorumRequest.singletonRequest(Topic.CLUSTER_METADATA_TOPIC_PARTITION));
    }

    /** Returns empty if the controller is not the leader. */
    static Optional<QuorumDescription> of(DescribeQuorumResponse response) {
        return response.data().topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(log -> log.errorCode() == Errors.NONE.code())
                .findFirst()
                .map(log -> new QuorumDescription(
                        log.leaderId(),
                        log.leaderEpoch(),
                        log.highWatermark(),
                        log.currentVoters().stream()
                                .map(ReplicaState::replicaId)
                                .sorted()
                                .toList(),
                        Stream.concat(log.currentVoters().stream(), log.observers().stream())
                                .collect(Collectors.toMap(
                                        ReplicaState::replicaId, ReplicaState::logEndOffset, Math::max))));
    }

    /** Returns whether the leader's log ends at this offset, and is committed up to there. */
    boolean isCommittedUpTo(long endOffset) {
        return highWatermark == endOffset && logEndOffsets.getOrDefault(leader, -1L) == endOffset;
    }
}
