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

/** The request handlers of the group and transaction coordinators, for all API versions. */
public final class CoordinatorApis {
    private final LocalGroups groups;
    private final Map<ApiKeys, RequestHandler> handlers = new EnumMap<>(ApiKeys.class);

    /**
     * A handler that runs on the core thread and may respond later.
     *
     * @param <T> the request type
     */
    private interface CoreHandler<T> {
        CompletionStage<? extends AbstractResponse> handle(Call call, T request);
    }

    private CoordinatorApis(LocalGroups groups) {
        this.groups = groups;
    }

    /**
     * Returns the handlers for a broker's coordinators.
     *
     * @param createOffsetsTopic called if a request needs {@code __consumer_offsets} before FindCoordinator has created
     *     it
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
     * Throws if the request cannot be serialized again. Invalid UTF-8 grows when it is decoded and re-encoded, so a
     * name could otherwise exceed the record limit in a later write, when no client can receive the error.
     */
    private static AbstractRequest storable(Call call) {
        call.request().serializeWithHeader(call.header());
        return call.request();
    }

    private <T extends AbstractRequest> void add(ApiKeys api, Class<T> type, CoreHandler<T> handler) {
        handlers.put(
                api,
                call -> groups.core()
                        .submit(future -> handler.handle(call, type.cast(storable(call)))
                                .whenComplete((response, failure) -> {
                                    if (failure == null) {
                                        future.complete(Optional.of(response));
                                    } else {
                                        future.completeExceptionally(failure);
                                    }
                                })));
    }
}
