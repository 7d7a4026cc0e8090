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

/** Commits offsets, by themselves or in a transaction; those of partitions that don't exist are refused, the others tried all the same. */
record OffsetCommits(LocalGroups groups) {
    CompletionStage<OffsetCommitResponse> commit(Call call, OffsetCommitRequest request) {
        OffsetCommitRequestData asked = request.data();
        OffsetCommitResponseData data = new OffsetCommitResponseData();
        Pending pending = new Pending(groups);
        for (var topic : asked.topics()) {
            var told = new OffsetCommitResponseTopic().setName(topic.name()).setTopicId(topic.topicId());
            data.topics().add(told);
            for (var part : topic.partitions()) {
                var outcome = new OffsetCommitResponsePartition().setPartitionIndex(part.partitionIndex());
                told.partitions().add(outcome);
                pending.take(
                        topic.name(),
                        topic.topicId(),
                        part.partitionIndex(),
                        offset(part.committedOffset(), part.committedLeaderEpoch(), part.committedMetadata()),
                        error -> outcome.setErrorCode(error.code()));
            }
        }
        return pending.commit(new CommitCall(
                        asked.groupId(),
                        asked.memberId(),
                        Optional.ofNullable(asked.groupInstanceId()),
                        asked.generationIdOrMemberEpoch(),
                        pending.offsets))
                .thenApply(done -> new OffsetCommitResponse(data));
    }

    CompletionStage<TxnOffsetCommitResponse> commitInTransaction(
            TxnOffsetCommitRequest request, LocalTransactions transactions) {
        TxnOffsetCommitRequestData asked = request.data();
        groups.current().availability(asked.groupId(), groups.partitions()).maybeThrow();
        TxnOffsetCommitResponseData data = new TxnOffsetCommitResponseData();
        Pending pending = new Pending(groups);
        boolean knowsStale = TxnOffsetCommitRequest.supportsStaleMemberEpochError(request.version());
        for (var topic : asked.topics()) {
            var told = new TxnOffsetCommitResponseTopic().setName(topic.name()).setTopicId(topic.topicId());
            data.topics().add(told);
            for (var part : topic.partitions()) {
                var outcome = new TxnOffsetCommitResponsePartition().setPartitionIndex(part.partitionIndex());
                told.partitions().add(outcome);
                pending.take(
                        topic.name(),
                        topic.topicId(),
                        part.partitionIndex(),
                        offset(part.committedOffset(), part.committedLeaderEpoch(), part.committedMetadata()),
                        error -> outcome.setErrorCode(
                                (error == Errors.STALE_MEMBER_EPOCH && !knowsStale ? Errors.ILLEGAL_GENERATION : error)
                                        .code()));
            }
        }
        ProducerIdAndEpoch producer = new ProducerIdAndEpoch(asked.producerId(), asked.producerEpoch());
        CommitCall commit = new CommitCall(
                asked.groupId(),
                asked.memberId(),
                Optional.ofNullable(asked.groupInstanceId()),
                asked.generationIdOrMemberEpoch(),
                pending.offsets,
                producer);
        TopicPartition log = groups.core()
                .partitionOf(Topic.GROUP_METADATA_TOPIC_NAME, asked.groupId())
                .orElseThrow()
                .id();
        boolean adds = request.version() > TxnOffsetCommitRequest.LAST_STABLE_VERSION_BEFORE_TRANSACTION_V2;
        return transactions
                .admit(asked.transactionalId(), producer, log, adds)
                .thenAccept(
                        error -> (error == Errors.NOT_LEADER_OR_FOLLOWER ? Errors.NOT_COORDINATOR : error).maybeThrow())
                .thenCompose(admitted -> pending.commit(commit))
                .thenApply(done -> new TxnOffsetCommitResponse(data));
    }

    private static CommittedOffset offset(long offset, int leaderEpoch, @Nullable String metadata) {
        return new CommittedOffset(offset, leaderEpoch, metadata == null ? "" : metadata, System.currentTimeMillis());
    }

    /** One request on its way. */
    private static final class Pending {
        private final LocalGroups groups;
        private final Map<TopicPartition, CommittedOffset> offsets = new HashMap<>();
        private final Map<TopicPartition, Consumer<Errors>> tellers = new HashMap<>();

        Pending(LocalGroups groups) {
            this.groups = groups;
        }

        void take(String topic, Uuid topicId, int number, CommittedOffset offset, Consumer<Errors> tell) {
            Optional<TopicPartition> id =
                    groups.core().nameOf(topic, topicId).map(name -> new TopicPartition(name, number));
            if (id.flatMap(groups.core().image()::partition).isPresent()) {
                offsets.put(id.get(), offset);
                tellers.merge(id.get(), tell, Consumer::andThen);
            } else {
                tell.accept(
                        id.isEmpty() && !topicId.equals(Uuid.ZERO_UUID)
                                ? Errors.UNKNOWN_TOPIC_ID
                                : Errors.UNKNOWN_TOPIC_OR_PARTITION);
            }
        }

        CompletionStage<Void> commit(CommitCall call) {
            return groups.current()
                    .commit(call, groups.partitions())
                    .thenAccept(outcomes -> tellers.forEach((id, tell) -> tell.accept(outcomes.get(id))));
        }
    }
}
