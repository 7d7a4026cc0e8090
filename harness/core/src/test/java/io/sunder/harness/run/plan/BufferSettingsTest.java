package io.sunder.harness.run.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.broker.Target;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.link.LinkId;
import io.sunder.harness.link.SocketBuffers;
import io.sunder.harness.link.TcpWindow;
import io.sunder.workloads.workload.Workload;
import io.sunder.workloads.workload.WorkloadSettings;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BufferSettingsTest {
    private static final LinkId FETCH = new LinkId("2", "1");
    private static final LinkId CLIENT = new LinkId("client", "1");
    private static final ClusterSpec KAFKA = ClusterSpec.of(Target.parse("kafka"));
    private static final WorkloadSettings LOG =
            WorkloadSettings.of(Workload.all().getFirst());

    private static SocketBuffers buffers(LinkId link, Map<String, String> properties) {
        return new BufferSettings(KAFKA.withProperties(properties), Map.of(), LOG, false).of(link);
    }

    private static TcpWindow window(SocketBuffers buffers) {
        return buffers.window(Duration.ofMillis(80));
    }

    @Test
    void theSmallerOfTheFollowersAndTheLeadersBufferBoundsAFetch() {
        SocketBuffers defaults = buffers(FETCH, Map.of());
        SocketBuffers large = buffers(FETCH, Map.of("replica.socket.receive.buffer.bytes@2", "2097152"));
        SocketBuffers ofLeader = buffers(FETCH, Map.of("replica.socket.receive.buffer.bytes@1", "2097152"));

        assertThat(window(defaults).responseBytes()).isBetween(65_536L, 75_000L);
        assertThat(window(large).responseBytes()).isBetween(120_000L, 135_000L);
        assertThat(ofLeader).isEqualTo(defaults);
        assertThat(defaults.assumptions()).isEmpty();
        assertThat(large.assumptions()).isEmpty();
    }

    @Test
    void tunedBuffersHaveAnAssumedMaximum() {
        SocketBuffers tuned =
                buffers(FETCH, Map.of("replica.socket.receive.buffer.bytes", "-1", "socket.send.buffer.bytes", "-1"));

        assertThat(window(tuned).responseBytes()).isBetween(4L << 20, 5L << 20);
        assertThat(tuned.assumptions()).hasSize(1);
    }

    @Test
    void aBufferThatIsNotANumberIsAssumed() {
        SocketBuffers unknown = buffers(FETCH, Map.of("socket.send.buffer.bytes", "${env:BUFFER}"));

        assertThat(window(unknown)).isEqualTo(window(buffers(FETCH, Map.of())));
        assertThat(unknown.assumptions()).hasSize(1);
    }

    @Test
    void theProducersBoundRequestsAndTheConsumersResponses() {
        WorkloadSettings small = LOG.with(Workload.PRODUCER, Map.of("send.buffer.bytes", "40000"))
                .with(Workload.CONSUMER, Map.of("receive.buffer.bytes", "10000"));

        assertThat(window(new BufferSettings(KAFKA, Map.of(), small, false).of(CLIENT)))
                .isEqualTo(new TcpWindow(Duration.ofMillis(80), 50_000, 11_000));
    }

    @Test
    void theBuffersOfOtherClientsAreAssumed() {
        assertThat(buffers(CLIENT, Map.of()).assumptions()).isEmpty();
        assertThat(buffers(new LinkId("instance-1", "1"), Map.of()).assumptions())
                .hasSize(1);
        assertThat(new BufferSettings(KAFKA, Map.of(), LOG, true).of(CLIENT).assumptions())
                .hasSize(1);
    }

    @Test
    void anExistingClusterReportsItsBuffersOrTheyAreAssumed() {
        ClusterSpec existing = ClusterSpec.of(Target.parse("bootstrap:localhost:9092"));
        Map<String, String> reported = Map.of("socket.send.buffer.bytes", "40000", "socket.receive.buffer.bytes", "-1");
        SocketBuffers known = new BufferSettings(existing, reported, LOG, false).of(CLIENT);

        assertThat(window(known)).isEqualTo(new TcpWindow(Duration.ofMillis(80), 163_840, 50_000));
        assertThat(known.assumptions()).isEmpty();
        assertThat(new BufferSettings(existing, Map.of(), LOG, false).of(CLIENT).assumptions())
                .hasSize(1);
    }

    @Test
    void aCombinedControllerHasTheSettingsOfItsBroker() {
        Map<String, String> combined =
                Map.of("process.roles", "broker,controller", "socket.send.buffer.bytes@1", "40000");

        assertThat(window(buffers(new LinkId("2", "101"), combined)).responseBytes())
                .isEqualTo(50_000);
    }
}
