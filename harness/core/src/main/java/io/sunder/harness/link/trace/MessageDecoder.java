package io.sunder.harness.link.trace;

import io.sunder.harness.proxy.frame.NewerVersions;
import io.sunder.histories.trace.MessageBody;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.AlterPartitionResponseData;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.message.BrokerHeartbeatResponseData;
import org.apache.kafka.common.message.BrokerRegistrationRequestData;
import org.apache.kafka.common.message.BrokerRegistrationResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.ResponseHeader;

/**
 * Parses the frames of the recorded APIs with Kafka's message classes, and converts them to the bodies of the trace.
 * Methods throw a {@link RuntimeException} if a frame is malformed or has an unknown version.
 */
final class MessageDecoder {
    private record Conversion<M extends ApiMessage>(Class<M> type, Function<M, MessageBody> converter) {
        MessageBody apply(ApiMessage message) {
            return converter.apply(type.cast(message));
        }
    }

    private final Map<ApiKeys, Conversion<?>> requests = new EnumMap<>(ApiKeys.class);
    private final Map<ApiKeys, Conversion<?>> responses = new EnumMap<>(ApiKeys.class);
    private final LogMessages log;
    private final NewerVersions newer;

    MessageDecoder(TopicNames names, NewerVersions newer) {
        this.newer = newer;
        log = new LogMessages(names);
        ControlMessages control = new ControlMessages(names);
        GroupMessages group = new GroupMessages(names);
        ShareMessages share = new ShareMessages(names);
        request(ApiKeys.PRODUCE, ProduceRequestData.class, log::produce);
        response(ApiKeys.PRODUCE, ProduceResponseData.class, log::produce);
        request(ApiKeys.LIST_OFFSETS, ListOffsetsRequestData.class, LogMessages::listOffsets);
        response(ApiKeys.LIST_OFFSETS, ListOffsetsResponseData.class, LogMessages::listOffsets);
        request(ApiKeys.OFFSET_FOR_LEADER_EPOCH, OffsetForLeaderEpochRequestData.class, LogMessages::epochEnd);
        response(ApiKeys.OFFSET_FOR_LEADER_EPOCH, OffsetForLeaderEpochResponseData.class, LogMessages::epochEnd);
        request(ApiKeys.ALTER_PARTITION, AlterPartitionRequestData.class, control::alterPartition);
        response(ApiKeys.ALTER_PARTITION, AlterPartitionResponseData.class, control::alterPartition);
        request(ApiKeys.BROKER_HEARTBEAT, BrokerHeartbeatRequestData.class, ControlMessages::heartbeat);
        response(ApiKeys.BROKER_HEARTBEAT, BrokerHeartbeatResponseData.class, ControlMessages::heartbeat);
        request(ApiKeys.BROKER_REGISTRATION, BrokerRegistrationRequestData.class, ControlMessages::registration);
        response(ApiKeys.BROKER_REGISTRATION, BrokerRegistrationResponseData.class, ControlMessages::registration);
        request(ApiKeys.INIT_PRODUCER_ID, InitProducerIdRequestData.class, TransactionMessages::init);
        response(ApiKeys.INIT_PRODUCER_ID, InitProducerIdResponseData.class, TransactionMessages::init);
        request(ApiKeys.ADD_PARTITIONS_TO_TXN, AddPartitionsToTxnRequestData.class, TransactionMessages::addPartitions);
        response(
                ApiKeys.ADD_PARTITIONS_TO_TXN,
                AddPartitionsToTxnResponseData.class,
                TransactionMessages::addPartitions);
        request(ApiKeys.ADD_OFFSETS_TO_TXN, AddOffsetsToTxnRequestData.class, TransactionMessages::addOffsets);
        response(ApiKeys.ADD_OFFSETS_TO_TXN, AddOffsetsToTxnResponseData.class, TransactionMessages::addOffsets);
        request(ApiKeys.END_TXN, EndTxnRequestData.class, TransactionMessages::end);
        response(ApiKeys.END_TXN, EndTxnResponseData.class, TransactionMessages::end);
        request(ApiKeys.WRITE_TXN_MARKERS, WriteTxnMarkersRequestData.class, TransactionMessages::markers);
        response(ApiKeys.WRITE_TXN_MARKERS, WriteTxnMarkersResponseData.class, TransactionMessages::markers);
        request(ApiKeys.OFFSET_COMMIT, OffsetCommitRequestData.class, group::commit);
        response(ApiKeys.OFFSET_COMMIT, OffsetCommitResponseData.class, group::commit);
        request(ApiKeys.TXN_OFFSET_COMMIT, TxnOffsetCommitRequestData.class, group::transactionalCommit);
        response(ApiKeys.TXN_OFFSET_COMMIT, TxnOffsetCommitResponseData.class, group::transactionalCommit);
        request(ApiKeys.OFFSET_FETCH, OffsetFetchRequestData.class, GroupMessages::fetch);
        response(ApiKeys.OFFSET_FETCH, OffsetFetchResponseData.class, group::fetch);
        request(ApiKeys.HEARTBEAT, HeartbeatRequestData.class, GroupMessages::heartbeat);
        response(ApiKeys.HEARTBEAT, HeartbeatResponseData.class, GroupMessages::heartbeat);
        request(
                ApiKeys.CONSUMER_GROUP_HEARTBEAT,
                ConsumerGroupHeartbeatRequestData.class,
                GroupMessages::consumerHeartbeat);
        response(
                ApiKeys.CONSUMER_GROUP_HEARTBEAT,
                ConsumerGroupHeartbeatResponseData.class,
                GroupMessages::consumerHeartbeat);
        request(ApiKeys.SHARE_FETCH, ShareFetchRequestData.class, share::fetch);
        response(ApiKeys.SHARE_FETCH, ShareFetchResponseData.class, share::fetch);
    }

    private <M extends ApiMessage> void request(ApiKeys api, Class<M> type, Function<M, MessageBody> converter) {
        requests.put(api, new Conversion<>(type, converter));
    }

    private <M extends ApiMessage> void response(ApiKeys api, Class<M> type, Function<M, MessageBody> converter) {
        responses.put(api, new Conversion<>(type, converter));
    }

    /** Returns the keys of the recorded APIs. Fetch has methods of its own, because it has sessions. */
    Set<Short> apiKeys() {
        return Stream.concat(Stream.of(ApiKeys.FETCH), requests.keySet().stream())
                .map(api -> api.id)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Moves the buffer to the body of a response. */
    static void skipResponseHeader(RequestHeader request, ByteBuffer frame) {
        ResponseHeader.parse(frame, request.apiKey().responseHeaderVersion(request.apiVersion()));
    }

    MessageBody decodeRequest(RequestHeader header, ByteBuffer body) {
        return Objects.requireNonNull(requests.get(header.apiKey()))
                .apply(newer.read(NewerVersions.empty(header.apiKey(), true), header.apiVersion(), body));
    }

    MessageBody decodeResponse(RequestHeader request, ByteBuffer body) {
        return Objects.requireNonNull(responses.get(request.apiKey()))
                .apply(newer.read(NewerVersions.empty(request.apiKey(), false), request.apiVersion(), body));
    }

    MessageBody fetch(FetchResponseData response) {
        return log.fetch(response);
    }
}
