package io.sunder.broker.coordinator;

import io.sunder.broker.group.GroupCoordinator;
import io.sunder.broker.network.BrokerCore;
import io.sunder.broker.network.Call;
import io.sunder.broker.replica.PartitionRegistration;
import io.sunder.broker.transaction.TransactionCoordinator;
import io.sunder.broker.transaction.TransactionCoordinator.TransactionMarker;
import io.sunder.broker.transaction.TransactionMetadata;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransaction;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TopicData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarkerTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AddOffsetsToTxnRequest;
import org.apache.kafka.common.requests.AddOffsetsToTxnResponse;
import org.apache.kafka.common.requests.AddPartitionsToTxnRequest;
import org.apache.kafka.common.requests.AddPartitionsToTxnResponse;
import org.apache.kafka.common.requests.DescribeTransactionsRequest;
import org.apache.kafka.common.requests.DescribeTransactionsResponse;
import org.apache.kafka.common.requests.EndTxnRequest;
import org.apache.kafka.common.requests.EndTxnResponse;
import org.apache.kafka.common.requests.InitProducerIdRequest;
import org.apache.kafka.common.requests.InitProducerIdResponse;
import org.apache.kafka.common.requests.ListTransactionsRequest;
import org.apache.kafka.common.requests.ListTransactionsResponse;
import org.apache.kafka.common.requests.WriteTxnMarkersRequest;
import org.apache.kafka.common.requests.WriteTxnMarkersResponse;
import org.apache.kafka.common.utils.internals.ProducerIdAndEpoch;

/** What producers, other brokers and administrators ask about transactions. */
record TransactionRequests(BrokerCore core, LocalTransactions transactions) {
    private static final short FIRST_WITH_FENCED = 2;
    private static final short FIRST_INIT_WITH_FENCED = 4;
    private static final short FIRST_ADD_OF_BROKERS = 4;
    private static final short FIRST_END_WITH_NEW_EPOCH = 5;

    CompletionStage<InitProducerIdResponse> init(Call call, InitProducerIdRequest request) {
        InitProducerIdRequestData asked = request.data();
        String id = asked.transactionalId();
        if (asked.enable2Pc() || asked.keepPreparedTxn()) {
            throw new UnsupportedVersionException("this broker takes no part in two-phase commits of others (KIP-939)");
        }
        if ("".equals(id)) {
            throw new InvalidRequestException("the transactional id is empty");
        }
        CompletionStage<ProducerIdAndEpoch> given = id == null
                ? transactions.producerId().thenApply(fresh -> new ProducerIdAndEpoch(fresh, (short) 0))
                : ask(
                        id,
                        request.version() >= FIRST_INIT_WITH_FENCED,
                        here -> here.init(
                                id,
                                asked.transactionTimeoutMs(),
                                new ProducerIdAndEpoch(asked.producerId(), asked.producerEpoch())));
        return given.thenApply(producer -> new InitProducerIdResponse(new InitProducerIdResponseData()
                .setProducerId(producer.producerId)
                .setProducerEpoch(producer.epoch)));
    }

    /** @param knowsFenced whether the asker knows PRODUCER_FENCED; older clients have another word for it */
    private <T> CompletionStage<T> ask(
            String id, boolean knowsFenced, Function<TransactionCoordinator, CompletionStage<T>> question) {
        return transactions
                .coordinator(id)
                .thenCompose(question)
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        !knowsFenced && Errors.forException(failure) == Errors.PRODUCER_FENCED
                                ? Errors.INVALID_PRODUCER_EPOCH.exception()
                                : failure));
    }

    CompletionStage<AddPartitionsToTxnResponse> addPartitions(Call call, AddPartitionsToTxnRequest request) {
        boolean ofClient = request.version() < FIRST_ADD_OF_BROKERS;
        AddPartitionsToTxnResponseData data = new AddPartitionsToTxnResponseData();
        CompletionStage<Void> all = CompletableFuture.completedFuture(null);
        for (AddPartitionsToTxnTransaction asked :
                (ofClient ? request.normalizeRequest() : request).data().transactions()) {
            all = all.thenAcceptBoth(add(asked, request.version()), (nothing, errors) -> {
                var result = AddPartitionsToTxnResponse.resultForTransaction(asked.transactionalId(), errors);
                if (ofClient) {
                    data.setResultsByTopicV3AndBelow(result.topicResults());
                } else {
                    data.resultsByTransaction().add(result);
                }
            });
        }
        return all.thenApply(nothing -> new AddPartitionsToTxnResponse(data));
    }

    /** All of them or none. */
    private CompletionStage<Map<TopicPartition, Errors>> add(AddPartitionsToTxnTransaction asked, short version) {
        String id = asked.transactionalId();
        Set<TopicPartition> partitions = Set.copyOf(AddPartitionsToTxnRequest.getPartitions(asked.topics()));
        Predicate<TopicPartition> known =
                partition -> core.image().partition(partition).isPresent();
        ProducerIdAndEpoch producer = new ProducerIdAndEpoch(asked.producerId(), asked.producerEpoch());
        CompletionStage<Errors> added = partitions.stream().allMatch(known)
                ? LocalTransactions.outcome(ask(
                        id,
                        version >= FIRST_WITH_FENCED,
                        here -> here.add(id, producer, partitions, asked.verifyOnly())))
                : CompletableFuture.completedFuture(Errors.OPERATION_NOT_ATTEMPTED);
        return added.thenApply(error -> partitions.stream()
                .collect(Collectors.toMap(
                        each -> each, each -> known.test(each) ? error : Errors.UNKNOWN_TOPIC_OR_PARTITION)));
    }

    CompletionStage<AddOffsetsToTxnResponse> addOffsets(AddOffsetsToTxnRequest request, Runnable createOffsetsTopic) {
        AddOffsetsToTxnRequestData asked = request.data();
        Optional<PartitionRegistration> offsets = core.partitionOf(Topic.GROUP_METADATA_TOPIC_NAME, asked.groupId());
        if (offsets.isEmpty()) {
            createOffsetsTopic.run();
            throw Errors.COORDINATOR_LOAD_IN_PROGRESS.exception();
        }
        String id = asked.transactionalId();
        ProducerIdAndEpoch producer = new ProducerIdAndEpoch(asked.producerId(), asked.producerEpoch());
        return ask(
                        id,
                        request.version() >= FIRST_WITH_FENCED,
                        here -> here.add(id, producer, List.of(offsets.get().id()), false))
                .thenApply(added -> new AddOffsetsToTxnResponse(new AddOffsetsToTxnResponseData()));
    }

    CompletionStage<EndTxnResponse> end(Call call, EndTxnRequest request) {
        EndTxnRequestData asked = request.data();
        String id = asked.transactionalId();
        ProducerIdAndEpoch producer = new ProducerIdAndEpoch(asked.producerId(), asked.producerEpoch());
        boolean bump = request.version() >= FIRST_END_WITH_NEW_EPOCH;
        return ask(id, request.version() >= FIRST_WITH_FENCED, here -> here.end(id, producer, asked.committed(), bump))
                .thenApply(next -> new EndTxnResponse(
                        new EndTxnResponseData().setProducerId(next.producerId).setProducerEpoch(next.epoch)));
    }

    CompletionStage<WriteTxnMarkersResponse> writeMarkers(Call call, WriteTxnMarkersRequest request) {
        Map<Long, Map<TopicPartition, Errors>> outcomes = new HashMap<>();
        CompletionStage<Void> all = CompletableFuture.completedFuture(null);
        for (WritableTxnMarker asked : request.data().markers()) {
            TransactionMarker marker = new TransactionMarker(
                    new ProducerIdAndEpoch(asked.producerId(), asked.producerEpoch()),
                    asked.transactionResult(),
                    asked.coordinatorEpoch(),
                    asked.transactionVersion() >= 2);
            Map<TopicPartition, Errors> told = outcomes.computeIfAbsent(asked.producerId(), id -> new HashMap<>());
            for (WritableTxnMarkerTopic topic : asked.topics()) {
                for (int number : topic.partitionIndexes()) {
                    TopicPartition id = new TopicPartition(topic.name(), number);
                    all = all.thenAcceptBoth(transactions.append(id, marker), (nothing, error) -> told.put(id, error));
                }
            }
        }
        return all.thenApply(nothing -> new WriteTxnMarkersResponse(outcomes));
    }

    CompletionStage<DescribeTransactionsResponse> describe(Call call, DescribeTransactionsRequest request) {
        DescribeTransactionsResponseData data = new DescribeTransactionsResponseData();
        for (String id : request.data().transactionalIds()) {
            var told = new DescribeTransactionsResponseData.TransactionState().setTransactionalId(id);
            data.transactionStates().add(told);
            LocalTransactions.outcome(transactions
                            .coordinator(id)
                            .thenAccept(here -> describe(
                                    Optional.ofNullable(here.transactions().get(id))
                                            .orElseThrow(Errors.TRANSACTIONAL_ID_NOT_FOUND::exception),
                                    told)))
                    .thenAccept(error -> told.setErrorCode(error.code()));
        }
        return CompletableFuture.completedFuture(new DescribeTransactionsResponse(data));
    }

    private static void describe(TransactionMetadata known, DescribeTransactionsResponseData.TransactionState told) {
        told.setTransactionState(known.status().word())
                .setTransactionTimeoutMs(known.timeoutMs())
                .setTransactionStartTimeMs(known.startMs())
                .setProducerId(known.producer().producerId)
                .setProducerEpoch(known.producer().epoch);
        known.byTopic()
                .forEach((topic, numbers) ->
                        told.topics().add(new TopicData().setTopic(topic).setPartitions(numbers)));
    }

    CompletionStage<ListTransactionsResponse> list(Call call, ListTransactionsRequest request) {
        ListTransactionsRequestData asked = request.data();
        Predicate<String> named = GroupCoordinator.matching(Optional.ofNullable(asked.transactionalIdPattern())
                .filter(text -> !text.isEmpty())
                .orElse(".*"));
        ListTransactionsResponseData data = new ListTransactionsResponseData()
                .setUnknownStateFilters(asked.stateFilters().stream()
                        .filter(word -> TransactionState.parse(word) == TransactionState.UNKNOWN)
                        .toList());
        for (TransactionCoordinator coordinator : transactions.all()) {
            if (!coordinator.loaded()) {
                throw Errors.COORDINATOR_LOAD_IN_PROGRESS.exception();
            }
            coordinator.transactions().forEach((id, known) -> {
                if (named.test(id) && wanted(known, asked)) {
                    data.transactionStates()
                            .add(new ListTransactionsResponseData.TransactionState()
                                    .setTransactionalId(id)
                                    .setProducerId(known.producer().producerId)
                                    .setTransactionState(known.status().word()));
                }
            });
        }
        return CompletableFuture.completedFuture(new ListTransactionsResponse(data));
    }

    private static boolean wanted(TransactionMetadata known, ListTransactionsRequestData asked) {
        return (asked.stateFilters().isEmpty()
                        || asked.stateFilters().contains(known.status().word()))
                && (asked.producerIdFilters().isEmpty()
                        || asked.producerIdFilters().contains(known.producer().producerId))
                && (asked.durationFilter() < 0
                        || System.currentTimeMillis() - known.startMs() > asked.durationFilter());
    }
}
