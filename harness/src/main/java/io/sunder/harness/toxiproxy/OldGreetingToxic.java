package io.sunder.harness.toxiproxy;

import java.nio.ByteBuffer;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.RequestHeader;

/**
 * Turns newer ApiVersions requests into version 3, whose response has the same form. By KIP-511 a broker answers a version that it
 * doesn't know with an error, and the client asks again. Some hang up instead, and no new client gets past its first request.
 */
record OldGreetingToxic() implements Toxic.Attributes {
    private static final short VERSION = 3;

    @Override
    public FlowStage stage(Flow flow, ToxicMeter meter) {
        return new RewritingStage(flow.conversation(), OldGreetingToxic::older);
    }

    static ByteBuffer older(ByteBuffer frame) {
        if (frame.getShort(Integer.BYTES) != ApiKeys.API_VERSIONS.id
                || frame.getShort(Integer.BYTES + Short.BYTES) <= VERSION) {
            return frame;
        }
        RequestHeader header = RequestHeader.parse(frame.position(Integer.BYTES));
        var data = new ApiVersionsRequestData()
                .setClientSoftwareName("sunder-link")
                .setClientSoftwareVersion("1");
        return ErrorAnswer.framed(new ApiVersionsRequest(data, VERSION)
                .serializeWithHeader(
                        new RequestHeader(ApiKeys.API_VERSIONS, VERSION, header.clientId(), header.correlationId())));
    }
}
