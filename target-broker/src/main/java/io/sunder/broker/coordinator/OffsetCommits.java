package io.sunder.broker.coordinator;

import io.sunder.broker.group.GroupCoordinator.CommitCall;
import io.sunder.broker.group.GroupCoordinator.CommittedOffset;
import io.sunder.broker.network.Call;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponsePartition;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.OffsetCommitRequest;
import org.apache.kafka.common.requests.OffsetCommitResponse;
import org.apache.kafka.common.requests.TxnOffsetCommitRequest;
import org.apache.kafka.common.requests.TxnOffsetCommitResponse;
import org.apache.kafka.common.utils.internals.ProducerIdAndEpoch;
import org.jspecify.annotations.Nullable;

/**
 * Handles OffsetCommit and TxnOffsetCommit. Offsets of unknown partitions are rejected; the others are still committed.
 */
record OffsetCommits(LocalGroups groups, LocalTransactions transactions) {
    CompletionStage<OffsetCommitResponse> commit(Call call, OffsetCommitRequest request) {
        OffsetCommitRequestData requestData = request.data();
        OffsetCommitResponseData data = new OffsetCommitResponseData();
        Pending pending = new Pending();
        for (var topic : requestData.topics()) {
            var topicResponse =
                    new OffsetCommitResponseTopic().setName(topic.name()).setTopicId(topic.topicId());
            data.topics().add(topicResponse);
            for (var part : topic.partitions()) {
                var outcome = new OffsetCommitResponsePartition().setPartitionIndex(part.partitionIndex());
                topicResponse.partitions().add(outcome);
                pending.add(
                        topic.name(),
                        topic.topicId(),
                        part.partitionIndex(),
                        offset(part.committedOffset(), part.committedLeaderEpoch(), part.committedMetadata()),
                        error -> outcome.setErrorCode(error.code()));
            }
        }
        return pending.commit(new CommitCall(
                        requestData.groupId(),
                        requestData.memberId(),
                        Optional.ofNullable(requestData.groupInstanceId()),
                        requestData.generationIdOrMemberEpoch(),
                        pending.offsets))
                .thenApply(done -> new OffsetCommitResponse(data));
    }

    CompletionStage<TxnOffsetCommitResponse> commitInTransaction(Call call, TxnOffsetCommitRequest request) {
        TxnOffsetCommitRequestData requestData = request.data();
        groups.current().availability(requestData.groupId()).maybeThrow();
        TxnOffsetCommitResponseData data = new TxnOffsetCommitResponseData();
        Pending pending = new Pending();
        for (var topic : requestData.topics()) {
            var topicResponse =
                    new TxnOffsetCommitResponseTopic().setName(topic.name()).setTopicId(topic.topicId());
            data.topics().add(topicResponse);
            for (var part : topic.partitions()) {
                var outcome = new TxnOffsetCommitResponsePartition().setPartitionIndex(part.partitionIndex());
                topicResponse.partitions().add(outcome);
                pending.add(
                        topic.name(),
                        topic.topicId(),
                        part.partitionIndex(),
                        offset(part.committedOffset(), part.committedLeaderEpoch(), part.committedMetadata()),
                        error -> outcome.setErrorCode(
                                toTxnError(error, request.version()).code()));
            }
        }
        ProducerIdAndEpoch producer = new ProducerIdAndEpoch(requestData.producerId(), requestData.producerEpoch());
        CommitCall commit = new CommitCall(
                requestData.groupId(),
                requestData.memberId(),
                Optional.ofNullable(requestData.groupInstanceId()),
                requestData.generationIdOrMemberEpoch(),
                pending.offsets,
                producer);
        TopicPartition log = groups.core()
                .partitionOf(Topic.GROUP_METADATA_TOPIC_NAME, requestData.groupId())
                .orElseThrow()
                .id();
        boolean addPartition = request.version() > TxnOffsetCommitRequest.LAST_STABLE_VERSION_BEFORE_TRANSACTION_V2;
        return transactions
                .verify(requestData.transactionalId(), producer, log, addPartition)
                .thenAccept(
                        error -> (error == Errors.NOT_LEADER_OR_FOLLOWER ? Errors.NOT_COORDINATOR : error).maybeThrow())
                .thenCompose(admitted -> pending.commit(commit))
                .thenApply(done -> new TxnOffsetCommitResponse(data));
    }

    private static Errors toTxnError(Errors error, short version) {
        return error == Errors.STALE_MEMBER_EPOCH && !TxnOffsetCommitRequest.supportsStaleMemberEpochError(version)
                ? Errors.ILLEGAL_GENERATION
                : error;
    }

    private static CommittedOffset offset(long offset, int leaderEpoch, @Nullable String metadata) {
        return new CommittedOffset(offset, leaderEpoch, metadata == null ? "" : metadata, System.currentTimeMillis());
    }

    /** An offset commit request in progress. */
    private final class Pending {
        private final Map<TopicPartition, CommittedOffset> offsets = new HashMap<>();
        private final Map<TopicPartition, Consumer<Errors>> callbacks = new HashMap<>();

        void add(String topic, Uuid topicId, int number, CommittedOffset offset, Consumer<Errors> callback) {
            Optional<TopicPartition> id =
                    groups.core().nameOf(topic, topicId).map(name -> new TopicPartition(name, number));
            if (id.flatMap(groups.core().image()::partition).isPresent()) {
                offsets.put(id.get(), offset);
                callbacks.merge(id.get(), callback, Consumer::andThen);
            } else {
                callback.accept(
                        id.isEmpty() && !topicId.equals(Uuid.ZERO_UUID)
                                ? Errors.UNKNOWN_TOPIC_ID
                                : Errors.UNKNOWN_TOPIC_OR_PARTITION);
            }
        }

        CompletionStage<Void> commit(CommitCall call) {
            return groups.current()
                    .commit(call)
                    .thenAccept(outcomes -> callbacks.forEach((id, callback) -> callback.accept(outcomes.get(id))));
        }
    }
}
