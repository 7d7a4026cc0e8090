package io.sunder.extension.application.check;

import io.sunder.extension.application.check.ApplicationTimeline.Incarnation;
import io.sunder.extension.application.event.ApplicationResult.Position;
import io.sunder.histories.history.ApplicationContract;
import io.sunder.histories.history.InstanceNames;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.GroupApi;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.MessageDelivery;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.ProduceApi;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceGap;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TracedBatch;
import io.sunder.histories.trace.TransactionApi;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Collects from a protocol trace what the instances did: the records that they fetched, the batches that they wrote to
 * the output topics, and the offsets that they committed and resumed from. All lists are in the order of the trace.
 */
final class ApplicationTrace implements Consumer<TraceEntry> {
    /** The EndTxn requests that commit one transaction; several if the producer retried. */
    record Transaction(List<Exchange> commits) {
        boolean isCommitted() {
            return commits.stream().anyMatch(commit -> commit.succeeded(""));
        }

        boolean mayBeCommitted() {
            return commits.stream().anyMatch(commit -> commit.mayHaveSucceeded(""));
        }
    }

    /** A response with the input from {@code firstOffset} to {@code lastOffset}, inclusive. */
    record Fetch(Exchange exchange, long firstOffset, long lastOffset, boolean readCommitted) {
        TraceMessage response() {
            return exchange.response().orElseThrow();
        }
    }

    /** One attempt to write a batch to an output partition. */
    record Write(Exchange exchange, String partition, int acks, TracedBatch batch, Optional<Transaction> transaction) {
        /** Returns the offset at which the broker acknowledged the batch. */
        OptionalLong baseOffset() {
            return exchange.response().stream()
                    .flatMap(response -> response.body().partitions().stream())
                    .filter(part -> part.partition().equals(partition) && exchange.succeeded(partition))
                    .mapToLong(part -> ((ProduceApi.Result) part).baseOffset())
                    .filter(offset -> offset >= 0)
                    .findFirst();
        }
    }

    /** A request to commit an offset of an input partition. */
    record Commit(Exchange exchange, String partition, long offset, Optional<Transaction> transaction) {
        /** Returns whether the commit, and that of its transaction, were acknowledged before a message. */
        boolean succeededBefore(long sequence) {
            Predicate<Exchange> earlier = one ->
                    one.succeeded(partition) && one.response().orElseThrow().sequence() < sequence;
            return earlier.test(exchange)
                    && transaction.stream().allMatch(one -> one.commits.stream().anyMatch(earlier));
        }

        boolean mayHaveSucceeded() {
            return exchange.mayHaveSucceeded(partition) && transaction.stream().allMatch(Transaction::mayBeCommitted);
        }
    }

    /** The committed offset that a coordinator returned for an input partition; -1 if it had none. */
    record Resumption(Exchange exchange, String group, long offset) {}

    private record Producer(long id, int epoch) {}

    private final ApplicationContract contract;
    private final ApplicationTimeline timeline;
    private final Map<Long, Exchange> awaitingResponse = new HashMap<>();
    private final Map<Long, Exchange> held = new HashMap<>();
    private final Map<Producer, Transaction> open = new HashMap<>();
    private final Map<Producer, Transaction> ended = new HashMap<>();
    private final Map<String, List<Fetch>> fetches = new HashMap<>();
    private final Map<String, List<Commit>> commits = new HashMap<>();
    private final Map<String, List<Resumption>> resumptions = new HashMap<>();
    private final List<Write> writes = new ArrayList<>();
    private final Map<Position, Write> writers = new HashMap<>();
    private final Map<Incarnation, List<Exchange>> produceRequests = new HashMap<>();
    private boolean hasGap;
    private Optional<TraceGap> firstLoss = Optional.empty();

    ApplicationTrace(ApplicationContract contract, ApplicationTimeline timeline) {
        this.contract = contract;
        this.timeline = timeline;
    }

    /** Ignores all entries after a gap in the traffic of an instance, because a missing message then proves nothing. */
    @Override
    public void accept(TraceEntry entry) {
        switch (entry) {
            case TraceGap gap -> {
                boolean ofInstance = InstanceNames.number(gap.from()).isPresent()
                        || InstanceNames.number(gap.to()).isPresent();
                hasGap |= ofInstance;
                if (ofInstance && gap.losesEvidence() && firstLoss.isEmpty()) {
                    firstLoss = Optional.of(gap);
                }
            }
            case MessageDelivery delivery ->
                Optional.ofNullable(held.remove(delivery.message()))
                        .filter(exchange -> delivery.delivered())
                        .ifPresent(exchange -> exchange.onDelivered(delivery.message()));
            case TraceMessage message
            when !hasGap -> {
                InstanceNames.number(message.from())
                        .ifPresent(instance ->
                                onRequest(new Exchange(message, timeline.incarnation(instance, message.timeNanos()))));
                Optional.ofNullable(awaitingResponse.remove(message.request()))
                        .ifPresent(exchange -> onResponse(exchange, message));
            }
            case TraceMessage _, MetadataChange _ -> {}
        }
    }

    private void onRequest(Exchange exchange) {
        awaitingResponse.put(exchange.sequence(), exchange);
        holdIfNeeded(exchange, exchange.request());
        MessageBody body = exchange.request().body();
        if (body instanceof ProduceApi.Request request) {
            produceRequests
                    .computeIfAbsent(exchange.sender(), any -> new ArrayList<>())
                    .add(exchange);
            request.partitions().stream()
                    .filter(part -> contract.isOutput(part.partition()))
                    .forEach(part -> part.batches()
                            .forEach(batch -> writes.add(new Write(
                                    exchange,
                                    part.partition(),
                                    request.acks(),
                                    batch,
                                    transaction(
                                            batch.kind() == TracedBatch.Kind.TRANSACTIONAL,
                                            batch.producerId(),
                                            batch.producerEpoch())))));
        } else if (body instanceof GroupApi.Request request && request.commitsOffsets()) {
            Optional<Transaction> transaction =
                    transaction(request.belongsToTransaction(), request.producerId(), request.producerEpoch());
            request.partitions()
                    .forEach(part -> add(
                            commits,
                            part.partition(),
                            new Commit(exchange, part.partition(), part.offset(), transaction)));
        } else if (body instanceof TransactionApi.Request request) {
            request.transactions().forEach(step -> onTransactionStep(exchange, step));
        }
    }

    private Optional<Transaction> transaction(boolean transactional, long producerId, int epoch) {
        return transactional
                ? Optional.of(open.computeIfAbsent(
                        new Producer(producerId, epoch), any -> new Transaction(new ArrayList<>())))
                : Optional.empty();
    }

    private void onTransactionStep(Exchange exchange, TransactionApi.Step step) {
        Producer producer = new Producer(step.producerId(), step.producerEpoch());
        boolean commit = step.action() == TransactionApi.Action.COMMIT;
        if (commit || step.action() == TransactionApi.Action.ABORT) {
            Optional.ofNullable(open.remove(producer)).ifPresent(transaction -> ended.put(producer, transaction));
        }
        if (commit && ended.containsKey(producer)) {
            ended.get(producer).commits.add(exchange);
        }
    }

    private void onResponse(Exchange exchange, TraceMessage response) {
        exchange.onResponse(response);
        holdIfNeeded(exchange, response);
        if (response.body() instanceof FetchApi.Response fetched
                && exchange.request().body() instanceof FetchApi.Request request) {
            fetched.partitions().stream()
                    .filter(part -> !part.batches().isEmpty())
                    .forEach(part -> onRecords(exchange, request, part));
        } else if (response.body() instanceof GroupApi.Response group && group.returnsOffsets()) {
            group.partitions().stream()
                    .filter(part -> exchange.succeeded(part.partition()))
                    .forEach(part -> add(
                            resumptions,
                            part.partition(),
                            new Resumption(exchange, groupOf(exchange, part), part.offset())));
        } else if (response.body() instanceof ProduceApi.Response) {
            // The writes of a request are among the last ones, unless its response was long delayed.
            for (int i = writes.size() - 1; i >= 0 && writes.get(i).exchange.sequence() >= exchange.sequence(); i--) {
                if (writes.get(i).exchange.sequence() == exchange.sequence()) {
                    onAcknowledged(writes.get(i));
                }
            }
        }
    }

    /** A request for several groups does not name one, and older responses do not either. */
    private static String groupOf(Exchange exchange, GroupApi.Result result) {
        return result.group().isEmpty() ? ((GroupApi.Request) exchange.request().body()).group() : result.group();
    }

    private void onAcknowledged(Write write) {
        write.baseOffset()
                .ifPresent(base -> LongStream.range(base, base + write.batch.records())
                        .forEach(offset -> writers.put(new Position(write.partition, offset), write)));
    }

    /** The first batch can start before the fetch offset, and the consumer skips those records. */
    private void onRecords(Exchange exchange, FetchApi.Request request, FetchApi.Result part) {
        long first = request.partitions().stream()
                .filter(position -> position.partition().equals(part.partition()))
                .mapToLong(FetchApi.Position::fetchOffset)
                .findFirst()
                .orElse(part.batches().get(0).baseOffset());
        long last = part.batches().get(part.batches().size() - 1).lastOffset();
        add(fetches, part.partition(), new Fetch(exchange, first, last, request.readCommitted()));
    }

    private void holdIfNeeded(Exchange exchange, TraceMessage message) {
        if (message.handling() == TraceMessage.Handling.HELD) {
            held.put(message.sequence(), exchange);
        }
    }

    private static <T> void add(Map<String, List<T>> byPartition, String partition, T value) {
        byPartition.computeIfAbsent(partition, name -> new ArrayList<>()).add(value);
    }

    List<Fetch> fetches(String partition) {
        return fetches.getOrDefault(partition, List.of());
    }

    List<Commit> commits(String partition) {
        return commits.getOrDefault(partition, List.of());
    }

    /** Returns whether any instance received input before an event of the history. */
    boolean fetchedBefore(long event) {
        return inputFetches().anyMatch(all -> all.get(0).response().eventsBefore() <= event);
    }

    private Stream<List<Fetch>> inputFetches() {
        return fetches.entrySet().stream()
                .filter(partition -> contract.isInput(partition.getKey()))
                .map(Map.Entry::getValue);
    }

    /** Returns whether any instance received input or wrote results after an event of the history. */
    boolean workedAfter(long event) {
        return Stream.concat(
                        inputFetches().flatMap(List::stream).map(Fetch::response),
                        writes.stream().map(write -> write.exchange.request()))
                .anyMatch(message -> message.eventsBefore() > event);
    }

    /** Returns the committed offset that an instance last requested before it fetched from a partition. */
    Optional<Resumption> resumptionBefore(Fetch fetch, String partition) {
        return resumptions.getOrDefault(partition, List.of()).stream()
                .filter(one -> one.exchange.sender().equals(fetch.exchange.sender())
                        && one.exchange.sequence() < fetch.exchange.sequence())
                .reduce((earlier, later) -> later);
    }

    /** Returns the writes to the topics of an output. */
    List<Write> writes(ApplicationContract.Output output) {
        return writes.stream().filter(write -> output.contains(write.partition)).toList();
    }

    /** Returns the last Produce request of an instance, to any topic, that a broker may have appended. */
    Optional<Exchange> lastProduceOf(Incarnation instance) {
        return produceRequests.getOrDefault(instance, List.of()).stream()
                .filter(exchange -> exchange.request().body().partitions().stream()
                        .anyMatch(part -> exchange.mayHaveSucceeded(part.partition())))
                .reduce((earlier, later) -> later);
    }

    /** Returns the last write that a broker acknowledged at a position. */
    Optional<Write> writerOf(Position position) {
        return Optional.ofNullable(writers.get(position));
    }

    /** Returns whether some traffic of the instances could not be recorded. */
    boolean hasGap() {
        return hasGap;
    }

    /** Returns the first gap at which a message of an instance was lost. */
    Optional<TraceGap> firstLoss() {
        return firstLoss;
    }
}
