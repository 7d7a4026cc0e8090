package io.sunder.broker.network;

import java.net.InetAddress;
import java.nio.ByteBuffer;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/**
 * A received request and its context.
 *
 * @param header the API key, version, correlation id and client id
 * @param request the parsed request
 * @param address the client's address
 * @param listener the name of the listener that received the request
 */
public record Call(RequestHeader header, AbstractRequest request, InetAddress address, String listener) {
    /**
     * Parses a request from a frame without its size prefix.
     *
     * @throws org.apache.kafka.common.errors.InvalidRequestException if the frame is malformed or the API is unknown
     * @throws org.apache.kafka.common.errors.UnsupportedVersionException if the API has no such version
     */
    public static Call parse(ByteBuffer frame, InetAddress from, String listener) {
        // The header may have any number of tagged fields, so it is read with the same limit first.
        ByteBuffer start = frame.slice();
        if (start.remaining() >= 2 * Short.BYTES && ApiKeys.hasId(start.getShort(0))) {
            short headerVersion = ApiKeys.forId(start.getShort(0)).requestHeaderVersion(start.getShort(Short.BYTES));
            new RequestHeaderData().read(new RequestReader(start), headerVersion);
        }
        RequestHeader header = RequestHeader.parse(frame);
        if (!header.isApiVersionSupported()) {
            // An ApiVersions request of any version must get a response.
            return new Call(header, context(header, from, listener).parseRequest(frame).request, from, listener);
        }
        try {
            RequestReader body = new RequestReader(frame);
            AbstractRequest request = AbstractRequest.parseRequest(header.apiKey(), header.apiVersion(), body).request;
            return new Call(header, request, from, listener);
        } catch (RuntimeException e) {
            throw new InvalidRequestException("malformed " + header.apiKey() + " request: " + e.getMessage(), e);
        }
    }

    /** Serializes a response to this request, with its header but without the size prefix. */
    public ByteBuffer serialized(AbstractResponse response) {
        return context(header, address, listener).buildResponseEnvelopePayload(response);
    }

    private static RequestContext context(RequestHeader header, InetAddress from, String listener) {
        return new RequestContext(
                header,
                "",
                from,
                KafkaPrincipal.ANONYMOUS,
                new ListenerName(listener),
                SecurityProtocol.PLAINTEXT,
                ClientInformation.EMPTY,
                false);
    }
}
