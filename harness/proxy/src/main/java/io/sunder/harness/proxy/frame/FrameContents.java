package io.sunder.harness.proxy.frame;

import io.sunder.harness.proxy.frame.ProtocolState.RequestHead;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.ResponseHeader;
import org.jspecify.annotations.Nullable;

/** Extracts partitions and transactional ids from complete frames, using the kafka-clients protocol classes. */
public final class FrameContents {
    /**
     * A partition in a frame. Newer API versions identify the topic by id, and older ones by name.
     *
     * @param topic empty if only the id is known
     * @param topicId {@link Uuid#ZERO_UUID} if only the name is known
     */
    public record Partition(String topic, Uuid topicId, int partition) {
        /** Returns whether both refer to the same partition, by topic id or by name. */
        public boolean matches(Partition other) {
            if (partition != other.partition) {
                return false;
            }
            boolean sameId = !topicId.equals(Uuid.ZERO_UUID) && topicId.equals(other.topicId);
            return sameId || (!topic.isEmpty() && topic.equals(other.topic));
        }

        /** Parses a name such as {@code orders-0}; throws {@link IllegalArgumentException} if it is malformed. */
        public static Partition parse(String name, String id) {
            Uuid topicId = id.isEmpty() ? Uuid.ZERO_UUID : Uuid.fromString(id);
            Matcher parts = Pattern.compile("(.+)-(\\d{1,9})").matcher(name);
            if (!parts.matches()) {
                throw new IllegalArgumentException("'" + name + "' is not a partition such as orders-0");
            }
            return new Partition(parts.group(1), topicId, Integer.parseInt(parts.group(2)));
        }
    }

    private FrameContents() {}

    /**
     * Returns the partitions in a Fetch or Produce frame; empty for other APIs.
     *
     * @param request the header of this request, or of the request that this response belongs to
     * @param frame the frame without its size prefix
     * @throws RuntimeException if kafka-clients cannot parse the frame
     */
    public static List<Partition> partitions(
            RequestHead request, boolean isRequest, ByteBuffer frame, NewerVersions newer) {
        ApiKeys api = ApiKeys.forId(request.apiKey());
        short version = request.version();
        if (isRequest) {
            RequestHeader.parse(frame);
        } else {
            ResponseHeader.parse(frame, api.responseHeaderVersion(version));
        }

        return partitions(newer.read(NewerVersions.empty(api, isRequest), version, frame));
    }

    /** Returns the partitions in a Fetch or Produce message, in their order; empty for other APIs. */
    static List<Partition> partitions(ApiMessage message) {
        List<Partition> found = new ArrayList<>();
        if (message instanceof FetchRequestData request) {
            for (var topic : request.topics()) {
                topic.partitions().forEach(one -> add(found, topic.topic(), topic.topicId(), one.partition()));
            }
        } else if (message instanceof FetchResponseData response) {
            for (var topic : response.responses()) {
                topic.partitions().forEach(one -> add(found, topic.topic(), topic.topicId(), one.partitionIndex()));
            }
        } else if (message instanceof ProduceRequestData request) {
            for (var topic : request.topicData()) {
                topic.partitionData().forEach(one -> add(found, topic.name(), topic.topicId(), one.index()));
            }
        } else if (message instanceof ProduceResponseData response) {
            for (var topic : response.responses()) {
                topic.partitionResponses().forEach(one -> add(found, topic.name(), topic.topicId(), one.index()));
            }
        }
        return found;
    }

    /**
     * Returns the transactional ids in a request. A broker's AddPartitionsToTxn may contain several.
     *
     * @param frame the request without its size prefix
     */
    public static List<String> transactionalIds(ByteBuffer frame, NewerVersions newer) {
        RequestHeader header = RequestHeader.parse(frame);
        short version = header.apiVersion();

        return switch (header.apiKey()) {
            case PRODUCE ->
                ifAny(newer.read(new ProduceRequestData(), version, frame).transactionalId());
            case INIT_PRODUCER_ID ->
                ifAny(newer.read(new InitProducerIdRequestData(), version, frame)
                        .transactionalId());
            case ADD_OFFSETS_TO_TXN ->
                ifAny(newer.read(new AddOffsetsToTxnRequestData(), version, frame)
                        .transactionalId());
            case TXN_OFFSET_COMMIT ->
                ifAny(newer.read(new TxnOffsetCommitRequestData(), version, frame)
                        .transactionalId());
            case END_TXN ->
                ifAny(newer.read(new EndTxnRequestData(), version, frame).transactionalId());
            case ADD_PARTITIONS_TO_TXN -> {
                AddPartitionsToTxnRequestData data = newer.read(new AddPartitionsToTxnRequestData(), version, frame);
                yield data.transactions().isEmpty()
                        ? ifAny(data.v3AndBelowTransactionalId())
                        : data.transactions().stream()
                                .map(one -> one.transactionalId())
                                .toList();
            }
            default -> List.of();
        };
    }

    private static List<String> ifAny(@Nullable String id) {
        return id == null ? List.of() : List.of(id);
    }

    private static void add(List<Partition> names, String topic, Uuid id, int partition) {
        names.add(new Partition(topic, id, partition));
    }
}
