package io.sunder.broker.coordinator;

import io.sunder.broker.group.GroupCoordinator;
import io.sunder.broker.group.GroupCoordinator.CommittedOffset;
import io.sunder.broker.network.BrokerCore;
import io.sunder.broker.network.Call;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.OffsetFetchRequest;
import org.apache.kafka.common.requests.OffsetFetchResponse;

/** Tells committed offsets: those that are asked for, or all of a group. */
record OffsetFetches(LocalGroups groups) {

    CompletionStage<OffsetFetchResponse> fetch(Call call, OffsetFetchRequest request) {
        List<OffsetFetchResponseGroup> told = request.groups().stream()
                .map(asked -> told(asked, request.version(), request.requireStable()))
                .toList();
        return CompletableFuture.completedFuture(new OffsetFetchResponse.Builder(told).build(request.version()));
    }

    private OffsetFetchResponseGroup told(OffsetFetchRequestGroup asked, short version, boolean stable) {
        GroupCoordinator coordinator = groups.current();
        Errors error = coordinator.availability(asked.groupId(), groups.partitions());
        if (error != Errors.NONE) {
            return OffsetFetchResponse.groupError(asked, error, version);
        }
        Map<TopicPartition, CommittedOffset> offsets = coordinator.offsets(asked.groupId(), groups.partitions());
        OffsetFetchResponseGroup told = new OffsetFetchResponseGroup().setGroupId(asked.groupId());
        boolean byId = OffsetFetchRequest.useTopicIds(version);
        told.setTopics(
                OffsetFetchRequest.requestAllOffsets(asked)
                        ? all(offsets, byId)
                        : asked.topics().stream()
                                .map(topic -> asked(topic, offsets, byId))
                                .toList());
        if (stable) {
            withhold(coordinator.undecided(asked.groupId(), groups.partitions()), told);
        }
        return told;
    }

    /** Who took the old offset while a transaction is about to commit a new one would process records twice (KIP-447). */
    private void withhold(Set<TopicPartition> undecided, OffsetFetchResponseGroup told) {
        for (OffsetFetchResponseTopics topic : told.topics()) {
            String name = groups.core().nameOf(topic.name(), topic.topicId()).orElse("");
            topic.setPartitions(topic.partitions().stream()
                    .map(each -> undecided.contains(new TopicPartition(name, each.partitionIndex()))
                            ? part(each.partitionIndex(), Optional.empty(), Errors.UNSTABLE_OFFSET_COMMIT)
                            : each)
                    .toList());
        }
    }

    private OffsetFetchResponseTopics asked(
            OffsetFetchRequestTopics topic, Map<TopicPartition, CommittedOffset> offsets, boolean byId) {
        Optional<String> name = groups.core().nameOf(topic.name(), topic.topicId());
        Errors unknown = name.isEmpty() && byId ? Errors.UNKNOWN_TOPIC_ID : Errors.NONE;
        return new OffsetFetchResponseTopics()
                .setName(topic.name())
                .setTopicId(topic.topicId())
                .setPartitions(topic.partitionIndexes().stream()
                        .map(number -> part(
                                number, name.map(known -> offsets.get(new TopicPartition(known, number))), unknown))
                        .toList());
    }

    /** Topics that are gone have no id any more, so whoever asks by ids doesn't hear of them. */
    private List<OffsetFetchResponseTopics> all(Map<TopicPartition, CommittedOffset> offsets, boolean byId) {
        BrokerCore core = groups.core();
        Map<String, OffsetFetchResponseTopics> told = new TreeMap<>();
        offsets.forEach((id, offset) -> {
            Uuid topicId = core.image().topics().getOrDefault(id.topic(), Uuid.ZERO_UUID);
            if (!byId || !topicId.equals(Uuid.ZERO_UUID)) {
                told.computeIfAbsent(
                                id.topic(),
                                name -> new OffsetFetchResponseTopics()
                                        .setName(name)
                                        .setTopicId(topicId))
                        .partitions()
                        .add(part(id.partition(), Optional.of(offset), Errors.NONE));
            }
        });
        return new ArrayList<>(told.values());
    }

    private static OffsetFetchResponsePartitions part(int number, Optional<CommittedOffset> offset, Errors error) {
        return new OffsetFetchResponsePartitions()
                .setPartitionIndex(number)
                .setErrorCode(error.code())
                .setCommittedOffset(offset.map(CommittedOffset::offset).orElse(OffsetFetchResponse.INVALID_OFFSET))
                .setCommittedLeaderEpoch(
                        offset.map(CommittedOffset::leaderEpoch).orElse(-1))
                .setMetadata(offset.map(CommittedOffset::metadata).orElse(OffsetFetchResponse.NO_METADATA));
    }
}
