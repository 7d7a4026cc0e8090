package io.sunder.harness.proxy.toxic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.sunder.harness.proxy.frame.FrameBytes;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.junit.jupiter.api.Test;

class ApiVersionsDowngradeToxicTest {
    private static ByteBuffer frame(AbstractRequest request) {
        return FrameBytes.withSizePrefix(
                request.serializeWithHeader(new RequestHeader(request.apiKey(), request.version(), "me", 7)));
    }

    @Test
    void onlyNewerApiVersionsRequestsAreChanged() {
        assertEquals(
                new RequestHeader(ApiKeys.API_VERSIONS, (short) 3, "me", 7),
                RequestHeader.parse(ApiVersionsDowngradeToxic.downgrade(frame(new ApiVersionsRequest.Builder().build()))
                        .position(Integer.BYTES)));
        for (ByteBuffer other : List.of(
                frame(new ApiVersionsRequest.Builder((short) 0).build()),
                frame(MetadataRequest.Builder.allTopics().build()))) {
            assertSame(other, ApiVersionsDowngradeToxic.downgrade(other));
        }
    }

    /** The toxic does not rewrite the response. A later kafka-clients release may make that necessary. */
    @Test
    void theResponseSchemaEqualsTheLatestOne() {
        assertSame(
                ApiVersionsResponseData.SCHEMAS[3],
                ApiVersionsResponseData.SCHEMAS[ApiKeys.API_VERSIONS.latestVersion()]);
    }
}
