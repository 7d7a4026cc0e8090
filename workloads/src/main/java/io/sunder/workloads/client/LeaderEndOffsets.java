package io.sunder.workloads.client;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.write.HistoryRecorder;
import io.sunder.workloads.client.BrokerConnection.BrokerEndpoint;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;

/**
 * Records end offsets together with the epoch of the leader that reported them, which a consumer does not expose. Every
 * broker receives a consumer's request. If several respond as the leader, the latest epoch is recorded.
 */
public record LeaderEndOffsets(List<BrokerEndpoint> brokers, IsolationLevel isolation) {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    public LeaderEndOffsets {
        brokers = List.copyOf(brokers);
    }

    /** Performs one {@code end-offsets} operation as a new process. Does nothing without brokers or partitions. */
    public void request(Recording recording, WorkloadRecords records) {
        if (brokers.isEmpty() || records.count() == 0) {
            return;
        }
        HistoryRecorder history = recording.history();
        int process = recording.newProcess();
        history.invokeEndOffsets(process, records.names());
        Map<String, Long> offsets = new TreeMap<>();
        Map<String, Integer> epochs = new TreeMap<>();
        String error = "no broker responded as the leader";
        for (BrokerEndpoint broker : brokers) {
            try (BrokerConnection connection = new BrokerConnection(broker, "sunder-end-offsets", TIMEOUT)) {
                merge(connection.send(latest(records), ListOffsetsResponse.class), records, offsets, epochs);
            } catch (IOException e) {
                error = ClientErrors.text(e);
            }
        }
        if (offsets.isEmpty()) {
            history.completeEndOffsets(EventType.FAIL, process, records.names(), error);
        } else {
            epochs.values().removeIf(epoch -> epoch < 0);
            history.okEndOffsets(process, offsets, epochs);
        }
    }

    private ListOffsetsRequest.Builder latest(WorkloadRecords records) {
        Map<TopicPartition, ListOffsetsPartition> requested = new HashMap<>();
        for (TopicPartition partition : records.partitions()) {
            requested.put(
                    partition,
                    new ListOffsetsPartition()
                            .setPartitionIndex(partition.partition())
                            .setTimestamp(ListOffsetsRequest.LATEST_TIMESTAMP));
        }
        return ListOffsetsRequest.Builder.forConsumer(false, isolation)
                .setTargetTimes(ListOffsetsRequest.toListOffsetsTopics(requested));
    }

    private static void merge(
            ListOffsetsResponse response,
            WorkloadRecords records,
            Map<String, Long> offsets,
            Map<String, Integer> epochs) {
        response.topics()
                .forEach(topic -> topic.partitions().forEach(end -> {
                    TopicPartition partition = new TopicPartition(topic.name(), end.partitionIndex());
                    if (!records.has(partition)) {
                        return;
                    }
                    String name = records.name(partition);
                    if (end.errorCode() == Errors.NONE.code()
                            && end.offset() >= 0
                            && end.leaderEpoch() > epochs.getOrDefault(name, Integer.MIN_VALUE)) {
                        offsets.put(name, end.offset());
                        epochs.put(name, end.leaderEpoch());
                    }
                }));
    }
}
