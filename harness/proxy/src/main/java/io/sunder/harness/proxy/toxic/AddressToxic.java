package io.sunder.harness.proxy.toxic;

import io.sunder.harness.proxy.flow.Flow;
import io.sunder.harness.proxy.flow.FlowStage;
import io.sunder.harness.proxy.flow.Toxic;
import io.sunder.harness.proxy.flow.ToxicMeter;
import io.sunder.harness.proxy.frame.FrameBytes;
import io.sunder.harness.proxy.frame.ProtocolState.RequestHead;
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
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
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

    /** Rewrites a size-prefixed response. Returns it unchanged if no address matches or it cannot be parsed. */
    ByteBuffer rewritten(RequestHead request, ByteBuffer frame) {
        try {
            RequestHeader header = new RequestHeader(
                    request.api().orElseThrow(), request.version(), request.clientId(), request.correlationId());
            ApiMessage body = AbstractResponse.parseResponse(
                            frame.duplicate().position(Integer.BYTES).slice(), header)
                    .data();
            return rewrite(body) ? FrameBytes.withSizePrefix(FrameBytes.serializeResponse(header, body)) : frame;
        } catch (RuntimeException unreadable) {
            return frame;
        }
    }

    /** Rewrites all addresses in a response, and returns whether any has changed. */
    private boolean rewrite(ApiMessage body) {
        boolean changed = false;
        if (body instanceof MetadataResponseData data) {
            for (var node : data.brokers()) {
                changed |= rewrite(node.host(), node.port(), node::setHost, node::setPort);
            }
        } else if (body instanceof DescribeClusterResponseData data) {
            for (var node : data.brokers()) {
                changed |= rewrite(node.host(), node.port(), node::setHost, node::setPort);
            }
        } else if (body instanceof ProduceResponseData data) {
            for (var node : data.nodeEndpoints()) {
                changed |= rewrite(node.host(), node.port(), node::setHost, node::setPort);
            }
        } else if (body instanceof FetchResponseData data) {
            for (var node : data.nodeEndpoints()) {
                changed |= rewrite(node.host(), node.port(), node::setHost, node::setPort);
            }
        } else if (body instanceof ShareFetchResponseData data) {
            for (var node : data.nodeEndpoints()) {
                changed |= rewrite(node.host(), node.port(), node::setHost, node::setPort);
            }
        } else if (body instanceof ShareAcknowledgeResponseData data) {
            for (var node : data.nodeEndpoints()) {
                changed |= rewrite(node.host(), node.port(), node::setHost, node::setPort);
            }
        } else if (body instanceof FindCoordinatorResponseData data) {
            changed = data.coordinators().isEmpty() && rewrite(data.host(), data.port(), data::setHost, data::setPort);
            for (var node : data.coordinators()) {
                changed |= rewrite(node.host(), node.port(), node::setHost, node::setPort);
            }
        }
        return changed;
    }

    private boolean rewrite(String host, int port, Consumer<String> setHost, IntConsumer setPort) {
        String prefix = Utils.formatAddress(host, port) + "=";
        for (String pair : addresses.split(",", -1)) {
            if (pair.startsWith(prefix)) {
                setHost.accept(Utils.getHost(pair.substring(prefix.length())));
                setPort.accept(Utils.getPort(pair.substring(prefix.length())));
                return true;
            }
        }
        return false;
    }
}
