package io.sunder.harness.fault.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.broker.Target;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultFixture;
import io.sunder.harness.link.LinkEndpoint;
import io.sunder.harness.link.LinkId;
import io.sunder.harness.link.LinkMesh;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which links a fault affects if leaders push. Broker 1 leads. */
class PushReplicationTest {
    private static final LinkMesh MESH = LinkMesh.embedded();

    @BeforeAll
    static void addLinks() {
        InetSocketAddress free = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        InetSocketAddress unused = new InetSocketAddress(InetAddress.getLoopbackAddress(), 9);
        MESH.add(Stream.of("1>2", "2>1", "1>3", "3>1", "2>101", "3>101", "client>1")
                .map(link -> List.of(link.split(">", 2)))
                .map(ends -> new LinkEndpoint(new LinkId(ends.get(0), ends.get(1)), free, unused))
                .toList());
    }

    @AfterAll
    static void close() {
        MESH.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            from: followers(orders-0), to: leader(orders-0)                      | 2>1 BOTH 3>1 BOTH         | 1>2 BOTH 1>3 BOTH
            from: followers(orders-0), to: leader(orders-0), direction: response | 2>1 RESPONSE 3>1 RESPONSE | 1>2 REQUEST 1>3 REQUEST
            links: fetch, node: 2, direction: response                           | 1>2 RESPONSE 2>1 RESPONSE | 1>2 REQUEST 2>1 REQUEST
            from: leader(orders-0), to: followers(orders-0)                      | 1>2 BOTH 1>3 BOTH         | 1>2 BOTH 1>3 BOTH
            from: followers(orders-0), to: controller                            | 2>101 BOTH 3>101 BOTH     | 2>101 BOTH 3>101 BOTH
            from: client, to: leader(orders-0), direction: response              | client>1 RESPONSE         | client>1 RESPONSE
            link: 2>1, direction: response                                       | 2>1 RESPONSE              | 2>1 RESPONSE
            """)
    void onlyFaultsOnReplicationAreReversedAndAReplayHitsTheSameLinks(String links, String pull, String push) {
        Fault fault = FaultFixture.read("blackhole: {" + links + "}", 1);
        FaultFixture fixture = new FaultFixture();
        assertThat(affected(fixture, fault)).isEqualTo(pull);

        fixture.cluster.target = Target.parse("redpanda");
        Fault recorded = fixture.on(MESH)
                .prepare(fault, () -> new SplittableRandom(1))
                .orElseThrow()
                .fault();

        assertThat(affected(fixture, fault)).isEqualTo(push);
        assertThat(affected(fixture, recorded)).isEqualTo(push);
    }

    private static String affected(FaultFixture fixture, Fault fault) {
        LinkInjection injection = (LinkInjection) FaultFixture.prepare(fixture.on(MESH), fault);
        return injection.links().entrySet().stream()
                .map(link -> link.getKey() + " " + link.getValue())
                .collect(Collectors.joining(" "));
    }
}
