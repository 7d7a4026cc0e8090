package io.sunder.harness.proxy.toxic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.sunder.harness.proxy.frame.FrameBytes;
import io.sunder.harness.proxy.frame.ProtocolState;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class AddressToxicTest {
    static List<ApiMessage> answers() {
        var metadata = new MetadataResponseData();
        metadata.brokers()
                .add(new MetadataResponseData.MetadataResponseBroker()
                        .setHost("far")
                        .setPort(1));
        var cluster = new DescribeClusterResponseData();
        cluster.brokers()
                .add(new DescribeClusterResponseData.DescribeClusterBroker()
                        .setHost("far")
                        .setPort(1));
        var produce = new ProduceResponseData();
        produce.nodeEndpoints()
                .add(new ProduceResponseData.NodeEndpoint().setHost("far").setPort(1));
        var fetch = new FetchResponseData();
        fetch.nodeEndpoints()
                .add(new FetchResponseData.NodeEndpoint().setHost("far").setPort(1));
        return List.of(
                metadata,
                cluster,
                produce,
                fetch,
                new FindCoordinatorResponseData()
                        .setCoordinators(List.of(new FindCoordinatorResponseData.Coordinator()
                                .setHost("far")
                                .setPort(1))));
    }

    @ParameterizedTest
    @MethodSource("answers")
    void changesTheAddressAndNothingElse(ApiMessage response) {
        ApiMessageType type = ApiMessageType.fromApiKey(response.apiKey());
        short first = switch (type) {
            case FIND_COORDINATOR -> 4;
            case PRODUCE -> 10;
            case FETCH -> 16;
            default -> response.lowestSupportedVersion();
        };
        for (short version = first; version <= response.highestSupportedVersion(); version++) {
            assertRewritten(response, version);
        }
    }

    /** A new version of Kafka may add a response with broker addresses, which the toxic must then rewrite. */
    @Test
    void noOtherResponseHasBrokerAddresses() {
        List<String> withAddresses = Stream.of(ApiKeys.values())
                .filter(api -> api.hasValidVersion() && api.inScope(ApiMessageType.ListenerType.BROKER))
                .filter(api -> Stream.of(
                                api.messageType.newResponse().getClass().getNestMembers())
                        .flatMap(struct -> Stream.of(struct.getMethods()))
                        .anyMatch(method -> method.getName().equals("port")))
                .map(api -> api.name)
                .toList();

        // DescribeQuorum has the addresses of controllers, and the two for Streams those of the application.
        assertThat(withAddresses)
                .containsExactlyInAnyOrder(
                        "Metadata",
                        "DescribeCluster",
                        "FindCoordinator",
                        "Produce",
                        "Fetch",
                        "ShareFetch",
                        "ShareAcknowledge",
                        "DescribeQuorum",
                        "StreamsGroupHeartbeat",
                        "StreamsGroupDescribe");
    }

    @Test
    void findsTheCoordinatorOfOldVersionsToo() {
        for (short version = 0; version < 4; version++) {
            assertRewritten(new FindCoordinatorResponseData().setHost("far").setPort(1), version);
        }
    }

    private static void assertRewritten(ApiMessage response, short version) {
        RequestHeader header = new RequestHeader(ApiKeys.forId(response.apiKey()), version, "", 7);
        var request = new ProtocolState.RequestHead(response.apiKey(), version, 7, "");
        ByteBuffer frame = FrameBytes.withSizePrefix(RequestUtils.serialize(
                header.toResponseHeader().data(), header.toResponseHeader().headerVersion(), response, version));

        assertSame(frame, new AddressToxic("far:11=nearer:2").rewritten(request, frame));
        ByteBuffer rewritten = new AddressToxic("far:11=other:3,far:1=nearer:2").rewritten(request, frame);
        assertEquals(rewritten.getInt(), rewritten.remaining());
        assertThat(AbstractResponse.parseResponse(rewritten, header).data().toString())
                .contains("nearer")
                .isEqualTo(response.toString().replace("'far', port=1", "'nearer', port=2"));
    }
}
