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

/** Handles OffsetFetch, for the requested partitions or for all partitions of a group. */
record OffsetFetches(LocalGroups groups) {

    OffsetFetchResponse fetch(Call call, OffsetFetchRequest request) {
        List<OffsetFetchResponseGroup> responses = request.groups().stream()
                .distinct()
                .map(requested -> fetchGroup(requested, request.version(), request.requireStable()))
                .toList();
        return new OffsetFetchResponse.Builder(responses).build(request.version());
    }

    private OffsetFetchResponseGroup fetchGroup(OffsetFetchRequestGroup requested, short version, boolean stable) {
        GroupCoordinator coordinator = groups.current();
        Errors error = coordinator.availability(requested.groupId());
        if (error != Errors.NONE) {
            return OffsetFetchResponse.groupError(requested, error, version);
        }
        Map<TopicPartition, CommittedOffset> offsets = coordinator.offsets(requested.groupId());
        OffsetFetchResponseGroup response = new OffsetFetchResponseGroup().setGroupId(requested.groupId());
        boolean byId = OffsetFetchRequest.useTopicIds(version);
        response.setTopics(
                OffsetFetchRequest.requestAllOffsets(requested)
                        ? all(offsets, byId)
                        : requested.topics().stream()
                                .map(topic -> fetchTopic(topic, offsets, byId))
                                .toList());
        if (stable) {
            hideUnstableOffsets(coordinator.pendingTransactionalPartitions(requested.groupId()), response);
        }
        return response;
    }

    /** Hides offsets with a pending transactional commit; using the old one would process records twice (KIP-447). */
    private void hideUnstableOffsets(Set<TopicPartition> unstable, OffsetFetchResponseGroup response) {
        for (OffsetFetchResponseTopics topic : response.topics()) {
            String name = groups.core().nameOf(topic.name(), topic.topicId()).orElse("");
            topic.setPartitions(topic.partitions().stream()
                    .map(each -> unstable.contains(new TopicPartition(name, each.partitionIndex()))
                            ? part(each.partitionIndex(), Optional.empty(), Errors.UNSTABLE_OFFSET_COMMIT)
                            : each)
                    .toList());
        }
    }

    private OffsetFetchResponseTopics fetchTopic(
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

    /** Returns all offsets. Deleted topics have no id, so they are omitted if the request uses topic ids. */
    private List<OffsetFetchResponseTopics> all(Map<TopicPartition, CommittedOffset> offsets, boolean byId) {
        BrokerCore core = groups.core();
        Map<String, OffsetFetchResponseTopics> response = new TreeMap<>();
        offsets.forEach((id, offset) -> {
            Uuid topicId = core.image().topics().getOrDefault(id.topic(), Uuid.ZERO_UUID);
            if (!byId || !topicId.equals(Uuid.ZERO_UUID)) {
                response.computeIfAbsent(
                                id.topic(),
                                name -> new OffsetFetchResponseTopics()
                                        .setName(name)
                                        .setTopicId(topicId))
                        .partitions()
                        .add(part(id.partition(), Optional.of(offset), Errors.NONE));
            }
        });
        return new ArrayList<>(response.values());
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
