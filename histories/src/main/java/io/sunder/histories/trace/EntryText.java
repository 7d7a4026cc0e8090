package io.sunder.histories.trace;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Describes the entries of a trace in one line each. The text is not escaped for a terminal. */
public final class EntryText {
    private EntryText() {}

    /** Describes an entry. Given a partition, omits what concerns other partitions. */
    public static String of(TraceEntry entry, Optional<String> partition) {
        return switch (entry) {
            case TraceMessage message -> message(message, partition);
            case MetadataChange change -> state(change.state()) + " (metadata offset " + change.metadataOffset() + ")";
            case MessageDelivery delivery ->
                "message " + delivery.message() + (delivery.delivered() ? " is delivered" : " is dropped");
            case TraceGap gap -> "not recorded: " + gap.detail();
        };
    }

    private static String message(TraceMessage message, Optional<String> partition) {
        MessageBody body = message.body();
        List<String> parts = new ArrayList<>();
        parts.add(header(body));
        if (!(body instanceof TransactionApi.Request)) {
            body.partitions().stream()
                    .filter(part -> partition.stream().allMatch(part.partition()::equals))
                    .forEach(part ->
                            parts.add(((partition.isPresent() ? "" : part.partition() + " ") + part(part)).strip()));
        }
        parts.add(message.folded() == 0 ? "" : "after " + message.folded() + " more empty fetches");
        parts.removeIf(String::isBlank);
        return body.api()
                + (body instanceof MessageBody.RequestBody ? " request" : " response")
                + (parts.isEmpty() ? "" : ": " + String.join("; ", parts));
    }

    private static String header(MessageBody body) {
        return switch (body) {
            case ProduceApi.Request request -> "acks " + (request.acks() < 0 ? "all" : request.acks());
            case FetchApi.Response response ->
                join(
                        error(response.error()),
                        response.throttleMs() > 0 ? "throttled " + response.throttleMs() + " ms" : "");
            case AlterPartitionApi.Response response -> error(response.error());
            case BrokerApi.HeartbeatRequest request ->
                join(
                        field("broker epoch", request.brokerEpoch()),
                        field("metadata offset", request.metadataOffset()),
                        request.wantShutDown() ? "wants to shut down" : "");
            case BrokerApi.HeartbeatResponse response ->
                orError(response.error(), response.fenced() ? "fenced" : "not fenced");
            case BrokerApi.RegistrationRequest request -> field("previous broker epoch", request.previousBrokerEpoch());
            case BrokerApi.RegistrationResponse response ->
                orError(response.error(), field("broker epoch", response.brokerEpoch()));
            case TransactionApi.Request request ->
                request.transactions().stream().map(EntryText::step).collect(Collectors.joining("; "));
            case TransactionApi.Response response ->
                orError(response.error(), producer(response.producerId(), response.producerEpoch()));
            case GroupApi.Request request ->
                join("group " + request.group(), field("generation", request.generation()));
            case ShareFetchApi.Request request -> "group " + request.group();
            default -> error(body.error());
        };
    }

    private static String part(MessageBody.Part part) {
        return switch (part) {
            case ProduceApi.Records records ->
                records.batches().stream()
                        .map(batch -> join(
                                batch.records() + (batch.records() == 1 ? " record" : " records"),
                                producer(batch.producerId(), batch.producerEpoch()),
                                field("sequence", batch.baseSequence())))
                        .collect(Collectors.joining("; "));
            case ProduceApi.Result result -> orError(result.error(), field("offset", result.baseOffset()));
            case FetchApi.Position position ->
                join(
                        field("offset", position.fetchOffset()),
                        field("leader epoch", position.currentLeaderEpoch()),
                        field("last fetched epoch", position.lastFetchedEpoch()));
            case FetchApi.Result result -> orError(result.error(), fetched(result));
            case ListOffsetsApi.Query query ->
                query.timestamp() == ListOffsetsApi.LATEST
                        ? "latest"
                        : query.timestamp() == ListOffsetsApi.EARLIEST ? "earliest" : "timestamp " + query.timestamp();
            case ListOffsetsApi.Result result ->
                orError(result.error(), join(field("offset", result.offset()), field("epoch", result.leaderEpoch())));
            case EpochEndApi.Query query -> "end of epoch " + query.leaderEpoch();
            case EpochEndApi.Result result ->
                orError(result.error(), "epoch " + result.leaderEpoch() + " ends at " + result.endOffset());
            case AlterPartitionApi.Proposal proposal ->
                isr(proposal.isr(), proposal.leaderEpoch(), proposal.partitionEpoch());
            case AlterPartitionApi.Result result ->
                orError(result.error(), isr(result.isr(), result.leaderEpoch(), result.partitionEpoch()));
            case GroupApi.Offset offset -> field("offset", offset.offset());
            case GroupApi.Result result -> orError(result.error(), field("offset", result.offset()));
            case ShareFetchApi.Result result -> orError(result.error(), acquired(result));
            case TransactionApi.Result result -> error(result.error());
            default -> "";
        };
    }

    /** Describes the offsets that a ShareFetch response has acquired. */
    public static String acquired(ShareFetchApi.Result result) {
        return result.acquired().isEmpty()
                ? "no records"
                : result.acquired().stream()
                        .map(one -> range("offset", one.firstOffset(), one.lastOffset()) + " in attempt "
                                + one.deliveryCount())
                        .collect(Collectors.joining(", "));
    }

    private static String fetched(FetchApi.Result result) {
        return join(
                result.divergingEndOffset() < 0
                        ? batches(result.batches())
                        : "diverging: epoch " + result.divergingEpoch() + " ends at " + result.divergingEndOffset(),
                field("high watermark", result.highWatermark()),
                result.lastStableOffset() == result.highWatermark()
                        ? ""
                        : field("last stable offset", result.lastStableOffset()),
                field("preferred replica", result.preferredReplica()));
    }

    private static String batches(List<TracedBatch> batches) {
        if (batches.isEmpty()) {
            return "no records";
        }
        TracedBatch first = batches.get(0);
        TracedBatch last = batches.get(batches.size() - 1);
        return range("offset", first.baseOffset(), last.lastOffset()) + " of "
                + range("epoch", first.leaderEpoch(), last.leaderEpoch());
    }

    private static String step(TransactionApi.Step step) {
        return join(
                (step.action().name().toLowerCase(Locale.ROOT) + " " + step.transactionalId()).strip(),
                producer(step.producerId(), step.producerEpoch()),
                step.group().isEmpty() ? "" : "group " + step.group(),
                String.join(" ", step.partitions()));
    }

    private static String reassignment(MetadataChange.Reassignment reassignment) {
        return join(
                reassignment.adding().isEmpty() ? "" : "adding " + reassignment.adding(),
                reassignment.removing().isEmpty() ? "" : "removing " + reassignment.removing());
    }

    private static String state(MetadataChange.State state) {
        return switch (state) {
            case MetadataChange.Partition partition ->
                partition.partition() + ": "
                        + join(
                                partition.leader() < 0 ? "no leader" : "leader " + partition.leader(),
                                isr(partition.isr(), partition.leaderEpoch(), partition.partitionEpoch()),
                                partition.elr().isEmpty() ? "" : "ELR " + partition.elr(),
                                partition.recovering() ? "recovering" : "",
                                partition
                                        .reassignment()
                                        .map(EntryText::reassignment)
                                        .orElse(""));
            case MetadataChange.Broker broker -> {
                String status = broker.status().name().toLowerCase(Locale.ROOT).replace('_', ' ');
                yield "broker " + broker.broker() + " is " + status + ", broker epoch " + broker.brokerEpoch();
            }
            case MetadataChange.Config config -> {
                String owner = config.broker() < 0 ? "all brokers" : "broker " + config.broker();
                yield (config.topic().isEmpty() ? owner : config.topic()) + ": " + config.name() + "=" + config.value();
            }
            case MetadataChange.DeletedTopic deleted -> "topic " + deleted.topic() + " is deleted";
        };
    }

    private static String isr(List<Integer> isr, int leaderEpoch, int partitionEpoch) {
        return "ISR " + isr + ", leader epoch " + leaderEpoch + ", partition epoch " + partitionEpoch;
    }

    private static String range(String noun, long first, long last) {
        return first == last ? noun + " " + first : noun + "s " + first + "-" + last;
    }

    private static String producer(long id, int epoch) {
        return id < 0 ? "" : "producer id " + id + " in epoch " + epoch;
    }

    private static String field(String name, long value) {
        return value < 0 ? "" : name + " " + value;
    }

    private static String error(String error) {
        return orError(error, "");
    }

    private static String orError(String error, String success) {
        return error.equals(MessageBody.NO_ERROR) ? success : error;
    }

    private static String join(String... parts) {
        return List.of(parts).stream().filter(part -> !part.isEmpty()).collect(Collectors.joining(", "));
    }
}
