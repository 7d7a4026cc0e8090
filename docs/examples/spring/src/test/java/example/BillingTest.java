package example;

import static io.sunder.harness.junit.SunderAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.junit.Broker;
import io.sunder.harness.junit.Cluster;
import io.sunder.harness.junit.History;
import io.sunder.harness.junit.Links;
import io.sunder.harness.junit.Nemesis;
import io.sunder.harness.junit.Partition;
import io.sunder.harness.junit.Run;
import io.sunder.harness.junit.SunderTest;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.kafka.core.KafkaTemplate;

/** Sunder checks the writes of the service on the wire, so the service needs no adapter. */
@SunderTest(
        clientTopics = {"orders", "invoices"},
        settings = """
            properties: {replica.lag.time.max.ms: 120000} # the followers stay in the ISR while they are cut off
            topics:
              - {name: invoices, partitions: 1, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}
              - {name: orders, partitions: 1, replicas: [[2, 3, 1]], config: {min.insync.replicas: 2}}
              - {name: background, partitions: 1, replicas: [[3, 1, 2]], config: {min.insync.replicas: 2}}
            workload: {name: log, producers: 1, consumers: 1, rate: 20}
            """)
class BillingTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    static IntStream repetitions() {
        return IntStream.rangeClosed(1, Integer.parseInt(System.getenv().getOrDefault("SUNDER_REPETITIONS", "1")));
    }

    @ParameterizedTest
    @MethodSource("repetitions")
    void keepsEveryInvoiceWithAcksAll(int repetition, Cluster cluster, Links links, Nemesis nemesis, Run run)
            throws Exception {
        billWhileTheLeaderFails("all", cluster, links, nemesis, run);

        History history = run.history();
        assertThat(history).isValid().hasNoLostWrites();
        assertTrue(history.verdict().clients().orElseThrow().checked().get("invoices") >= 3);
    }

    /** Kafka allows this loss, but it fails a test. This one expects it, and checks what the failure says. */
    @ParameterizedTest
    @MethodSource("repetitions")
    void losesAnInvoiceWithAcksOne(int repetition, Cluster cluster, Links links, Nemesis nemesis, Run run)
            throws Exception {
        billWhileTheLeaderFails("1", cluster, links, nemesis, run);

        History history = run.history();
        assertThat(history).isInvalid();
        String message = assertThrows(AssertionError.class, () -> assertThat(history).hasNoLostWrites())
                .getMessage();
        assertTrue(
                message.matches("(?s).*client billing-1 wrote offset \\d+ of invoices-0 with acks=1; broker \\d"
                        + " acknowledged it and was killed at \\S+ s before a follower had fetched it.*"),
                message);
    }

    /** Cuts the followers off, lets the service write an invoice to the leader, and kills the leader. */
    private static void billWhileTheLeaderFails(String acks, Cluster cluster, Links links, Nemesis nemesis, Run run)
            throws Exception {
        String servers = cluster.bootstrapServers();
        try (var service = start(Map.of("bootstrap.servers", servers, "acks", acks));
                var shop = new KafkaProducer<>(
                        Map.<String, Object>of("bootstrap.servers", servers, "client.id", "shop"),
                        new StringSerializer(),
                        new StringSerializer())) {
            Billing.Listener billing = service.getBean(Billing.Listener.class);
            run.awaitAcknowledged(1, TIMEOUT);
            shop.send(new ProducerRecord<>("orders", "order-1")).get();
            await("the first invoice", () -> billing.hasInvoiced("order-1"));
            Partition invoices = new Partition("invoices", 0);
            Broker leader = cluster.awaitLeader(invoices);
            links.cut(invoices.followers().linkTo(leader)).awaitEffect();
            double retries = retries(service);
            shop.send(new ProducerRecord<>("orders", "order-2")).get();
            // With acks=all, the leader cannot acknowledge the invoice, and the request times out.
            await("the write", () -> acks.equals("all") ? retries(service) > retries : billing.hasInvoiced("order-2"));

            nemesis.kill(leader);
            cluster.awaitNewLeader(invoices, leader);
            nemesis.heal();
            shop.send(new ProducerRecord<>("orders", "order-3")).get();
            await("the last invoice", () -> billing.hasInvoiced("order-3"));
            if (acks.equals("all")) {
                assertThat(run)
                        .everyRecordOf("orders")
                        .by(order -> order.value().orElseThrow(), invoice -> invoice.key().orElseThrow())
                        .reaches("invoices");
            }
        }
    }

    private static AnnotationConfigApplicationContext start(Map<String, Object> properties) {
        var context = new AnnotationConfigApplicationContext();
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("test", properties));
        context.register(Billing.class);
        context.refresh();
        return context;
    }

    private static double retries(AnnotationConfigApplicationContext service) {
        KafkaTemplate<?, ?> kafka = service.getBean(KafkaTemplate.class);
        return kafka.metrics().values().stream()
                .filter(metric -> metric.metricName().name().equals("record-retry-total"))
                .mapToDouble(metric -> (double) metric.metricValue())
                .sum();
    }

    private static void await(String what, Callable<Boolean> condition) throws Exception {
        Instant deadline = Instant.now().plus(TIMEOUT);
        while (!condition.call()) {
            assertTrue(Instant.now().isBefore(deadline), "timed out while waiting for " + what);
            Thread.sleep(50);
        }
    }
}
