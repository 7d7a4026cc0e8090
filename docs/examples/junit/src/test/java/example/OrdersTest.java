package example;

import static io.sunder.harness.junit.SunderAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.junit.ActiveFault;
import io.sunder.harness.junit.Cluster;
import io.sunder.harness.junit.Links;
import io.sunder.harness.junit.Nemesis;
import io.sunder.harness.junit.Run;
import io.sunder.harness.junit.SunderTest;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

/** Each test has its own cluster, with clients that write to the topic "orders" and read from it. */
@SunderTest(target = "kafka", brokers = 3, settings = "workload: {name: log, rate: 100}")
class OrdersTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** Each repetition has a different seed. */
    @RepeatedTest(2)
    void losesNothingWhenTheLeaderIsKilled(Nemesis nemesis, Run run) throws InterruptedException {
        run.awaitAcknowledged(100, LIMIT);
        nemesis.kill("leader(orders-0)");
        run.awaitAcknowledged(100, LIMIT);
        nemesis.heal();

        assertThat(run.history()).isValid().hasNoLostWrites();
    }

    /** Has no assertion on the history: Sunder still requires a valid verdict. */
    @Test
    void continuesWhileAFollowerIsCutOff(Cluster cluster, Links links, Run run) throws Exception {
        run.awaitAcknowledged(100, LIMIT);
        try (ActiveFault cut = links.cut("follower(orders-0)-to-leader(orders-0)")) {
            run.continueFor(Duration.ofSeconds(3));
        }
        // A client of your own, from your own kafka-clients.
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            assertTrue(admin.listTopics().names().get().contains("orders"));
        }
        run.awaitAcknowledged(100, LIMIT);
    }
}
