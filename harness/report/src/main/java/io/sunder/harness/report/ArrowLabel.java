package io.sunder.harness.report;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.sunder.histories.trace.AlterPartitionApi;
import io.sunder.histories.trace.BrokerApi;
import io.sunder.histories.trace.EntryText;
import io.sunder.histories.trace.EpochEndApi;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.GroupApi;
import io.sunder.histories.trace.ListOffsetsApi;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.ProduceApi;
import io.sunder.histories.trace.ShareFetchApi;
import io.sunder.histories.trace.TracedBatch;
import io.sunder.histories.trace.TransactionApi;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;

/**
 * A short text on an arrow of the sequence diagram.
 *
 * @param partition the partition that the text is about; empty if it is about the entire message
 */
@JsonFormat(shape = JsonFormat.Shape.ARRAY)
record ArrowLabel(String partition, String text, Tone tone) {
    private static final int MAX_LENGTH = 200;

    /** What the diagram does with a label. */
    enum Tone {
        @JsonProperty("")
        PLAIN,
        /** A fetch that returned nothing, which is folded if it repeats. */
        @JsonProperty("empty")
        EMPTY,
        /** A change of leader or ISR, or a truncation. */
        @JsonProperty("key")
        KEY,
        @JsonProperty("error")
        ERROR
    }

    ArrowLabel {
        text = abbreviate(text);
    }

    /** Bounds a text that the trace supplies. */
    static String abbreviate(String text) {
        return StringUtils.abbreviate(text, MAX_LENGTH);
    }

    /** Labels the fields of a message that concern no single partition. The text is empty if none is of interest. */
    static ArrowLabel of(MessageBody body) {
        return switch (body) {
            case ProduceApi.Request request -> plain("", "acks=" + (request.acks() < 0 ? "all" : request.acks()));
            case ProduceApi.Response response -> plain("", throttle(response.throttleMs()));
            case FetchApi.Response response ->
                result("", response.error(), throttle(response.throttleMs()), Tone.PLAIN);
            case AlterPartitionApi.Response response -> result("", response.error(), "", Tone.PLAIN);
            case BrokerApi.HeartbeatRequest request -> {
                String wish = request.wantShutDown() ? "wants to shut down" : "";
                yield plain("", join(field("metadata offset", request.metadataOffset()), wish));
            }
            case BrokerApi.HeartbeatResponse response -> {
                String state = response.fenced() ? "fenced" : "not fenced";
                yield result("", response.error(), response.shouldShutDown() ? "may shut down" : state, Tone.PLAIN);
            }
            case BrokerApi.RegistrationRequest request ->
                plain("", field("previous broker epoch", request.previousBrokerEpoch()));
            case BrokerApi.RegistrationResponse response ->
                result("", response.error(), field("broker epoch", response.brokerEpoch()), Tone.PLAIN);
            case TransactionApi.Request request ->
                plain("", request.transactions().stream().map(ArrowLabel::step).collect(Collectors.joining("; ")));
            case TransactionApi.Response response ->
                result("", response.error(), producer(response.producerId(), response.producerEpoch()), Tone.PLAIN);
            case GroupApi.Request request ->
                plain("", join(request.group(), field("generation", request.generation())));
            case GroupApi.Response _, ShareFetchApi.Response _ -> result("", body.error(), "", Tone.PLAIN);
            default -> plain("", "");
        };
    }

    /** Labels the part of a message that concerns one partition. */
    static ArrowLabel of(MessageBody.Part part, PairedMessage message) {
        String name = part.partition();
        return switch (part) {
            case ProduceApi.Records records -> {
                long sequence = records.batches().isEmpty()
                        ? -1
                        : records.batches().get(0).baseSequence();
                yield plain(name, join(count(records(records.batches())), field("sequence", sequence)));
            }
            case ProduceApi.Result result -> {
                long last = result.baseOffset() + Math.max(1, produced(message, name)) - 1;
                yield result(name, result.error(), offsets(result.baseOffset(), last) + " acknowledged", Tone.PLAIN);
            }
            case FetchApi.Position position -> {
                String last = position.lastFetchedEpoch() == position.currentLeaderEpoch()
                        ? ""
                        : field("last fetched epoch", position.lastFetchedEpoch());
                yield plain(name, join(offset(position.fetchOffset(), position.currentLeaderEpoch()), last));
            }
            case FetchApi.Result result -> fetched(result);
            case ListOffsetsApi.Query query -> {
                String wanted = query.timestamp() == ListOffsetsApi.EARLIEST ? "start offset" : "by timestamp";
                wanted = query.timestamp() == ListOffsetsApi.LATEST ? "end offset" : wanted;
                yield plain(name, join(wanted, field("epoch", query.currentLeaderEpoch())));
            }
            case ListOffsetsApi.Result result ->
                result(name, result.error(), offset(result.offset(), result.leaderEpoch()), Tone.PLAIN);
            case EpochEndApi.Query query -> plain(name, "end of epoch " + query.leaderEpoch());
            case EpochEndApi.Result result -> {
                Tone tone = message.message().toNode() < 0 ? Tone.PLAIN : Tone.KEY;
                yield result(name, result.error(), epochEnd(result.leaderEpoch(), result.endOffset()), tone);
            }
            case AlterPartitionApi.Proposal proposal ->
                new ArrowLabel(name, "ISR " + ids(proposal.isr()) + ", epoch " + proposal.leaderEpoch(), Tone.KEY);
            case AlterPartitionApi.Result result ->
                result(name, result.error(), "ISR " + ids(result.isr()) + " accepted", Tone.KEY);
            case ShareFetchApi.Result result -> result(name, result.error(), EntryText.acquired(result), Tone.PLAIN);
            case GroupApi.Offset offset -> plain(name, offset(offset.offset(), offset.leaderEpoch()));
            case GroupApi.Result result -> result(name, result.error(), field("offset", result.offset()), Tone.PLAIN);
            case TransactionApi.Result result -> result(name, result.error(), "", Tone.PLAIN);
            default -> plain(name, "");
        };
    }

    /** Labels a record of the metadata log. */
    static ArrowLabel of(MetadataChange.State state) {
        return switch (state) {
            case MetadataChange.Partition partition -> {
                String text = join(
                        partition.leader() < 0 ? "no leader" : "leader " + partition.leader(),
                        field("epoch", partition.leaderEpoch()),
                        partition.isr().isEmpty() ? "empty ISR" : "ISR " + ids(partition.isr()),
                        partition.elr().isEmpty() ? "" : "ELR " + ids(partition.elr()),
                        partition.recovering() ? "recovering" : "");
                yield new ArrowLabel(partition.partition(), text, Tone.KEY);
            }
            case MetadataChange.Broker broker ->
                new ArrowLabel("", "broker " + broker.broker() + " is " + words(broker.status()), Tone.KEY);
            case MetadataChange.Config config -> {
                String owner = config.broker() < 0 ? "all brokers" : "broker " + config.broker();
                String text = config.name() + " of " + (config.topic().isEmpty() ? owner : config.topic())
                        + (config.value().isEmpty() ? " is removed" : " is " + config.value());
                yield new ArrowLabel("", text, Tone.KEY);
            }
            case MetadataChange.DeletedTopic deleted ->
                new ArrowLabel("", "topic " + deleted.topic() + " is deleted", Tone.KEY);
        };
    }

    /** Returns the number of records that the request of a Produce response sent to a partition; 0 if unknown. */
    static long produced(PairedMessage response, String partition) {
        return response.requestBody(ProduceApi.Request.class).stream()
                .flatMap(request -> request.partitions().stream())
                .filter(records -> records.partition().equals(partition))
                .mapToLong(records -> records(records.batches()))
                .sum();
    }

    private static long records(List<TracedBatch> batches) {
        return batches.stream().mapToLong(TracedBatch::records).sum();
    }

    private static ArrowLabel fetched(FetchApi.Result result) {
        String name = result.partition();
        if (!result.error().equals(MessageBody.NO_ERROR)) {
            String hint = result.currentLeader() < 0
                    ? ""
                    : " (leader " + result.currentLeader() + ", epoch " + result.currentLeaderEpoch() + ")";
            return new ArrowLabel(name, result.error() + hint, Tone.ERROR);
        }
        String marks = join(
                field("HW", result.highWatermark()),
                result.lastStableOffset() == result.highWatermark() ? "" : field("LSO", result.lastStableOffset()),
                field("preferred replica", result.preferredReplica()));
        if (result.divergingEndOffset() >= 0) {
            String end = epochEnd(result.divergingEpoch(), result.divergingEndOffset());
            return new ArrowLabel(name, join("diverging: " + end, marks), Tone.KEY);
        } else if (result.batches().isEmpty()) {
            return new ArrowLabel(name, join("no records", marks), Tone.EMPTY);
        }
        TracedBatch first = result.batches().get(0);
        TracedBatch last = result.batches().getLast();
        String epochs = first.leaderEpoch() == last.leaderEpoch()
                ? " of epoch " + first.leaderEpoch()
                : " of epochs " + first.leaderEpoch() + "-" + last.leaderEpoch();
        return plain(name, join(offsets(first.baseOffset(), last.lastOffset()) + epochs, marks));
    }

    private static ArrowLabel plain(String partition, String text) {
        return new ArrowLabel(partition, text, Tone.PLAIN);
    }

    private static ArrowLabel result(String partition, String error, String text, Tone tone) {
        return error.equals(MessageBody.NO_ERROR)
                ? new ArrowLabel(partition, text, tone)
                : new ArrowLabel(partition, error, Tone.ERROR);
    }

    private static String step(TransactionApi.Step step) {
        return join(words(step.action()), step.transactionalId(), producer(step.producerId(), step.producerEpoch()));
    }

    private static String producer(long id, int epoch) {
        return join(field("producer", id), field("producer epoch", epoch));
    }

    private static String throttle(int throttleMs) {
        return throttleMs > 0 ? "throttled for " + throttleMs + " ms" : "";
    }

    private static String epochEnd(int epoch, long endOffset) {
        return endOffset < 0 ? "unknown epoch" : "epoch " + epoch + " ends at offset " + endOffset;
    }

    private static String offset(long offset, int epoch) {
        return join(field("offset", offset), field("epoch", epoch));
    }

    private static String offsets(long first, long last) {
        return first == last ? "offset " + first : "offsets " + first + "-" + last;
    }

    private static String count(long records) {
        return records + (records == 1 ? " record" : " records");
    }

    private static String field(String name, long value) {
        return value < 0 ? "" : name + " " + value;
    }

    private static String ids(List<Integer> nodes) {
        return nodes.stream().sorted().map(String::valueOf).collect(Collectors.joining(","));
    }

    private static String words(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private static String join(String... texts) {
        return Stream.of(texts).filter(text -> !text.isEmpty()).collect(Collectors.joining(", "));
    }
}
