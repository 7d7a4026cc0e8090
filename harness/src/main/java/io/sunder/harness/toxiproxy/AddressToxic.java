package io.sunder.harness.toxiproxy;

import io.sunder.harness.toxiproxy.ProtocolState.RequestHead;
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
 * Rewrites broker addresses in responses, so that clients keep using proxies although the cluster advertises its real
 * addresses. Since KIP-951, Produce and Fetch errors also contain the new leader's address. The toxic must be added
 * before a connection is opened.
 *
 * @param addresses {@code host:port=host:port,...}; other addresses are unchanged
 */
record AddressToxic(String addresses) implements Toxic.Attributes {
    @Override
    public FlowStage stage(Flow flow, ToxicMeter meter) {
        Map<Integer, RequestHead> requests = new HashMap<>();
        flow.protocolState().setResponseListener(request -> requests.put(request.correlationId(), request));
        return new RewritingStage(flow.protocolState(), frame -> {
            RequestHead request = requests.remove(frame.getInt(Integer.BYTES));
            return request == null ? frame : rewritten(request, frame);
        });
    }

    /**
     * Rewrites a size-prefixed response. Returns it unchanged if no address matches or kafka-clients cannot parse it.
     */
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
                    ? InjectedError.withSizePrefix(RequestUtils.serialize(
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
                        .brokers().stream()
                                .map(endpoint -> new AddressField(
                                        endpoint.host(), endpoint.port(), endpoint::setHost, endpoint::setPort));
            case DESCRIBE_CLUSTER ->
                ((DescribeClusterResponseData) body)
                        .brokers().stream()
                                .map(endpoint -> new AddressField(
                                        endpoint.host(), endpoint.port(), endpoint::setHost, endpoint::setPort));
            case PRODUCE ->
                ((ProduceResponseData) body)
                        .nodeEndpoints().stream()
                                .map(endpoint -> new AddressField(
                                        endpoint.host(), endpoint.port(), endpoint::setHost, endpoint::setPort));
            case FETCH ->
                ((FetchResponseData) body)
                        .nodeEndpoints().stream()
                                .map(endpoint -> new AddressField(
                                        endpoint.host(), endpoint.port(), endpoint::setHost, endpoint::setPort));
            case SHARE_FETCH ->
                ((ShareFetchResponseData) body)
                        .nodeEndpoints().stream()
                                .map(endpoint -> new AddressField(
                                        endpoint.host(), endpoint.port(), endpoint::setHost, endpoint::setPort));
            case SHARE_ACKNOWLEDGE ->
                ((ShareAcknowledgeResponseData) body)
                        .nodeEndpoints().stream()
                                .map(endpoint -> new AddressField(
                                        endpoint.host(), endpoint.port(), endpoint::setHost, endpoint::setPort));

            case FIND_COORDINATOR -> {
                var found = (FindCoordinatorResponseData) body;
                yield found.coordinators().isEmpty()
                        ? java.util.stream.Stream.of(
                                new AddressField(found.host(), found.port(), found::setHost, found::setPort))
                        : found.coordinators().stream()
                                .map(endpoint -> new AddressField(
                                        endpoint.host(), endpoint.port(), endpoint::setHost, endpoint::setPort));
            }
            default -> java.util.stream.Stream.empty();
        };
    }

    private boolean rewrite(AddressField field) {
        String prefix = Utils.formatAddress(field.host, field.port) + "=";
        for (String pair : addresses.split(",", -1)) {
            if (pair.startsWith(prefix)) {
                field.setHost.accept(Utils.getHost(pair.substring(prefix.length())));
                field.setPort.accept(Utils.getPort(pair.substring(prefix.length())));
                return true;
            }
        }
        return false;
    }
}
