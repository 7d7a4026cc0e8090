import java.net.InetSocketAddress;
import java.util.List;
import org.apache.kafka.clients.Metadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.ClusterResourceListeners;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.utils.internals.LogContext;

/** Shows without a cluster that the Kafka 4.4.0 client accepts a stale leader epoch after a rebootstrap. */
public final class OldLeader {
    public static void main(String[] arguments) {
        for (boolean rebootstrap : List.of(false, true)) {
            Metadata metadata = new Metadata(0, 0, 1_000, new LogContext(), new ClusterResourceListeners());
            metadata.bootstrap(List.of(new InetSocketAddress("localhost", 9092)));
            metadata.updateWithCurrentRequestVersion(ledBy(2, 5), false, 0);
            if (rebootstrap) {
                metadata.rebootstrap();
            }
            metadata.updateWithCurrentRequestVersion(ledBy(1, 4), false, 0);
            System.out.println("rebootstrap " + rebootstrap + ": epoch "
                    + metadata.currentLeader(new TopicPartition("orders", 0)).epoch.orElse(-1));
        }
    }

    private static MetadataResponse ledBy(int leader, int epoch) {
        MetadataResponseData data = new MetadataResponseData();
        data.brokers().add(new MetadataResponseBroker().setNodeId(leader).setHost("localhost"));
        data.topics()
                .add(new MetadataResponseTopic()
                        .setName("orders")
                        .setTopicId(new Uuid(7, 7))
                        .setPartitions(List.of(new MetadataResponsePartition()
                                .setLeaderId(leader)
                                .setLeaderEpoch(epoch))));
        return new MetadataResponse(data, (short) 12);
    }
}
