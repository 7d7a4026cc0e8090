package example;

import static io.sunder.harness.junit.SunderAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.junit.ActiveFault;
import io.sunder.harness.junit.Cluster;
import io.sunder.harness.junit.Links;
import io.sunder.harness.junit.Nemesis;
import io.sunder.harness.junit.Partition;
import io.sunder.harness.junit.Run;
import io.sunder.harness.junit.SunderTest;
import io.sunder.harness.junit.Topic;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

/** Each test has its own cluster, with clients that write to the topic "orders" and read from it. */
@SunderTest(topics = @Topic(name = "orders", config = "min.insync.replicas=2"), rate = 100)
class OrdersTest {

    private static final Partition ORDERS = new Partition("orders", 0);

    /** Each repetition has a different seed. */
    @RepeatedTest(2)
    void losesNothingWhenTheLeaderIsKilled(Nemesis nemesis, Run run) {
        run.awaitAcknowledged(100);
        nemesis.kill(ORDERS.leader());
        run.awaitAcknowledged(100);
        nemesis.heal();

        assertThat(run.history()).isValid().hasNoLostWrites();
    }

    /** Has no assertion on the history: Sunder still requires a valid verdict. */
    @Test
    void continuesWhileAFollowerIsCutOff(Cluster cluster, Links links, Run run)
            throws ExecutionException, InterruptedException {
        run.awaitAcknowledged(100);
        try (ActiveFault cut = links.cut(ORDERS.follower().linkTo(ORDERS.leader()))) {
            cluster.awaitIsrSize(ORDERS, 2);
        }

        // A client of your own, from your own kafka-clients.
        try (Admin admin = Admin.create(cluster.clientProperties())) {
            assertTrue(admin.listTopics().names().get().contains("orders"));
        }
        run.awaitAcknowledged(100);
    }
}
