package io.sunder.harness.proxy.toxic;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.sunder.harness.proxy.flow.FlowStage;
import io.sunder.harness.proxy.frame.FetchSessionView;
import io.sunder.harness.proxy.frame.InjectedError;
import io.sunder.harness.proxy.frame.NewerVersions;
import io.sunder.harness.proxy.frame.ProtocolState;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.junit.jupiter.api.Test;

/** The engine runs in the harness's JVM, so a client under test must not be able to fill its heap. */
class HostileFramesTest {
    @Test
    void aFrameWithAHugeArrayIsNotParsed() {
        short version = 9;
        var topics = Collections.nCopies(500_000, new MetadataRequestTopic().setName(""));
        ByteBuffer frame = new MetadataRequest(new MetadataRequestData().setTopics(topics), version)
                .serializeWithHeader(new RequestHeader(ApiKeys.METADATA, version, "", 1));
        assertThatThrownBy(() -> new InjectedError(Errors.UNKNOWN_SERVER_ERROR, false, Optional.empty())
                        .reject(frame, NewerVersions.NONE, new FetchSessionView()))
                .hasMessageContaining("fields");
    }

    @Test
    void aHugeFrameIsForwardedWithoutBeingBuffered() {
        ByteBuf forwarded = Unpooled.buffer();
        RewritingStage stage = new RewritingStage(new ProtocolState(), UnaryOperator.identity());
        stage.setNext(new FlowStage() {
            @Override
            public void data(ByteBuf chunk) {
                forwarded.writeBytes(chunk);
            }
        });
        stage.data(Unpooled.buffer().writeInt(Integer.MAX_VALUE).writeLong(0));
        stage.data(Unpooled.buffer().writeInt(16));
        assertEquals(16, forwarded.readableBytes());
    }
}
