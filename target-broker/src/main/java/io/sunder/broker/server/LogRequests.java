package io.sunder.broker.server;

import io.sunder.broker.log.PartitionLog;
import io.sunder.broker.network.BrokerCore;
import io.sunder.broker.network.Call;
import io.sunder.broker.replica.LocalPartition;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsPartitionResult;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsTopicResult;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.DescribeProducersResponseData.PartitionResponse;
import org.apache.kafka.common.message.DescribeProducersResponseData.TopicResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.DeleteRecordsRequest;
import org.apache.kafka.common.requests.DeleteRecordsResponse;
import org.apache.kafka.common.requests.DescribeProducersRequest;
import org.apache.kafka.common.requests.DescribeProducersResponse;

/** Handles DeleteRecords and DescribeProducers requests. */
record LogRequests(BrokerCore core) {
    CompletionStage<DeleteRecordsResponse> deleteRecords(Call call, DeleteRecordsRequest request) {
        DeleteRecordsResponseData data = new DeleteRecordsResponseData();
        CompletionStage<Void> all = CompletableFuture.completedFuture(null);
        for (DeleteRecordsTopic topic : request.data().topics()) {
            DeleteRecordsTopicResult response = new DeleteRecordsTopicResult().setName(topic.name());
            data.topics().add(response);
            for (DeleteRecordsPartition part : topic.partitions()) {
                TopicPartition id = new TopicPartition(topic.name(), part.partitionIndex());
                all = all.thenAcceptBoth(
                        delete(id, part.offset(), request.data().timeoutMs()),
                        (ignored, result) -> response.partitions().add(result));
            }
        }
        return all.thenApply(ignored -> new DeleteRecordsResponse(data));
    }

    private CompletionStage<DeleteRecordsPartitionResult> delete(TopicPartition id, long offset, int timeoutMs) {
        CompletableFuture<Errors> done = new CompletableFuture<>();
        Optional<LocalPartition> leader = core.leaderPartition(id);
        if (leader.isEmpty()) {
            done.complete(core.notLeaderError(id));
        } else if (logOf(leader.get()).config().cleanup().compacts()
                && !logOf(leader.get()).config().cleanup().deletes()) {
            done.complete(Errors.POLICY_VIOLATION);
        } else {
            LocalPartition partition = leader.get();
            long end = offset == DeleteRecordsRequest.HIGH_WATERMARK ? partition.highWatermark() : offset;
            partition.deleteRecords(end, timeoutMs, done::complete);
        }
        return done.thenApply(error -> new DeleteRecordsPartitionResult()
                .setPartitionIndex(id.partition())
                .setErrorCode(error.code())
                .setLowWatermark(
                        error == Errors.NONE ? leader.orElseThrow().log().startOffset() : -1));
    }

    private static PartitionLog logOf(LocalPartition partition) {
        return (PartitionLog) partition.log();
    }

    /** Handles DescribeProducers on leaders and followers. */
    AbstractResponse describeProducers(Call call, DescribeProducersRequest request) {
        DescribeProducersResponseData data = new DescribeProducersResponseData();
        for (var topic : request.data().topics()) {
            List<PartitionResponse> partitions = topic.partitionIndexes().stream()
                    .map(number -> producers(new TopicPartition(topic.name(), number)))
                    .toList();
            data.topics().add(new TopicResponse().setName(topic.name()).setPartitions(partitions));
        }
        return new DescribeProducersResponse(data);
    }

    private PartitionResponse producers(TopicPartition id) {
        PartitionResponse response = new PartitionResponse().setPartitionIndex(id.partition());
        Optional<LocalPartition> replica = core.replicas().partition(id);
        if (replica.isEmpty()) {
            return response.setErrorCode(core.notLeaderError(id).code());
        }
        return response.setActiveProducers(logOf(replica.get()).producers().values().stream()
                .map(producer -> new DescribeProducersResponseData.ProducerState()
                        .setProducerId(producer.producerId())
                        .setProducerEpoch(producer.epoch())
                        .setLastSequence(producer.lastSequence())
                        .setLastTimestamp(producer.lastTimestampMs())
                        .setCoordinatorEpoch(-1)
                        .setCurrentTxnStartOffset(-1))
                .toList());
    }
}
