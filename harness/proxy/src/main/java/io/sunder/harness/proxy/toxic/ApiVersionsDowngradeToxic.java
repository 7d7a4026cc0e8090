package io.sunder.harness.proxy.toxic;

import io.sunder.harness.proxy.flow.Flow;
import io.sunder.harness.proxy.flow.FlowStage;
import io.sunder.harness.proxy.flow.Toxic;
import io.sunder.harness.proxy.flow.ToxicMeter;
import io.sunder.harness.proxy.frame.FrameBytes;
import java.nio.ByteBuffer;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.RequestHeader;

/**
 * Downgrades newer ApiVersions requests to version 3, whose response has the same format. KIP-511 requires a broker to
 * return an error for an unknown version, so that the client can retry. Some brokers disconnect instead, which locks
 * out newer clients.
 */
record ApiVersionsDowngradeToxic() implements Toxic.Attributes {
    private static final short VERSION = 3;

    @Override
    public FlowStage stage(Flow flow, ToxicMeter meter) {
        return new RewritingStage(flow.protocolState(), ApiVersionsDowngradeToxic::downgrade);
    }

    static ByteBuffer downgrade(ByteBuffer frame) {
        if (frame.getShort(Integer.BYTES) != ApiKeys.API_VERSIONS.id
                || frame.getShort(Integer.BYTES + Short.BYTES) <= VERSION) {
            return frame;
        }
        RequestHeader header = RequestHeader.parse(frame.position(Integer.BYTES));
        var data = new ApiVersionsRequestData()
                .setClientSoftwareName("sunder-link")
                .setClientSoftwareVersion("1");
        return FrameBytes.withSizePrefix(new ApiVersionsRequest(data, VERSION)
                .serializeWithHeader(
                        new RequestHeader(ApiKeys.API_VERSIONS, VERSION, header.clientId(), header.correlationId())));
    }
}
