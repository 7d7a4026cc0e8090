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
        if (entry instanceof TraceMessage message) {
            return message(message, partition);
        } else if (entry instanceof MetadataChange change) {
            return state(change.state()) + " (metadata offset " + change.metadataOffset() + ")";
        } else if (entry instanceof MessageDelivery delivery) {
            return "message " + delivery.message() + (delivery.delivered() ? " is delivered" : " is dropped");
        }
        return "not recorded: " + ((TraceGap) entry).detail();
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
        if (body instanceof ProduceApi.Request request) {
            return "acks " + (request.acks() < 0 ? "all" : request.acks());
        } else if (body instanceof FetchApi.Response response) {
            return join(
                    error(response.error()),
                    response.throttleMs() > 0 ? "throttled " + response.throttleMs() + " ms" : "");
        } else if (body instanceof AlterPartitionApi.Response response) {
            return error(response.error());
        } else if (body instanceof BrokerApi.HeartbeatRequest request) {
            return join(
                    field("broker epoch", request.brokerEpoch()),
                    field("metadata offset", request.metadataOffset()),
                    request.wantShutDown() ? "wants to shut down" : "");
        } else if (body instanceof BrokerApi.HeartbeatResponse response) {
            return orError(response.error(), response.fenced() ? "fenced" : "not fenced");
        } else if (body instanceof BrokerApi.RegistrationRequest request) {
            return field("previous broker epoch", request.previousBrokerEpoch());
        } else if (body instanceof BrokerApi.RegistrationResponse response) {
            return orError(response.error(), field("broker epoch", response.brokerEpoch()));
        } else if (body instanceof TransactionApi.Request request) {
            return request.transactions().stream().map(EntryText::step).collect(Collectors.joining("; "));
        } else if (body instanceof TransactionApi.Response response) {
            return orError(response.error(), producer(response.producerId(), response.producerEpoch()));
        } else if (body instanceof GroupApi.Request request) {
            return join("group " + request.group(), field("generation", request.generation()));
        } else if (body instanceof ShareFetchApi.Request request) {
            return "group " + request.group();
        }
        return error(body.error());
    }

    private static String part(MessageBody.Part part) {
        if (part instanceof ProduceApi.Records records) {
            return records.batches().stream()
                    .map(batch -> join(
                            batch.records() + (batch.records() == 1 ? " record" : " records"),
                            producer(batch.producerId(), batch.producerEpoch()),
                            field("sequence", batch.baseSequence())))
                    .collect(Collectors.joining("; "));
        } else if (part instanceof ProduceApi.Result result) {
            return orError(result.error(), field("offset", result.baseOffset()));
        } else if (part instanceof FetchApi.Position position) {
            return join(
                    field("offset", position.fetchOffset()),
                    field("leader epoch", position.currentLeaderEpoch()),
                    field("last fetched epoch", position.lastFetchedEpoch()));
        } else if (part instanceof FetchApi.Result result) {
            return orError(result.error(), fetched(result));
        } else if (part instanceof ListOffsetsApi.Query query) {
            return query.timestamp() == ListOffsetsApi.LATEST
                    ? "latest"
                    : query.timestamp() == ListOffsetsApi.EARLIEST ? "earliest" : "timestamp " + query.timestamp();
        } else if (part instanceof ListOffsetsApi.Result result) {
            return orError(
                    result.error(), join(field("offset", result.offset()), field("epoch", result.leaderEpoch())));
        } else if (part instanceof EpochEndApi.Query query) {
            return "end of epoch " + query.leaderEpoch();
        } else if (part instanceof EpochEndApi.Result result) {
            return orError(result.error(), "epoch " + result.leaderEpoch() + " ends at " + result.endOffset());
        } else if (part instanceof AlterPartitionApi.Proposal proposal) {
            return isr(proposal.isr(), proposal.leaderEpoch(), proposal.partitionEpoch());
        } else if (part instanceof AlterPartitionApi.Result result) {
            return orError(result.error(), isr(result.isr(), result.leaderEpoch(), result.partitionEpoch()));
        } else if (part instanceof GroupApi.Offset offset) {
            return field("offset", offset.offset());
        } else if (part instanceof GroupApi.Result result) {
            return orError(result.error(), field("offset", result.offset()));
        } else if (part instanceof ShareFetchApi.Result result) {
            return orError(result.error(), acquired(result));
        }
        return part instanceof TransactionApi.Result result ? error(result.error()) : "";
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
        if (state instanceof MetadataChange.Partition partition) {
            return partition.partition() + ": "
                    + join(
                            partition.leader() < 0 ? "no leader" : "leader " + partition.leader(),
                            isr(partition.isr(), partition.leaderEpoch(), partition.partitionEpoch()),
                            partition.elr().isEmpty() ? "" : "ELR " + partition.elr(),
                            partition.recovering() ? "recovering" : "",
                            partition
                                    .reassignment()
                                    .map(EntryText::reassignment)
                                    .orElse(""));
        } else if (state instanceof MetadataChange.Broker broker) {
            String status = broker.status().name().toLowerCase(Locale.ROOT).replace('_', ' ');
            return "broker " + broker.broker() + " is " + status + ", broker epoch " + broker.brokerEpoch();
        } else if (state instanceof MetadataChange.Config config) {
            String owner = config.broker() < 0 ? "all brokers" : "broker " + config.broker();
            return (config.topic().isEmpty() ? owner : config.topic()) + ": " + config.name() + "=" + config.value();
        }
        return "topic " + ((MetadataChange.DeletedTopic) state).topic() + " is deleted";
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
