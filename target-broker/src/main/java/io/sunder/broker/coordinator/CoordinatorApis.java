package io.sunder.broker.coordinator;

import io.sunder.broker.network.Call;
import io.sunder.broker.network.RequestHandler;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.AddOffsetsToTxnRequest;
import org.apache.kafka.common.requests.AddPartitionsToTxnRequest;
import org.apache.kafka.common.requests.ConsumerGroupDescribeRequest;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatRequest;
import org.apache.kafka.common.requests.DeleteGroupsRequest;
import org.apache.kafka.common.requests.DescribeGroupsRequest;
import org.apache.kafka.common.requests.DescribeTransactionsRequest;
import org.apache.kafka.common.requests.EndTxnRequest;
import org.apache.kafka.common.requests.HeartbeatRequest;
import org.apache.kafka.common.requests.InitProducerIdRequest;
import org.apache.kafka.common.requests.JoinGroupRequest;
import org.apache.kafka.common.requests.LeaveGroupRequest;
import org.apache.kafka.common.requests.ListGroupsRequest;
import org.apache.kafka.common.requests.ListTransactionsRequest;
import org.apache.kafka.common.requests.OffsetCommitRequest;
import org.apache.kafka.common.requests.OffsetFetchRequest;
import org.apache.kafka.common.requests.SyncGroupRequest;
import org.apache.kafka.common.requests.TxnOffsetCommitRequest;
import org.apache.kafka.common.requests.WriteTxnMarkersRequest;

/** All that a coordinator answers, in every version that there is. */
public final class CoordinatorApis {
    private final LocalGroups groups;
    private final Map<ApiKeys, RequestHandler> handlers = new EnumMap<>(ApiKeys.class);

    /**
     * What is done on the core thread; the answer may come later.
     *
     * @param <T> the API's request
     */
    private interface Step<T> {
        CompletionStage<? extends AbstractResponse> answer(Call call, T request);
    }

    private CoordinatorApis(LocalGroups groups) {
        this.groups = groups;
    }

    /**
     * The handlers over a broker's groups and transactions.
     *
     * @param createOffsetsTopic for a call that needs {@code __consumer_offsets} before anybody has looked for a group
     */
    public static Map<ApiKeys, RequestHandler> of(
            LocalGroups groups, LocalTransactions transactions, Consumer<Call> createOffsetsTopic) {
        CoordinatorApis all = new CoordinatorApis(groups);
        GroupRequests requests = new GroupRequests(groups);
        all.add(ApiKeys.JOIN_GROUP, JoinGroupRequest.class, requests::join);
        all.add(ApiKeys.SYNC_GROUP, SyncGroupRequest.class, requests::sync);
        all.add(ApiKeys.HEARTBEAT, HeartbeatRequest.class, requests::heartbeat);
        all.add(ApiKeys.LEAVE_GROUP, LeaveGroupRequest.class, requests::leave);
        all.add(ApiKeys.DESCRIBE_GROUPS, DescribeGroupsRequest.class, requests::describe);
        all.add(ApiKeys.LIST_GROUPS, ListGroupsRequest.class, requests::list);
        all.add(ApiKeys.DELETE_GROUPS, DeleteGroupsRequest.class, requests::delete);
        all.add(ApiKeys.OFFSET_COMMIT, OffsetCommitRequest.class, new OffsetCommits(groups)::commit);
        all.add(ApiKeys.OFFSET_FETCH, OffsetFetchRequest.class, new OffsetFetches(groups)::fetch);
        all.add(ApiKeys.CONSUMER_GROUP_HEARTBEAT, ConsumerGroupHeartbeatRequest.class, requests::consumerHeartbeat);
        all.add(ApiKeys.CONSUMER_GROUP_DESCRIBE, ConsumerGroupDescribeRequest.class, requests::describeConsumers);
        all.add(
                ApiKeys.TXN_OFFSET_COMMIT,
                TxnOffsetCommitRequest.class,
                (call, request) -> new OffsetCommits(groups).commitInTransaction(request, transactions));
        TransactionRequests txn = new TransactionRequests(groups.core(), transactions);
        all.add(
                ApiKeys.ADD_OFFSETS_TO_TXN,
                AddOffsetsToTxnRequest.class,
                (call, request) -> txn.addOffsets(request, () -> createOffsetsTopic.accept(call)));
        all.add(ApiKeys.INIT_PRODUCER_ID, InitProducerIdRequest.class, txn::init);
        all.add(ApiKeys.ADD_PARTITIONS_TO_TXN, AddPartitionsToTxnRequest.class, txn::addPartitions);
        all.add(ApiKeys.END_TXN, EndTxnRequest.class, txn::end);
        all.add(ApiKeys.WRITE_TXN_MARKERS, WriteTxnMarkersRequest.class, txn::writeMarkers);
        all.add(ApiKeys.DESCRIBE_TRANSACTIONS, DescribeTransactionsRequest.class, txn::describe);
        all.add(ApiKeys.LIST_TRANSACTIONS, ListTransactionsRequest.class, txn::list);
        return all.handlers;
    }

    /**
     * Names go into records, later too, when nobody is there to be told of an error. Bytes that are no UTF-8 grow on their way
     * through a string, perhaps beyond what a record takes; then this throws.
     */
    private static AbstractRequest storable(Call call) {
        call.request().serializeWithHeader(call.header());
        return call.request();
    }

    private <T extends AbstractRequest> void add(ApiKeys api, Class<T> type, Step<T> step) {
        handlers.put(
                api,
                call -> groups.core()
                        .begin(answer -> step.answer(call, type.cast(storable(call)))
                                .whenComplete((response, failure) -> {
                                    if (failure == null) {
                                        answer.complete(Optional.of(response));
                                    } else {
                                        answer.completeExceptionally(failure);
                                    }
                                })));
    }
}
