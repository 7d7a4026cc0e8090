package io.sunder.broker.server;

import io.sunder.broker.log.PartitionLog;
import io.sunder.broker.network.BrokerCore;
import io.sunder.broker.network.Call;
import io.sunder.broker.replica.Partition;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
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

/** What administrators ask of a partition's log: to give up its first records (DeleteRecords), and who writes to it (DescribeProducers). */
record LogRequests(BrokerCore core) {
    CompletionStage<Optional<AbstractResponse>> deleteRecords(Call call) {
        DeleteRecordsRequestData asked = ((DeleteRecordsRequest) call.request()).data();
        return core.begin(answer -> {
            DeleteRecordsResponseData data = new DeleteRecordsResponseData();
            CompletionStage<Void> all = CompletableFuture.completedFuture(null);
            for (DeleteRecordsTopic topic : asked.topics()) {
                DeleteRecordsTopicResult told = new DeleteRecordsTopicResult().setName(topic.name());
                data.topics().add(told);
                for (DeleteRecordsPartition part : topic.partitions()) {
                    all = all.thenAcceptBoth(
                            delete(
                                    new TopicPartition(topic.name(), part.partitionIndex()),
                                    part.offset(),
                                    asked.timeoutMs()),
                            (nothing, result) -> told.partitions().add(result));
                }
            }
            all.thenRun(() -> answer.complete(Optional.of(new DeleteRecordsResponse(data))));
        });
    }

    private CompletionStage<DeleteRecordsPartitionResult> delete(TopicPartition id, long offset, int timeoutMs) {
        CompletableFuture<Errors> done = new CompletableFuture<>();
        Optional<Partition> led = core.led(id);
        if (Topic.isInternal(id.topic())) {
            done.complete(Errors.INVALID_TOPIC_EXCEPTION);
        } else if (led.isEmpty()) {
            done.complete(core.whyNotLed(id));
        } else if (logOf(led.get()).config().cleanup().compacts()
                && !logOf(led.get()).config().cleanup().deletes()) {
            done.complete(Errors.POLICY_VIOLATION);
        } else {
            led.get()
                    .deleteRecords(
                            offset == DeleteRecordsRequest.HIGH_WATERMARK
                                    ? led.get().highWatermark()
                                    : offset,
                            timeoutMs,
                            done::complete);
        }
        return done.thenApply(error -> new DeleteRecordsPartitionResult()
                .setPartitionIndex(id.partition())
                .setErrorCode(error.code())
                .setLowWatermark(error == Errors.NONE ? led.orElseThrow().log().startOffset() : -1));
    }

    private static PartitionLog logOf(Partition partition) {
        return (PartitionLog) partition.log();
    }

    /** Followers answer, too. */
    CompletionStage<Optional<AbstractResponse>> describeProducers(Call call) {
        return core.respond(() -> {
            DescribeProducersResponseData data = new DescribeProducersResponseData();
            for (var topic : ((DescribeProducersRequest) call.request()).data().topics()) {
                data.topics()
                        .add(new TopicResponse()
                                .setName(topic.name())
                                .setPartitions(topic.partitionIndexes().stream()
                                        .map(number -> producers(new TopicPartition(topic.name(), number)))
                                        .toList()));
            }
            return new DescribeProducersResponse(data);
        });
    }

    private PartitionResponse producers(TopicPartition id) {
        PartitionResponse told = new PartitionResponse().setPartitionIndex(id.partition());
        Optional<Partition> replica = core.replicas().partition(id);
        if (replica.isEmpty()) {
            return told.setErrorCode(core.whyNotLed(id).code());
        }
        return told.setActiveProducers(logOf(replica.get()).producers().values().stream()
                .map(known -> new DescribeProducersResponseData.ProducerState()
                        .setProducerId(known.producerId())
                        .setProducerEpoch(known.epoch())
                        .setLastSequence(known.lastSequence())
                        .setLastTimestamp(known.lastTimestampMs())
                        .setCoordinatorEpoch(known.coordinatorEpoch())
                        .setCurrentTxnStartOffset(known.transactionStart()))
                .toList());
    }
}
