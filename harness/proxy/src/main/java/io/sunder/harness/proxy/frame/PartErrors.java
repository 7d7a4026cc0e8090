package io.sunder.harness.proxy.frame;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.AlterPartitionResponseData;
import org.apache.kafka.common.message.AssignReplicasToDirsRequestData;
import org.apache.kafka.common.message.AssignReplicasToDirsResponseData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AddPartitionsToTxnRequest;
import org.apache.kafka.common.requests.DescribeQuorumResponse;
import org.apache.kafka.common.requests.LeaveGroupRequest;
import org.apache.kafka.common.requests.LeaveGroupResponse;
import org.apache.kafka.common.requests.OffsetDeleteResponse;
import org.apache.kafka.common.requests.OffsetFetchRequest;
import org.apache.kafka.common.requests.OffsetFetchResponse;
import org.jspecify.annotations.Nullable;

/** Makes up responses in which every partition or member of the request has an error, and the whole has none. */
record PartErrors(Errors error) {
    ApiMessage responseTo(AbstractRequest request) {
        ApiMessage failed = request.getErrorResponse(0, error.exception()).data();
        short none = Errors.NONE.code();
        return switch (request.apiKey()) {
            case ALTER_PARTITION -> alterPartition((AlterPartitionRequestData) request.data());
            case ASSIGN_REPLICAS_TO_DIRS -> assignReplicas((AssignReplicasToDirsRequestData) request.data());
            case ADD_PARTITIONS_TO_TXN -> addPartitions((AddPartitionsToTxnRequest) request, failed);
            case OFFSET_FETCH -> offsetFetch((OffsetFetchRequest) request);
            case OFFSET_DELETE -> offsetDelete((OffsetDeleteRequestData) request.data());
            case LEAVE_GROUP -> leaveGroup((LeaveGroupRequest) request);
            case DESCRIBE_QUORUM ->
                DescribeQuorumResponse.singletonErrorResponse(Topic.CLUSTER_METADATA_TOPIC_PARTITION, error);
            case ELECT_LEADERS -> ((ElectLeadersResponseData) failed).setErrorCode(none);
            case ALTER_PARTITION_REASSIGNMENTS ->
                ((AlterPartitionReassignmentsResponseData) failed)
                        .setErrorCode(none)
                        .setErrorMessage(null);
            case DESCRIBE_USER_SCRAM_CREDENTIALS ->
                ((DescribeUserScramCredentialsResponseData) failed)
                        .setErrorCode(none)
                        .setErrorMessage(null);
            default -> failed; // it has errors at only one level
        };
    }

    private ApiMessage alterPartition(AlterPartitionRequestData request) {
        return new AlterPartitionResponseData()
                .setTopics(map(
                        request.topics(),
                        topic -> new AlterPartitionResponseData.TopicData()
                                .setTopicId(topic.topicId())
                                .setPartitions(map(
                                        topic.partitions(),
                                        part -> new AlterPartitionResponseData.PartitionData()
                                                .setPartitionIndex(part.partitionIndex())
                                                .setErrorCode(error.code())))));
    }

    private ApiMessage assignReplicas(AssignReplicasToDirsRequestData request) {
        return new AssignReplicasToDirsResponseData()
                .setDirectories(map(
                        request.directories(),
                        directory -> new AssignReplicasToDirsResponseData.DirectoryData()
                                .setId(directory.id())
                                .setTopics(map(directory.topics(), this::assignedTopic))));
    }

    private AssignReplicasToDirsResponseData.TopicData assignedTopic(AssignReplicasToDirsRequestData.TopicData topic) {
        return new AssignReplicasToDirsResponseData.TopicData()
                .setTopicId(topic.topicId())
                .setPartitions(map(
                        topic.partitions(),
                        part -> new AssignReplicasToDirsResponseData.PartitionData()
                                .setPartitionIndex(part.partitionIndex())
                                .setErrorCode(error.code())));
    }

    /** Only the requests of brokers have a list of transactions, and only their responses an error of the whole. */
    private ApiMessage addPartitions(AddPartitionsToTxnRequest request, ApiMessage failed) {
        AddPartitionsToTxnResponseData response = (AddPartitionsToTxnResponseData) failed;
        request.data()
                .transactions()
                .forEach(one -> response.resultsByTransaction()
                        .add(request.errorResponseForTransaction(one.transactionalId(), error)));
        return response.setErrorCode(Errors.NONE.code());
    }

    private ApiMessage offsetFetch(OffsetFetchRequest request) {
        List<OffsetFetchResponseGroup> groups = map(
                request.groups(),
                group -> new OffsetFetchResponseGroup()
                        .setGroupId(group.groupId())
                        .setTopics(map(
                                group.topics(),
                                topic -> new OffsetFetchResponseTopics()
                                        .setName(topic.name())
                                        .setTopicId(topic.topicId())
                                        .setPartitions(map(topic.partitionIndexes(), this::noOffset)))));
        return new OffsetFetchResponse.Builder(groups).build(request.version()).data();
    }

    private OffsetFetchResponsePartitions noOffset(int partition) {
        return new OffsetFetchResponsePartitions()
                .setPartitionIndex(partition)
                .setCommittedOffset(OffsetFetchResponse.INVALID_OFFSET)
                .setErrorCode(error.code());
    }

    private OffsetDeleteResponseData offsetDelete(OffsetDeleteRequestData request) {
        OffsetDeleteResponse.Builder response = new OffsetDeleteResponse.Builder();
        for (var topic : request.topics()) {
            response.addPartitions(topic.name(), topic.partitions(), part -> part.partitionIndex(), error);
        }
        return response.build().data();
    }

    private ApiMessage leaveGroup(LeaveGroupRequest request) {
        var members = map(
                request.members(),
                member -> new LeaveGroupResponseData.MemberResponse()
                        .setMemberId(member.memberId())
                        .setGroupInstanceId(member.groupInstanceId())
                        .setErrorCode(error.code()));
        return new LeaveGroupResponse(members, Errors.NONE, 0, request.version()).data();
    }

    private static <A, B> List<B> map(@Nullable List<A> parts, Function<A, B> result) {
        return Stream.ofNullable(parts).flatMap(List::stream).map(result).toList();
    }
}
