package io.sunder.broker.coordinator;

import io.sunder.broker.network.Call;
import io.sunder.broker.network.RequestHandler;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;

/** The request handlers of the group and transaction coordinators, for all API versions. */
public final class CoordinatorApis {
    private final LocalGroups groups;
    private final Map<ApiKeys, RequestHandler> handlers = new EnumMap<>(ApiKeys.class);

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
        OffsetCommits commits = new OffsetCommits(groups, transactions);
        all.addAsync(ApiKeys.JOIN_GROUP, requests::join);
        all.addAsync(ApiKeys.SYNC_GROUP, requests::sync);
        all.add(ApiKeys.HEARTBEAT, requests::heartbeat);
        all.add(ApiKeys.LEAVE_GROUP, requests::leave);
        all.add(ApiKeys.DESCRIBE_GROUPS, requests::describe);
        all.add(ApiKeys.LIST_GROUPS, requests::list);
        all.addAsync(ApiKeys.DELETE_GROUPS, requests::delete);
        all.addAsync(ApiKeys.OFFSET_COMMIT, commits::commit);
        all.add(ApiKeys.OFFSET_FETCH, new OffsetFetches(groups)::fetch);
        all.addAsync(ApiKeys.CONSUMER_GROUP_HEARTBEAT, requests::consumerHeartbeat);
        all.add(ApiKeys.CONSUMER_GROUP_DESCRIBE, requests::describeConsumers);
        all.addAsync(ApiKeys.TXN_OFFSET_COMMIT, commits::commitInTransaction);
        TransactionRequests txn = new TransactionRequests(groups.core(), transactions, createOffsetsTopic);
        all.addAsync(ApiKeys.ADD_OFFSETS_TO_TXN, txn::addOffsets);
        all.addAsync(ApiKeys.INIT_PRODUCER_ID, txn::init);
        all.addAsync(ApiKeys.ADD_PARTITIONS_TO_TXN, txn::addPartitions);
        all.addAsync(ApiKeys.END_TXN, txn::end);
        all.addAsync(ApiKeys.WRITE_TXN_MARKERS, txn::writeMarkers);
        all.add(ApiKeys.DESCRIBE_TRANSACTIONS, txn::describe);
        all.add(ApiKeys.LIST_TRANSACTIONS, txn::list);
        return all.handlers;
    }

    /**
     * Throws if the request cannot be serialized again. Invalid UTF-8 grows when it is decoded and re-encoded, so a
     * name could otherwise exceed the record limit in a later write, when no client can receive the error.
     */
    private static void requireStorable(Call call) {
        call.request().serializeWithHeader(call.header());
    }

    private <T extends AbstractRequest> void add(ApiKeys api, BiFunction<Call, T, AbstractResponse> handler) {
        this.<T>addAsync(api, (call, request) -> CompletableFuture.completedFuture(handler.apply(call, request)));
    }

    private <T extends AbstractRequest> void addAsync(
            ApiKeys api, BiFunction<Call, T, CompletionStage<? extends AbstractResponse>> handler) {
        handlers.put(api, groups.core().<T>asyncHandler((call, request) -> {
            requireStorable(call);
            return handler.apply(call, request);
        }));
    }
}
