package io.sunder.harness.run.part;

import io.sunder.harness.run.phase.ActiveRun;
import io.sunder.harness.run.phase.RunPart;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.read.OpenTransaction;
import io.sunder.histories.history.write.HistoryRecorder;
import io.sunder.workloads.client.ClientErrors;
import io.sunder.workloads.client.CurrentPartitions;
import io.sunder.workloads.client.PartitionNames;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeProducersResult.PartitionProducerState;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Records what the group and transaction coordinators know at the end of a run. A request that the cluster does not
 * support is skipped, and one that fails is recorded as failed. The checkers judge the responses.
 */
public final class CoordinatorQueries {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** The checker needs the same transaction in two consecutive responses, and one request may fail. */
    private static final int MAX_DESCRIPTIONS = 3;

    private final Admin admin;
    private final HistoryRecorder history;
    private final int process;
    private final CurrentPartitions current;

    /** A request to the cluster. */
    private interface Request<T> {
        T send() throws InterruptedException, ExecutionException, TimeoutException;
    }

    /** Queries the coordinators after a complete final read. */
    public static final class Part implements RunPart {
        @Override
        public void finalEvidence(ActiveRun run, boolean complete) throws InterruptedException {
            if (complete) {
                new CoordinatorQueries(
                                run.admin().client(),
                                run.journal().recorder(),
                                run.workload().newProcess(),
                                run.partitions())
                        .record(run.context().workloadScenario(), run.admin()::supports);
            }
        }
    }

    CoordinatorQueries(Admin admin, HistoryRecorder history, int process, CurrentPartitions current) {
        this.current = current;
        this.admin = admin;
        this.history = history;
        this.process = process;
    }

    /** Records the responses of the coordinators that a scenario's workload uses. */
    void record(Scenario scenario, Predicate<ApiKeys> supported) throws InterruptedException {
        List<String> topics = scenario.workload().kind().coordinatorTopics();
        List<TopicPartition> partitions = scenario.plannedPartitions().stream()
                .filter(current::exists)
                .map(PartitionNames::parse)
                .toList();
        if (topics.contains(Topic.TRANSACTION_STATE_TOPIC_NAME)
                && Stream.of(ApiKeys.DESCRIBE_PRODUCERS, ApiKeys.LIST_TRANSACTIONS, ApiKeys.DESCRIBE_TRANSACTIONS)
                        .allMatch(supported)) {
            // On an existing cluster, the offsets topic also has the transactions of other applications.
            boolean shared = !scenario.startsNodes();
            recordOpenTransactions(Stream.concat(
                            partitions.stream(), (shared ? List.<TopicPartition>of() : offsetsPartitions()).stream())
                    .toList());
        }
        String group = scenario.workload().group();
        if (topics.contains(Topic.SHARE_GROUP_STATE_TOPIC_NAME)) {
            if (supported.test(ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS)) {
                recordStartOffsets(group, partitions);
            }
        } else if (topics.contains(Topic.GROUP_METADATA_TOPIC_NAME) && supported.test(ApiKeys.OFFSET_FETCH)) {
            recordCommittedOffsets(group, partitions);
        }
    }

    /** Returns the partitions of the offsets topic, or none if the cluster does not describe their producers. */
    private List<TopicPartition> offsetsPartitions() throws InterruptedException {
        String topic = Topic.GROUP_METADATA_TOPIC_NAME;
        Request<List<TopicPartition>> request = () -> {
            List<TopicPartition> partitions = await(Objects.requireNonNull(admin.describeTopics(List.of(topic))
                            .topicNameValues()
                            .get(topic)))
                    .partitions()
                    .stream()
                    .map(partition -> new TopicPartition(topic, partition.partition()))
                    .toList();
            await(admin.describeProducers(partitions).all());
            return partitions;
        };
        return attempt(request, error -> {}).orElse(List.of());
    }

    /** Requests only stable offsets, because the marker of a committed transaction may still be on its way. */
    void recordCommittedOffsets(String group, List<TopicPartition> partitions) throws InterruptedException {
        recordOffsets(
                group,
                partitions,
                OffsetAndMetadata::offset,
                () -> await(admin.listConsumerGroupOffsets(
                                Map.of(group, new ListConsumerGroupOffsetsSpec().topicPartitions(partitions)),
                                new ListConsumerGroupOffsetsOptions().requireStable(true))
                        .partitionsToOffsetAndMetadata(group)));
    }

    /** Records the offsets below which a share group will deliver nothing more. */
    private void recordStartOffsets(String group, List<TopicPartition> partitions) throws InterruptedException {
        recordOffsets(
                group,
                partitions,
                SharePartitionOffsetInfo::startOffset,
                () -> await(admin.listShareGroupOffsets(
                                Map.of(group, new ListShareGroupOffsetsSpec().topicPartitions(partitions)))
                        .partitionsToOffsetInfo(group)));
    }

    private <T> void recordOffsets(
            String group,
            List<TopicPartition> partitions,
            ToLongFunction<T> offset,
            Request<Map<TopicPartition, T>> request)
            throws InterruptedException {
        Map<String, Long> offsets = new TreeMap<>();
        partitions.forEach(
                partition -> offsets.put(current.historyName(partition.toString()), HistoryRecorder.UNKNOWN_OFFSET));
        history.committedOffsets(EventType.INVOKE, process, group, offsets, null);
        attempt(request, error -> history.committedOffsets(EventType.FAIL, process, group, offsets, error))
                .ifPresent(response -> {
                    // The client omits a partition that had an error, and maps one without an offset to null.
                    Map<String, Long> committed = new TreeMap<>();
                    response.forEach((partition, found) -> committed.put(
                            current.historyName(partition.toString()),
                            found == null ? HistoryRecorder.UNKNOWN_OFFSET : offset.applyAsLong(found)));
                    history.committedOffsets(EventType.OK, process, group, committed, null);
                });
    }

    /** Describes the open transactions, and repeats that while one of them has no coordinator. */
    void recordOpenTransactions(List<TopicPartition> partitions) throws InterruptedException {
        boolean suspect = true;
        for (int i = 0; i < MAX_DESCRIPTIONS && suspect; i++) {
            history.openTransactions(EventType.INVOKE, process, List.of(), null);
            Optional<List<OpenTransaction>> open = attempt(
                    () -> describe(partitions),
                    error -> history.openTransactions(EventType.FAIL, process, List.of(), error));
            open.ifPresent(found -> history.openTransactions(EventType.OK, process, found, null));
            suspect = open.map(found -> !found.stream().allMatch(OpenTransaction::coordinated))
                    .orElse(i > 0);
        }
    }

    private List<OpenTransaction> describe(List<TopicPartition> partitions)
            throws InterruptedException, ExecutionException, TimeoutException {
        Map<TopicPartition, PartitionProducerState> leaders =
                await(admin.describeProducers(partitions).all());
        List<Long> producerIds = leaders.values().stream()
                .flatMap(CoordinatorQueries::inTransaction)
                .map(ProducerState::producerId)
                .distinct()
                .toList();
        if (producerIds.isEmpty()) {
            return List.of();
        }
        List<String> ids =
                await(admin.listTransactions(new ListTransactionsOptions().filterProducerIds(producerIds))
                                .all())
                        .stream()
                        .map(TransactionListing::transactionalId)
                        .distinct()
                        .toList();
        Collection<TransactionDescription> known =
                await(admin.describeTransactions(ids).all()).values();
        return partitions.stream()
                .flatMap(partition -> inTransaction(Objects.requireNonNull(leaders.get(partition)))
                        .map(producer -> new OpenTransaction(
                                current.historyName(partition.toString()),
                                producer.producerId(),
                                producer.currentTransactionStartOffset().orElseThrow(),
                                known.stream()
                                        .filter(transaction -> transaction.producerId() == producer.producerId())
                                        .anyMatch(transaction -> willWriteMarker(transaction, partition)))))
                .toList();
    }

    private static Stream<ProducerState> inTransaction(PartitionProducerState partition) {
        return partition.activeProducers().stream()
                .filter(producer -> producer.currentTransactionStartOffset().isPresent());
    }

    /** A transaction is complete only after every partition has acknowledged its marker. */
    private static boolean willWriteMarker(TransactionDescription transaction, TopicPartition partition) {
        return switch (transaction.state()) {
            case EMPTY, COMPLETE_COMMIT, COMPLETE_ABORT -> false;
            case ONGOING -> transaction.topicPartitions().contains(partition);
            case PREPARE_COMMIT, PREPARE_ABORT, PREPARE_EPOCH_FENCE, UNKNOWN -> true;
        };
    }

    private static <T> Optional<T> attempt(Request<T> request, Consumer<String> failed) throws InterruptedException {
        try {
            return Optional.of(request.send());
        } catch (ExecutionException e) {
            failed.accept(ClientErrors.text(Objects.requireNonNull(e.getCause())));
        } catch (TimeoutException e) {
            failed.accept("no response within " + TIMEOUT.toSeconds() + " s");
        }
        return Optional.empty();
    }

    private static <T> T await(KafkaFuture<T> future)
            throws InterruptedException, ExecutionException, TimeoutException {
        return future.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }
}
