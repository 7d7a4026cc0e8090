package io.sunder.harness.toxiproxy;

import io.sunder.harness.toxiproxy.Conversation.RequestHead;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.utils.Utils;

/**
 * Rewrites the brokers' addresses in responses, so that clients of a cluster that advertises its own stay on proxies. Since KIP-951
 * errors of Produce and Fetch name the new leader's address, too. It must be there before a connection is opened.
 *
 * @param addresses {@code host:port=host:port,...}; others stay as they are
 */
record AddressToxic(String addresses) implements Toxic.Attributes {
    @Override
    public FlowStage stage(Flow flow, ToxicMeter meter) {
        Map<Integer, RequestHead> answered = new HashMap<>();
        flow.conversation().onAnswer(request -> answered.put(request.correlationId(), request));
        return new RewritingStage(flow.conversation(), frame -> {
            RequestHead request = answered.remove(frame.getInt(Integer.BYTES));
            return request == null ? frame : rewritten(request, frame);
        });
    }

    /** A response with its length; the same one if it has no address to rewrite, or kafka-clients can't read it. */
    ByteBuffer rewritten(RequestHead request, ByteBuffer frame) {
        try {
            RequestHeader header = new RequestHeader(
                    request.api().orElseThrow(), request.version(), request.clientId(), request.correlationId());
            ApiMessage body = AbstractResponse.parseResponse(
                            frame.duplicate().position(Integer.BYTES).slice(), header)
                    .data();
            boolean changed = false;
            for (AddressField field : fields(header.apiKey(), body).toList()) {
                changed |= rewrite(field);
            }
            return changed
                    ? ErrorAnswer.framed(RequestUtils.serialize(
                            header.toResponseHeader().data(),
                            header.toResponseHeader().headerVersion(),
                            body,
                            request.version()))
                    : frame;
        } catch (RuntimeException unreadable) {
            return frame;
        }
    }

    private record AddressField(String host, int port, Consumer<String> setHost, IntConsumer setPort) {}

    private static java.util.stream.Stream<AddressField> fields(ApiKeys api, ApiMessage body) {
        return switch (api) {
            case METADATA ->
                ((MetadataResponseData) body)
                        .brokers().stream().map(at -> new AddressField(at.host(), at.port(), at::setHost, at::setPort));
            case DESCRIBE_CLUSTER ->
                ((DescribeClusterResponseData) body)
                        .brokers().stream().map(at -> new AddressField(at.host(), at.port(), at::setHost, at::setPort));
            case PRODUCE ->
                ((ProduceResponseData) body)
                        .nodeEndpoints().stream()
                                .map(at -> new AddressField(at.host(), at.port(), at::setHost, at::setPort));
            case FETCH ->
                ((FetchResponseData) body)
                        .nodeEndpoints().stream()
                                .map(at -> new AddressField(at.host(), at.port(), at::setHost, at::setPort));
            case SHARE_FETCH ->
                ((ShareFetchResponseData) body)
                        .nodeEndpoints().stream()
                                .map(at -> new AddressField(at.host(), at.port(), at::setHost, at::setPort));
            case SHARE_ACKNOWLEDGE ->
                ((ShareAcknowledgeResponseData) body)
                        .nodeEndpoints().stream()
                                .map(at -> new AddressField(at.host(), at.port(), at::setHost, at::setPort));

            case FIND_COORDINATOR -> {
                var found = (FindCoordinatorResponseData) body;
                yield found.coordinators().isEmpty()
                        ? java.util.stream.Stream.of(
                                new AddressField(found.host(), found.port(), found::setHost, found::setPort))
                        : found.coordinators().stream()
                                .map(at -> new AddressField(at.host(), at.port(), at::setHost, at::setPort));
            }
            default -> java.util.stream.Stream.empty();
        };
    }

    private boolean rewrite(AddressField field) {
        String told = Utils.formatAddress(field.host, field.port) + "=";
        for (String pair : addresses.split(",", -1)) {
            if (pair.startsWith(told)) {
                field.setHost.accept(Utils.getHost(pair.substring(told.length())));
                field.setPort.accept(Utils.getPort(pair.substring(told.length())));
                return true;
            }
        }
        return false;
    }
}
